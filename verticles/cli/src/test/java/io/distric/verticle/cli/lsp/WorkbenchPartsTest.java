package io.distric.verticle.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.DeclarationKind;
import java.util.List;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests changes of open documents, and which files of a folder the language server reads. */
final class WorkbenchPartsTest {

  private static final List<String> SECTIONS =
      DeclarationKind.ALL.stream().map(DeclarationKind::section).toList();

  @Test
  void shouldApplyChangesInUtf16Units() {
    // given
    Range range = new Range(new Position(1, 3), new Position(1, 5));

    // then: the emoji has two units
    assertEquals("a\n😀x!d\n", changed("a\n😀xbcd\n", range, "!"));
    assertEquals("new", changed("old", null, "new"));
    assertEquals("ab", changed("a", new Range(new Position(9, 9), new Position(9, 9)), "b"));
  }

  private static String changed(String before, @Nullable Range range, String text) {
    return OpenDocuments.changed(before, new TextDocumentContentChangeEvent(range, text));
  }

  @Test
  void shouldRecognizeFilesWithRules() {
    assertTrue(RuleShapes.mayContainRules("rules:\n  - id: a\n"));
    assertTrue(RuleShapes.mayContainRules("{\n  \"workflows\": []\n}"));
    assertTrue(RuleShapes.mayContainRules("{\"rules\":[]}"));
    assertTrue(RuleShapes.mayContainRules("{\n    \"version\": 1,\n    \"rules\": []}"));
    assertTrue(RuleShapes.mayContainRules("id: a\nconditions: []\n"));
    assertFalse(
        RuleShapes.mayContainRules("name: build\non: [push]\njobs:\n  test:\n    steps: []\n"));
    assertFalse(RuleShapes.mayContainRules("services:\n  db:\n    image: postgres\n"));
    assertFalse(RuleShapes.mayContainRules("{\"name\": \"x\", \"version\": \"1\"}"));
  }

  @Test
  void shouldTellStepsFromThoseOfOtherTools() {
    assertTrue(RuleShapes.hasUsualKeys("workflows:\n- {id: w, steps: [{id: a, task: t}]}"));
    assertTrue(RuleShapes.mayContainRules("id: w\nsteps: [{id: a, task: t}]"));
    assertFalse(RuleShapes.hasUsualKeys("workflows:\n  ci: {steps: [{id: a, run: make}]}"));
    assertFalse(RuleShapes.mayContainRules("id: build\nsteps: [{run: make}]"));
  }

  @Test
  void shouldRecognizeAFileWithAnySingleSection() {
    for (String section : SECTIONS) {
      assertTrue(RuleShapes.mayContainRules(section + ":\n  - {name: a}\n"), section);
      assertTrue(RuleShapes.mayContainRules("{\n  \"" + section + "\": []\n}"), section);
    }
  }

  @Test
  void shouldIgnoreTheNameOfASectionBelowAnotherKey() {
    assertFalse(RuleShapes.mayContainRules("kind: ServiceMonitor\nspec:\n  endpoints: []\n"));
    assertFalse(RuleShapes.mayContainRules("kind: Ingress\nspec:\n  rules: []\n"));
  }
}
