package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.editor.ModelSymbols;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that everything which lists the kinds of declarations follows their table. */
final class DeclarationKindTest {

  private static final String HIGHLIGHTING = "grammar/vscode/syntaxes/distric.tmLanguage.json";
  private static final String OPENAPI =
      "verticles/server/src/main/resources/io/distric/verticle/route/openapi.json";

  /** A declaration with the name {@code a}. */
  private static String example(DeclarationKind kind) {
    return switch (kind) {
      case SCHEMA -> "schema a { n: int }";
      case CONSTANT -> "const a = 1";
      case LIST -> "list a = [1]";
      case TABLE -> "table a key k live";
      case MACRO -> "macro a(n) = n + 1";
      case ENDPOINT -> "endpoint a { verify stripe(secret(\"s\")) }";
      case CONNECTION -> "connection a { url \"https://pay.example\" }";
      case WINDOW -> "window a { key card  over 1h }";
      case DECISION -> "decision a { when { n: int }  then { p: int }  hit first  row any => 1 }";
      case MODEL -> "model a from \"a.json\" { n: n + 1 }";
      case RULE -> "rule a { emit \"e\" }";
      case CHAIN -> "chain a { b -> c }";
      case WORKFLOW -> "workflow a { task t: core.noop }";
      case SCHEDULE -> "schedule a \"0 2 * * *\" run w";
      case TEST -> "test \"a\" { given { n: 1 }  expect no match }";
    };
  }

  @ParameterizedTest
  @EnumSource
  void shouldHaveAConstantInEachView(DeclarationKind kind) {
    for (Class<? extends Enum<?>> view : List.of(Clause.class, Symbol.Kind.class)) {
      assertTrue(
          Stream.of(view.getEnumConstants()).anyMatch(it -> it.name().equals(kind.name())),
          "add " + kind + " to " + view.getName());
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepADeclarationAndItsCommentInAllFormats(DeclarationKind kind) {
    // when
    Model model = AllFormats.check("// the reason\n" + example(kind));

    // then
    assertEquals(List.of(kind + " a"), names(model), "extend Model.of and Model.declarations");
    assertEquals(names(model), names(Model.join(List.of(model))), "extend Model.join");
    assertEquals(names(model), names(model.withHeader(Header.NONE)), "extend Model.Draft");
    for (FileFormat format : FileFormat.values()) {
      assertTrue(format.print(model).contains("the reason"), format.title());
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldOfferADeclarationInYamlToTheEditor(DeclarationKind kind) {
    // given
    String yaml = FileFormat.YAML.print(AllFormats.read(FileFormat.DSL, example(kind)));

    // when
    List<Symbol> symbols =
        ModelSymbols.of(AllFormats.read(FileFormat.YAML, yaml), new TextLines(yaml));

    // then
    assertEquals(
        List.of(kind + " a"), symbols.stream().map(it -> it.kind() + " " + it.name()).toList());
  }

  @ParameterizedTest
  @EnumSource
  void shouldRefuseTheNameOfAConstantOnlyInItsNamespace(DeclarationKind kind) {
    // given
    Model model =
        Model.join(
            Stream.of("const a = 1", example(kind))
                .map(it -> AllFormats.read(FileFormat.DSL, it))
                .toList());

    // when
    List<Diagnostic> found = Checker.check(model, Sources.of("a.distric"));

    // then
    assertEquals(
        kind.namespace() == DeclarationKind.Namespace.VALUES,
        found.stream().anyMatch(it -> it.message().contains("is declared twice")),
        found::toString);
  }

  @ParameterizedTest
  @EnumSource
  void shouldAcceptAKeywordAsANameIfTheTableSaysSo(DeclarationKind kind) {
    if (kind.isAlsoName()) {
      String text = "rule %s { when %<s > 1  emit \"e\" }".formatted(kind.keyword());
      assertEquals(List.of("RULE " + kind.keyword()), names(AllFormats.check(text)));
    } else {
      assertFalse(Clause.ALSO_NAMES.contains(kind.keyword()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldBeHighlighted(DeclarationKind kind) throws IOException {
    assertListed(kind.keyword(), HIGHLIGHTING, "schema\\|const\\|[a-z|]+");
    assertListed(kind.keyword(), "console/src/rules/syntax.ts", "`schema const [^`]+");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TEST")
  void shouldBeInTheListsOfTheConsoleAndTheApi(DeclarationKind kind) throws IOException {
    String console = "console/src/rules/kinds.ts";
    assertTrue(
        Files.readString(Path.of("..", console)).contains("\n  " + kind.word() + ": {"),
        "add '" + kind.word() + "' to " + console);
    assertListed(kind.word(), OPENAPI, "\"rule, workflow, [a-z, ]+\"");
  }

  @Test
  void shouldListDeclarationsInTheOrderOfTheTable() {
    // given
    List<Model> backwards =
        DeclarationKind.ALL.reversed().stream()
            .map(it -> AllFormats.read(FileFormat.DSL, example(it)))
            .toList();

    // when
    List<Declared> all = Model.join(backwards).declarations();

    // then
    assertEquals(DeclarationKind.ALL, all.stream().map(Declared::kind).toList());
  }

  private static List<String> names(Model model) {
    return model.declarations().stream().map(it -> it.kind() + " " + it.name()).toList();
  }

  /** Asserts that a word is in each part of a file that matches a pattern. */
  private static void assertListed(String word, String file, String pattern) throws IOException {
    String text = Files.readString(Path.of("..", file));
    List<String> lists =
        Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
    assertFalse(lists.isEmpty(), file + " has no list like " + pattern);
    for (String list : lists) {
      assertTrue(List.of(list.split("\\W+")).contains(word), "add '" + word + "' to " + file);
    }
  }
}
