package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code fail_if}, broken JSON and the values in bodies, with the commands of authors. */
final class FailIfTest {
  private static final String ORDER =
      """
      const BUSY = "busy"
      connection bank {
        url "https://bank.example"
        %s
      }
      workflow order { // intended: R408
        steps {
          task charge: http.put { connection: "bank", path: "/charges" } with { %s } undo {
            task refund: bank.refund with { fail_if: result.amount != input.amount }
          }
        }
      }
      test "the bank answers" {
        given workflow order { amount: 5 }
        mock order.charge => %s
        mock order.charge => { body: { ok: true } }
        mock bank.refund => { amount: %d }
        expect workflow order %s
      }
      """;
  private static final String REFUSAL = "{ body: { ok: false, why: \"busy\" } }";

  private final Console console = new Console();
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          not result.body.ok | timeout: 1m | compensated with { error: "bad_result" }
          not result.body.ok | strict_effects: false | compensated
          not result.body.ok | retry: 1 | completed
          not result.body.ok | retry: { attempts: 2, on: ["bad_result"] } | completed
          not result.body.ok | retry: { attempts: 2, on: ["timeout"] } | compensated
          result.body.why != BUSY | timeout: 1m | completed
          { when: not result.body.ok, retry: false } | retry: 1 | compensated
          { when: not result.body.ok, retry: true } | timeout: 1m | completed
          { when: not result.body.ok, retry: true } | at_most_once: true | compensated
          { when: not result.body.ok, effect: false } | timeout: 1m | failed with { error: "request_refused" } expect task order.charge with { effects: 0 }
          [{ when: (result.body.why ?? "") == BUSY, retry: true }, not result.body.ok] | timeout: 1m | completed
          { when: result.body.typo, effect: false } | timeout: 1m | compensated with { error: "value_invalid" }
          result.body.why > 1 | timeout: 1m | compensated with { error: "value_invalid" }
          result.body.why | timeout: 1m | compensated with { error: "value_invalid" }
          """)
  void shouldJudgeAResultAlikeAtATaskAndAConnection(String failIf, String options, String end)
      throws IOException {
    expect(0, "test", ORDER.formatted("", options + ", fail_if: " + failIf, REFUSAL, 5, end));
    expect(0, "test", ORDER.formatted("fail_if " + failIf, options, REFUSAL, 5, end));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fail_if: false | { body: { ok: false } } | completed
          fail_if: result.status == 202 | { body: { ok: false } } | failed
          fail_if: not result.body.ok | { body: { ok: false } } | compensated
          retry: 1 | error "timeout" mock order.charge => { body: { ok: false } } | compensated
          timeout: 1m | error "bad_result" | compensated with { error: "bad_result" }
          timeout: 1m | { body_error: "cut" } | compensated with { error: "bad_result" }
          fail_if: false | { body_error: "cut" } | completed
          timeout: 1m | { body: { body_error: "data" } } | completed
          timeout: 1m | { body_error: "two", headers: { "content-type": "application/x-ndjson" } } | completed
          """)
  void shouldCombineTheChecksOfAResult(String options, String mock, String end) throws IOException {
    String shared = "fail_if { when: not (result.body.ok ?? true), effect: false, retry: false }";
    expect(0, "test", ORDER.formatted(shared, options, mock, 5, end));
  }

  @Test
  void shouldNotCountARefusedUndo() throws IOException {
    String end = "failed with { error: \"compensation_failed\" }";
    expect(0, "test", ORDER.formatted("", "fail_if: not result.body.ok", REFUSAL, 0, end));
  }

  @Test
  void shouldKeepBrokenJsonWithoutStrictEffectsAndReadElements() throws IOException {
    expect(
        0,
        "test",
        """
        workflow w {
          defaults { strict_effects: false }
          task result: http.get { url: "https://a.example" }
          foreach all: n in [1, 2] after result {
            task t: core.echo { n: n } with { fail_if: result.n != n or message.stop }
          }
        }
        rule r { when not stop run w }
        test "t" {
          given { stop: false }
          mock http.get => { body_error: "cut" }
          expect workflow w completed
        }
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yaml", "json", "distric"})
  void shouldKeepTheMeaningInEachFormat(String format) throws IOException {
    // given
    String own = "fail_if: [result.body.ok, { when: result.body.ok, retry: true }]";
    String shared = "fail_if { when: result.body.why == BUSY, effect: false }";
    expect(
        0,
        "convert --to " + format.replace("distric", "dsl"),
        ORDER.formatted(shared, own, REFUSAL, 5, "failed"));

    // when
    Path converted = Files.writeString(dir.resolve("b." + format), console.out());

    // then
    assertEquals(0, console.run("test -f " + converted), () -> console.out() + console.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [] | has no condition
          { effect: false } | has no 'when'
          { when: true, efect: false } | has no key 'efect'
          { when: true, retry: 3 } | must be true or false
          charge.result.body.ok | cannot read 'charge'
          result.body == secret("a") | secret() cannot be used here
          "result.body.bad" | text
          clock() > now() | clock
          """)
  void shouldRefuseAnInvalidValue(String failIf, String message) throws IOException {
    String own = expect(1, "check", ORDER.formatted("", "fail_if: " + failIf, "{}", 5, "failed"));
    String shared =
        expect(1, "check", ORDER.formatted("fail_if " + failIf, "retry: 1", "{}", 5, "failed"));
    assertTrue(own.contains(message) && shared.contains(message), shared);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "{\\"a\\": \\"${input.s}\\"}" | true
          "{\\"a\\": \\"" + input.s + "\\"}" | true
          "{\\"a\\": \\"${escape_xml(input.s)}\\"}" | true
          "{\\"a\\": \\"${[input.s]}\\"}" | true
          "[${input.s}]" | true
          "<a>${input.s}</a>" | true
          "<a>${join(map([input.s], s => "<b>${s}</b>"), "")}</a>" | true
          "a ${input.s}", XML | true
          "<a>${join(map([input.s], s => "<b>${escape_xml(s)}</b>"), "")}</a>", XML | false
          "<a n='${input.n}'>${escape_xml(input.s)}</a>", XML | false
          "{\\"a\\": ${input.n * 2}, \\"b\\": ${[input.s]}}" | false
          "[alert] ${input.s}" | false
          { a: "<${input.s}>" } | false
          """)
  void shouldFindRawValuesInABody(String body, boolean isRaw) throws IOException {
    // given
    String head = "workflow w { input { s: string n: int } ";
    String params = body.replace("XML", "headers: { \"Content-Type\": \"text/xml\" }");
    String task = "task t: http.post { url: \"https://a.example\", body: " + params + " }";

    // when
    String graph = expect(isRaw ? 1 : 0, "check", head + task + " }");
    String steps = expect(isRaw ? 1 : 0, "check", head + "steps { " + task + " } }");

    // then
    assertEquals(isRaw, graph.contains("error R885"), graph);
    assertEquals(isRaw, steps.contains("error R885"), steps);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"''|ä&amp;&lt;&gt;&quot;&apos;&#10;\\uFFFD", "macro escape_xml(a) = \"own\"|own"})
  void shouldEscapeXmlUnlessAMacroHasTheName(String macro, String escaped) throws IOException {
    expect(
        0,
        "test",
        """
        %s
        rule r { when escape_xml(a) == "%s" emit "same" }
        test "t" { given { a: "ä&<>\\"'\\n\\u0001" } expect match r }
        """
            .formatted(macro, escaped));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at_most_once: true | { when: result.body.busy, retry: true } | only one attempt
          timeout: 1m | not result.ok | 'ok'
          """)
  void shouldRefuseMistakes(String option, String failIf, String message) throws IOException {
    String text =
        "workflow w { task t: http.post { url: \"https://a.example\" } with { %s, fail_if: %s } }"
            .formatted(option, failIf);
    String output = expect(1, "check", text);
    assertTrue(output.contains(message), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          form: { a: 1 }, headers: { "Content-Type": "multipart/form-data" } | the parameter 'multipart'
          fail_if: true | move it into with
          """)
  void shouldRefuseAParameterThatDoesNotFit(String params, String hint) throws IOException {
    String task = "task t: http.post { url: \"https://a.example\", " + params + " }";
    String output = expect(1, "check", "workflow w { steps { " + task + " } }");
    assertTrue(output.contains(hint), output);
  }

  @Test
  void shouldRefuseTheLocationInAConnection() throws IOException {
    String shared = "fail_if [{ when: result.location is present }]";
    String output = expect(1, "check", ORDER.formatted(shared, "retry: 1", "{}", 5, "failed"));
    assertTrue(output.contains("read result.headers.location"), output);
  }

  @Test
  void shouldExploreABadResultThatHadItsEffect() throws IOException {
    String output =
        expect(
            1,
            "test --explore",
            """
            workflow order {
              task charge: bank.charge with { fail_if: not result.ok, optional: true, retry: 1 }
              task again: bank.charge after charge if (charge.error.code ?? "") == "bad_result"
                and (charge.effect_stands or input.always is missing)
            }
            test "one charge" {
              given workflow order {}
              mock bank.charge => { ok: true }
              always not (order.charge.effect_stands and order.again.effect_stands)
              expect workflow order completed
            }
            """);
    assertTrue(output.contains("has its effect, but fails with bad_result"), output);
  }

  private String expect(int exitCode, String command, String text) throws IOException {
    Path file = Files.writeString(dir.resolve("a.distric"), text);
    int found = console.run(command + " -f " + file);
    String output = console.out() + console.err();
    assertEquals(exitCode, found, output);
    return output;
  }
}
