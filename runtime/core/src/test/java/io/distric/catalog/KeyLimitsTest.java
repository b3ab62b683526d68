package io.distric.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.change.ChangePlan;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.message.PartitionFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyLimitsTest {

  private static final String ORDER =
      """
      workflow order { key input.id with { on_running: "replace" }  wait end: signal("end") }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"replace", "skip", "wait"})
  void shouldWarnOfAWorkflowThatNoRuleStarts(String option) {
    // when
    List<Diagnostic> warnings =
        KeyLimits.warnings(
            plan(ORDER.replace("replace", option), "order"), 3, PartitionFields.NONE);

    // then
    assertEquals(List.of("R509"), warnings.stream().map(Diagnostic::code).toList());
    assertTrue(warnings.getFirst().message().startsWith("workflow 'order' has on_running"));
    assertTrue(warnings.getFirst().hint().contains("--message-key"));
  }

  @Test
  void shouldNotWarnIfTheDirectStartsOfAKeyMeet() {
    ChangePlan plan = plan(ORDER, "order");

    assertEquals(List.of(), KeyLimits.warnings(plan, 1, PartitionFields.NONE));
    assertEquals(List.of(), KeyLimits.warnings(plan, 3, new PartitionFields(List.of("other"))));
  }

  @Test
  void shouldNotWarnOfAnUnchangedWorkflow() {
    ChangePlan plan = plan(ORDER + "workflow note { task look: core.noop }", "note");

    assertEquals(List.of(), KeyLimits.warnings(plan, 3, PartitionFields.NONE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule placed { when id is present  run order { id: id } }",
        "schedule daily \"0 3 * * *\" run order { id: \"all\" }"
      })
  void shouldWarnOnlyOfTheItemThatStartsAWorkflow(String starter) {
    // when
    List<Diagnostic> warnings =
        KeyLimits.warnings(plan(ORDER + starter, "order"), 3, PartitionFields.NONE);

    // then
    assertEquals(1, warnings.size(), warnings::toString);
    assertFalse(warnings.getFirst().message().startsWith("workflow"), warnings::toString);
  }

  private static ChangePlan plan(String rules, String editedWorkflow) {
    ReadResult read = new SourceReader().read(new SourceText("rules.distric", rules));
    assertFalse(read.hasErrors(), () -> read.diagnostics().toString());
    SortedMap<ItemKey, Optional<CatalogItem>> edits = new TreeMap<>();
    edits.put(new ItemKey(ItemKind.WORKFLOW, editedWorkflow), Optional.empty());
    return new ChangePlan(
        edits,
        List.of(),
        read.model(),
        List.of(),
        Map.of(),
        Optional.empty(),
        ChangePlan.Level.REACHED,
        List.of());
  }
}
