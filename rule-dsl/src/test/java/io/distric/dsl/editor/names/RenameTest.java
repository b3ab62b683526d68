package io.distric.dsl.editor.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In the texts, § marks the words that a rename must change. They are called {@code old}, like
 * other words that must stay.
 */
final class RenameTest {

  private static final String URI_OF_TEXT = "a.distric";

  static Stream<String> projects() throws IOException {
    return Stream.of(
        Files.readString(Path.of("src/test/resources/renames.txt")).split("\\R\\R", -1));
  }

  @ParameterizedTest
  @MethodSource("projects")
  void shouldChangeAllUsesFromEachOfThem(String marked) throws RenameRefusedException {
    String text = marked.replace("§", "old");
    ProjectNames project = project(URI_OF_TEXT, text);
    assertEquals(Optional.empty(), project.syntaxError());
    assertEquals(List.of(), project.errors());

    for (int at = marked.indexOf('§'); at >= 0; at = marked.indexOf('§', at + 1)) {
      int offset = marked.substring(0, at).replace("§", "old").length();
      assertEquals(marked.replace("§", "fresh"), renamed(URI_OF_TEXT, text, offset, "fresh"));
      assertEquals(
          marked.chars().filter(it -> it == '§').count(),
          project.references(URI_OF_TEXT, offset, true).size());
    }
  }

  static Stream<String> projectsWithTests() throws IOException {
    return projects().filter(it -> it.contains("\ntest "));
  }

  @ParameterizedTest
  @MethodSource("projectsWithTests")
  void shouldChangeTheTestsInAnotherFile(String marked) throws RenameRefusedException {
    String text = marked.replace("§", "old");
    int tests = text.indexOf("\ntest ");
    ProjectNames project =
        new ProjectNames(
            Map.of(
                URI_OF_TEXT,
                ProjectNames.File.of(new SourceText(URI_OF_TEXT, text.substring(0, tests))),
                "b.distric",
                ProjectNames.File.of(new SourceText("b.distric", text.substring(tests)))));

    assertEquals(
        marked.chars().filter(it -> it == '§').count(),
        Rename.at(project, URI_OF_TEXT, marked.indexOf('§')).to("fresh").size());
  }

  @ParameterizedTest
  @MethodSource("projects")
  void shouldChangeTheSameUsesInYamlAndJson(String marked) throws RenameRefusedException {
    String withoutComment = marked.substring(marked.indexOf('\n')).replace("§", "fresh");
    Model model = ProjectNames.File.of(new SourceText(URI_OF_TEXT, withoutComment)).read().model();
    for (String uri : List.of("a.yaml", "a.json")) {
      String expected = FileFormat.ofFile(uri).orElseThrow().print(model);

      assertEquals(
          expected,
          renamed(uri, expected.replace("fresh", "old"), expected.indexOf("fresh"), "fresh"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          a.distric | rule § { stop } | old | b-1 | "b-1"
          a.distric | rule "§" { stop } | old | a "b" | a \\"b\\"
          a.distric | rule "§" { stop } test "t" { given { a: 1 } accept race "§" "why" } | a.b | c | c
          a.distric | workflow w { wait a: signal("§") } test "t" { given workflow w mock "§" => {} } | a.b | c | c
          a.distric | schema P { §: int } test "t" { given P { §: 1 } always length(replies) == 0 } | replies | c | c
          a.distric | const § = 1 rule r { when x > § stop } | old | and | `and`
          a.distric | workflow w { task §: core.noop output { a: §.result } } | task | a-b | `a-b`
          a.yaml | {id: w, tasks: [{id: §, task: x.id}, {id: b, task: x.y, after: [§]}]} | id | a | a
          a.yaml | rules: [{id: §, actions: [{emit: a}]}] | old | a-b | a-b
          a.yaml | rules: [{id: §, actions: [{emit: a}]}] | old | null | "null"
          a.yaml | rules: [{id: §, actions: [{emit: a}]}] | old | 1st | "1st"
          a.yaml | rules: [{id: §, actions: [{emit: a}]}] | old | a: größe | "a: größe"
          a.yaml | rules: [{id: '§', actions: [{emit: a}]}] | old | it's | it''s
          a.json | {"rules": [{"id": "§", "actions": [{"emit": "a"}]}]} | old | a "b" | a \\"b\\"
          """)
  void shouldHandleKeywordsAndQuotes(
      String uri, String marked, String old, String name, String written)
      throws RenameRefusedException {
    assertEquals(
        marked.replace("§", written),
        renamed(uri, marked.replace("§", old), marked.indexOf('§'), name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          rule § { stop } rule b { stop } | b | the rule 'b' already exists
          const § = 1 list L = [1] | L | the list 'L' already exists
          macro §(x) = x | abs | the function 'abs' already exists
          const § = 1 | a b | is not a valid name
          const § = 1 | ~ ~ | at least one character
          const § = 1 rule r { | b | correct it first: a.distric:1
          rule r { when § > 1 stop } | b | not the name of a declaration
          test "§" { given { a: 1 } expect no match } | b | edit the title
          const § = 1 rule r { when b > old stop } | b | would change its meaning
          const § = 1 rule r { when any(x, b => b > old) stop } | b | would change its meaning
          workflow w { task §: a.b output { a: old.result } } | input | would change its meaning
          schema P { §: int } rule r { when old > 1 stop } | b | name the schema
          schema P { §: int } schema Q { old: int } macro m = old > 1 rule p { on P when m() stop } rule q { on Q when m() stop } | b | field 'old' of schema 'Q'
          schema P { u: { §: int } } rule r { on P emit "e" { u: u } } | b | uses the whole value
          schema P { §: int } rule r { on P when mvel("old > 1") stop } | b | MVEL
          schema P { §: int } rule r { on P when msg["\\u006fld"] > 1 stop } | b | cannot be edited
          connection § { url "https://a.example" } workflow w { task a: http.get { connection: input.c } } | b | computes such a name
          const C = "old" workflow w { task §: a.b on failure { task t: a.b if error.task == C } } | b | has it in a text
          """)
  void shouldRefuseWithAReason(String marked, String name, String reason) {
    String message =
        assertThrows(
                RenameRefusedException.class,
                () -> renamed(URI_OF_TEXT, marked.replace("§", "old"), marked.indexOf('§'), name))
            .getMessage();

    assertTrue(String.valueOf(message).contains(reason), message);
  }

  @Test
  void shouldFindAFieldAmongThousandsOfEqualKeywords() throws RenameRefusedException {
    StringBuilder marked = new StringBuilder("schemas: [{name: P, fields: {§: int}}]\nrules:\n");
    for (int i = 0; i < 2_000; i++) {
      marked.append(
          "  - {id: r%d, on: P, when: {expr: § > 1}, actions: [{emit: id}]}\n".formatted(i));
    }

    String after =
        renamed("a.yaml", marked.toString().replace("§", "id"), marked.indexOf("§"), "n");

    assertEquals(marked.toString().replace("§", "n"), after);
  }

  @Test
  void shouldRefuseANameThatTwoFilesDeclare() {
    ProjectNames.File file = ProjectNames.File.of(new SourceText(URI_OF_TEXT, "const A = 1"));
    ProjectNames project = new ProjectNames(Map.of(URI_OF_TEXT, file, "b.distric", file));

    assertEquals(
        "the constant 'A' cannot be renamed: b.distric:1 declares it a second time; change one of"
            + " the two by hand",
        assertThrows(RenameRefusedException.class, () -> Rename.at(project, URI_OF_TEXT, 6))
            .getMessage());
  }

  @Test
  void shouldRenameADecisionButNotItsFileOrItsColumns() throws RenameRefusedException {
    String text = "decision fee from \"fee.csv\" { when { n: int } then { cents: int } hit first }";
    SourceText source = new SourceText(URI_OF_TEXT, text, Map.of("fee.csv", "n,cents\n1,2\n"));
    ProjectNames project = new ProjectNames(Map.of(URI_OF_TEXT, ProjectNames.File.of(source)));

    assertEquals(1, Rename.at(project, URI_OF_TEXT, text.indexOf("fee")).to("cost").size());
    Rename column = Rename.at(project, URI_OF_TEXT, text.indexOf("cents"));
    String message = assertThrows(RenameRefusedException.class, () -> column.to("c")).getMessage();
    assertTrue(String.valueOf(message).contains("fee.csv"), message);
  }

  private static ProjectNames project(String uri, String text) {
    return new ProjectNames(Map.of(uri, ProjectNames.File.of(new SourceText(uri, text))));
  }

  private static String renamed(String uri, String before, int offset, String name)
      throws RenameRefusedException {
    StringBuilder text = new StringBuilder(before);
    for (Rename.Change change : Rename.at(project(uri, before), uri, offset).to(name).reversed()) {
      text.replace(change.at().place().start(), change.at().place().end(), change.written());
    }
    return text.toString();
  }
}
