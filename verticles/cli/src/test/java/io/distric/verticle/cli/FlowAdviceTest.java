package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.source.DiagnosticCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies the first advice of diagnostics and findings that change the flow of a workflow. */
@Tag("slow")
final class FlowAdviceTest {

  static final String CHECK = "check --pedantic";
  static final String EXPLORE = "test --explore --disturbances 1";

  static final String APPLICATION =
      """
      message Asked match type == "asked" { id: string }
      rule asked { on Asked  run w { id: id } }
      workflow w {
        input { id: string }
        %s
      }
      test "a request" {
        given { type: "asked", id: "a" }
        mock x.act => {}  %s
        expect workflow w completed
      }
      """;

  static final String KEY = "key input.id with { once: 30d } ";
  static final String DEBIT = "task debit: x.act undo { task give_back: x.act } ";
  private static final String REFUSAL = "task credit: x.act on refusal { fail no: \"refused\" }";
  private static final String TRY = "task credit: x.act with { optional: true } ";
  private static final String UNSURE =
      "if credit.status == \"failed\" and credit.effect_stands { fail unsure: \"unclear\" } ";
  private static final String FAILED = "if credit.status == \"failed\" ";
  static final String WAIT = " wait sent: signal(\"sent\") with { timeout: 1d }";
  static final String SENT = "mock sent => {}";

  /** A closed case has left an effect, or the money has moved on only one side. */
  static final String HALF_CLOSED =
      "(compensated|cancelled) .*(debit|credit)|completed (?!.*debit, credit)";

  /** The reason of a row names steps, whether or not they are in effect. */
  private static final String REASON = "\\| (at|by|because:) [^|]*";

  /** Their advice changes a value, a message, a table or the place of a task, or nothing. */
  private static final List<String> NOT_ABOUT_FLOW =
      List.of(
          "R484",
          "R493",
          "R550",
          "R551",
          "R552",
          "R801",
          "R802",
          "R808",
          "R809",
          "R810",
          "R816",
          "R820",
          "R821",
          "R825",
          "R826",
          "R827",
          "R836",
          "R850",
          "R863",
          "R864",
          "R870",
          "R885",
          "R886",
          "R887",
          "R888",
          "R889",
          "FOUND invalid",
          "FOUND race");

  private final Console console = new Console();

  @TempDir Path folder;

  /**
   * An application with a fault, and its cure.
   *
   * @param advice a pattern for the output of the command
   * @param harm a pattern for the ending and the row of an outcome that the owner cannot accept
   */
  record Case(String command, String advice, String before, String after, String harm) {
    @Override
    public String toString() {
      return advice;
    }
  }

  static Stream<Case> ofBranches() {
    String cured = steps(DEBIT + REFUSAL, "");
    String loop = "foreach each: n in [1, 2, 3] %s { %s }";
    String stop = FAILED + "{ fail no: \"refused\" }";
    String second = FAILED + "{ task second: x.act }";
    String fallback = "task credit: x.act on refusal { task second: x.act  continue }";
    String once = "always not (w.credit.effect_stands and w.second.effect_stands)";
    return Stream.of(
        new Case(
            CHECK,
            "R482.*remove 'optional'.*on refusal",
            steps(DEBIT + TRY + stop, ""),
            cured,
            HALF_CLOSED),
        new Case(
            "lint",
            "R882.*remove 'optional'.*on refusal",
            steps(DEBIT + TRY + UNSURE + stop, ""),
            cured,
            HALF_CLOSED),
        new Case(
            CHECK,
            "R482.*on refusal.*'each' keep_going: 20",
            steps(loop.formatted("", TRY + second), ""),
            steps(loop.formatted("with { keep_going: 20 }", fallback), ""),
            "completed .*credit, second"),
        new Case(
            "lint",
            "R882.*on refusal.*'each' keep_going: 20",
            steps(loop.formatted("", TRY + UNSURE + second), ""),
            steps(loop.formatted("with { keep_going: 20 }", fallback), ""),
            "completed .*credit, second"),
        new Case(
            EXPLORE,
            "FOUND always .*cure: remove 'optional'.*on refusal",
            steps(
                TRY + "if credit.effect_stands and input.id == \"b\" { fail b: \"b\" } " + second,
                once),
            steps(fallback, once),
            "completed .*credit, second"));
  }

  static Stream<Case> ofPoints() {
    String charge = DEBIT + "task credit: x.act ";
    String undo = "undo { task recall: x.act } ";
    String stop = "if input.id == \"b\" { fail no: \"refused\" }";
    return Stream.of(
        new Case(
            CHECK,
            "R881.*?give (it|'credit') an undo",
            steps(charge + stop + WAIT, SENT),
            steps(charge + undo + stop + WAIT, SENT),
            HALF_CLOSED),
        new Case(
            CHECK,
            "R881.*commit",
            steps(charge + stop + WAIT, SENT),
            steps(charge + "commit " + stop + WAIT, SENT),
            "(compensated|cancelled|completed) (?!.*(debit, credit|nothing))"),
        new Case(
            EXPLORE,
            "FOUND leftover .*cure: give the task an undo",
            compensating("task hold: x.act " + DEBIT + WAIT),
            compensating("task hold: x.act " + undo + DEBIT + WAIT),
            "(compensated|cancelled) .*(hold|debit)"));
  }

  static Stream<Case> ofSchedules() {
    String schedule =
        """
        schedule nightly "0 2 * * *" run bill { day: day } %s
        workflow bill {
          input { day: string }
          key input.day with { once: 30d }
          steps { task charge: bank.charge { day: input.day } }
        }
        test "a night" { given schedule nightly  mock bank.charge => {}  expect workflow bill completed }
        """;
    return Stream.of(
        new Case(
            CHECK,
            "R862.*add the option `missed: \"each\"`",
            schedule.formatted(""),
            schedule.formatted("with { missed: \"each\" }"),
            "repeated_request|.*twice"));
  }

  static Stream<Case> ofOptions() {
    String body = "steps { " + DEBIT + "task credit: x.act undo { task recall: x.act } }";
    String safe = APPLICATION.formatted(KEY + body, "");
    String other = "given { type: \"asked\", id: \"a\", n: 2 }";
    String numbered =
        APPLICATION
            .formatted(KEY + body, other)
            .replace("{ id: string }", "{ id: string  n?: int }")
            .replace("{ id: id }", "{ id: id, n: n }")
            .replace("expect workflow w completed", "expect task w.debit");
    return Stream.of(
        new Case(
            EXPLORE,
            "FOUND repeated .*cure: .*once: 30d",
            APPLICATION.formatted("key input.id with { on_running: \"skip\" } " + body, ""),
            safe,
            "repeated_request|" + HALF_CLOSED),
        new Case(
            EXPLORE,
            "FOUND fragile .*cure: write retry: \\{ attempts: 5 }",
            APPLICATION.formatted(KEY + "defaults { auto_retry: false } " + body, ""),
            APPLICATION.formatted(
                KEY + "defaults { auto_retry: false, retry: { attempts: 5 } } " + body, ""),
            HALF_CLOSED),
        new Case(
            EXPLORE,
            "FOUND leftover .*cure: add strict_effects: true",
            APPLICATION.formatted(KEY + "defaults { strict_effects: false } " + body, ""),
            APPLICATION.formatted(KEY + "defaults { strict_effects: true } " + body, ""),
            HALF_CLOSED),
        new Case(
            "test",
            "write other_input: \"fail\"",
            numbered,
            numbered.replace("30d", "30d, other_input: \"fail\""),
            "dropped_request|" + HALF_CLOSED));
  }

  static Stream<Case> all() {
    return Stream.of(ofBranches(), ofPoints(), ofSchedules(), ofOptions(), WarningCures.all())
        .flatMap(it -> it);
  }

  @Test
  void shouldHaveACaseForEachDiagnosticAndCheckOfWorkflows() {
    // given
    Stream<String> codes =
        Stream.of(DiagnosticCode.values())
            .map(DiagnosticCode::code)
            .filter(it -> it.matches("R(4[89].|51[67]|52[6-9]|5[3-9].|8..)"));
    Stream<String> checks = Stream.of(Check.values()).map(it -> "FOUND " + it.word());

    // when
    List<String> untested =
        Stream.concat(codes, checks)
            .filter(name -> all().noneMatch(it -> it.advice.startsWith(name)))
            .toList();

    // then
    assertEquals(
        new TreeSet<>(NOT_ABOUT_FLOW),
        new TreeSet<>(untested),
        "add a case, or list the name if its advice changes no step and no start");
  }

  @ParameterizedTest
  @MethodSource("all")
  void shouldCompileAndHaveNoHarmfulOutcomeAfterTheAdvice(Case advised) throws IOException {
    // given
    var _ = run(advised.command, advised.before);
    assertTrue(finds("(?s)" + advised.advice, printed()), this::printed);

    // when
    int checked = run(CHECK, advised.after);

    // then
    assertEquals(0, checked, this::printed);
    var _ = run(advised.command, advised.after);
    assertFalse(finds("(?s)" + advised.advice, printed()), this::printed);
    assertEquals(0, run(EXPLORE + " -o json", advised.after), this::printed);
    var rows = new JsonObject(console.out()).getJsonObject("outcomes").getJsonArray("rows");
    assertTrue(rows.size() > 1, this::printed);
    for (int i = 0; i < rows.size(); i++) {
      JsonObject row = rows.getJsonObject(i);
      String text = row.getString("ending") + " " + row.getString("row").replaceFirst(REASON, "");
      assertFalse(finds("^(unknown|" + advised.harm + ")", text), text);
    }
  }

  static String steps(String steps, String clauses) {
    return APPLICATION.formatted(KEY + "steps { " + steps + " }", clauses);
  }

  private static String compensating(String steps) {
    return APPLICATION.formatted(KEY + "steps { " + steps + " } on failure { compensate }", SENT);
  }

  private static boolean finds(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).find();
  }

  private int run(String command, String text) throws IOException {
    return console.run(command + " -f " + Files.writeString(folder.resolve("app.distric"), text));
  }

  private String printed() {
    return console.out() + console.err();
  }
}
