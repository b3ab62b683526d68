package io.distric.dsl.check.declaration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.testing.TestRunner;
import io.distric.dsl.testing.WorkflowTrials;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EndpointCheckerTest {

  private static final String OPEN_RULE = "rule r { when n > 1 emit \"a\" }";
  private static final String ENDPOINT = "endpoint shop { verify stripe(secret(\"s\")) }\n";

  private static final WorkflowTrials TRIALS = _ -> new WorkflowTrials.Story(List.of(), List.of());

  private static final String STORY =
      """
      schema Event match from_endpoint("shop") { n: int }
      macro signed() = from_endpoint("shop")
      endpoint shop { verify stripe(secret("s")) roles ["billing", "sales"] }
      endpoint "a-b" { verify hmac_sha256(secret("s"), header: "X") id header("Y") ?? a headers ["Z"] }
      endpoint alerts { verify bearer(secret("s"), secret("t")) each data.alerts id a ?? b, c }
      endpoint gitlab { verify bearer(secret("s"), header: "X-T", prefix: "t=") }
      endpoint lines { verify basic("u", secret("s")) each body() key each }
      rule typed { on Event set seen = signed() emit "typed" }
      rule foreign { when not signed() emit "foreign" }
      rule billing { when any([1], it => it == 1 and from_role("billing")) emit "billing" }
      rule inner { when from_workflow() emit "inner" }
      test "element" { given from alerts { a: 1 } expect from_endpoint("alerts") and a == 1 }
      test "role" { given from shop { n: 1 } expect match billing expect from_role("sales") }
      test "key" { given {} with { roles: ["billing"] } expect match billing expect no match inner }
      test "admin" { given {} with { roles: ["admin"] } expect no match billing }
      test "sent" { given from "/workflows" {} expect match inner expect no match billing }
      test "shop" { given from shop { n: 1 } expect match typed expect no match foreign expect seen }
      test "other" { given Event from "a-b" { n: 1 } expect match foreign expect from_endpoint("a-b") }
      test "none" { given { n: 1 } expect match foreign expect no match typed }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          id id                                                       | needs 'verify'
          verify strip(secret("s"))                                   | unknown scheme 'strip'
          verify stripe("whsec_1")                                    | must refer to its secret by name
          verify stripe(secret(name))                                 | must refer to its secret by name
          verify stripe(secret("../key"))                             | invalid name of a secret
          verify stripe()                                             | but has 0
          verify stripe(secret("s"), header: "X")                     | stripe, which has none
          verify hmac_sha256(secret("s"))                             | must name the header
          verify hmac_sha256(secret("s"), header: "X Y")              | 'X Y' as the name of a header
          verify hmac_sha256(secret("s"), header: 5)                  | needs a text in quotes
          verify hmac_sha256(secret("s"), header: "X", prefx: "a")    | unknown option 'prefx'
          verify hmac_sha256(secret("s"), header: "X", encoding: "b") | unknown encoding 'b'
          verify github(secret("s")) tolerance 5m                     | github signs no time
          verify stripe(secret("s")) tolerance 300                    | from 1s to 7d
          verify stripe(secret("s")) id items[*].id                   | its id from one field or header
          verify stripe(secret("s")) key a ?? "b"                     | its key from one field or header
          verify stripe(secret("s")) headers ["Authorization"]        | contains credentials
          verify stripe(secret("s")) headers [a]                      | names of headers in quotes
          verify stripe(secret("s")) remember 31d                     | from 1d to 30d
          verify hmac_sha256(secret("s"), header: "X") remember 2d    | no id that it could remember
          verify stripe(secret("s")) id false remember 2d             | no id that it could remember
          verify stripe(secret("s")) id true                          | its id from one field or header
          verify shopify(secret("s")) tolerance 5m                    | shopify signs no time
          verify bearer("token")                                      | must refer to its secret by name
          verify bearer(secret("a"), secret("b"), secret("c"))        | but has 3
          verify basic("u", secret("s"), header: "X")                 | basic, which has none
          verify bearer(secret("s"), encoding: "hex")                 | unknown option 'encoding'
          verify bearer(secret("s"), header: "X Y")                   | as the name of a header
          verify bearer(secret("s"), header: "X-T") headers ["x-t"]   | contains credentials
          verify bearer(secret("s"), header: "X-T") id header("X-T")  | contains credentials
          verify bearer(secret("s")) tolerance 5m                     | bearer signs no time
          verify bearer(secret("s")) remember 2d                      | no id that it could remember
          verify bearer(secret("s")) id [a, header("authorization")]  | contains credentials
          verify bearer(secret("s")) key header("Authorization")      | contains credentials
          verify basic(secret("user"), secret("s"))                   | name of the user in quotes
          verify basic()                                              | name of the user in quotes
          verify basic("u")                                           | but has 0
          verify basic("u", "password")                               | must refer to its secret by name
          verify basic("u:p", secret("s"))                            | contains a colon
          verify bearer(secret("s")) each "alerts"                    | one list after 'each'
          verify bearer(secret("s")) each groups[*].alerts            | one list after 'each'
          verify bearer(secret("s")) each a, b                        | one list after 'each'
          verify bearer(secret("s")) each body(a)                     | one list after 'each'
          verify bearer(secret("s")) each header("X")                 | one list after 'each'
          verify bearer(secret("s")) id []                            | an id without parts
          verify bearer(secret("s")) id [a, [b, c]]                   | its id from one field or header
          verify bearer(secret("s")) key [a, b]                       | its key from one field or header
          verify stripe(secret("s")) roles [billing]                  | needs roles in quotes
          verify stripe(secret("s")) roles ["Billing"]                | invalid role 'Billing'
          verify stripe(secret("s")) roles ["billing", "admin"]       | built-in role 'admin'
          """)
  void shouldRefuseInvalidSettings(String settings, String message) {
    assertOnly("R510", message, check("endpoint e { " + settings + " }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rule r { when from_endpoint("shp") stop }                        | no endpoint 'shp'
          rule r { when from_endpoint(name) stop }                         | in quotes
          const c = from_endpoint("shop")                                  | cannot be called
          macro m() = from_endpoint("shop") const c = m()                  | cannot be called
          workflow w { task a: core.echo { a: from_endpoint("shop") } }    | cannot be called
          test "t" { given from shp {} expect no match }                   | no endpoint 'shp'
          """)
  void shouldRefuseNamesThatAreNoEndpoints(String text, String message) {
    assertOnly("R511", message, check(ENDPOINT + text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rule r { when from_role(role) stop }                      | one role in quotes
          rule r { when from_role("a,b") stop }                     | no sender can have the role 'a,b'
          const c = from_role("a")                                  | cannot be called
          workflow w { task a: core.echo { a: from_workflow() } }   | cannot be called
          """)
  void shouldRefuseQuestionsAboutTheSenderThatCannotWork(String text, String message) {
    assertOnly("R515", message, check(text));
  }

  @Test
  void shouldDemandAnIdIfASignedSchemeHasNone() {
    String endpoint = "endpoint e { verify hmac_sha256(secret(\"s\"), header: \"X\") %s }";

    List<Diagnostic> found = check(endpoint.formatted(""));

    assertOnly("R510", "has no id, so a repeated request runs the rules again", found);
    assertTrue(Mistakes.isMistake(found.getFirst()));
    assertEquals(List.of(), check(endpoint.formatted("id event_id")));
    assertEquals(List.of(), check(endpoint.formatted("id false")));
  }

  @Test
  void shouldWarnUntilARuleNamesARoleOfTheEndpoint() {
    String endpoint = "endpoint shop { verify stripe(secret(\"s\")) roles [\"a\", \"b\"] }\n";

    assertOnly("R512", "'shop'", lint(endpoint + "rule r { when from_role(\"c\") emit \"a\" }"));
    assertEquals(List.of(), lint(endpoint + "rule r { when from_role(\"b\") emit \"a\" }"));
  }

  @Test
  void shouldWarnIfATestGivesAWholeRequestInPlaceOfAnElement() {
    String text =
        """
        endpoint e { verify bearer(secret("s")) each data.alerts }
        test "t" { given from e { data: { alerts: VALUE } } expect no match }
        """;

    List<Diagnostic> found = check(text.replace("VALUE", "[{ a: 1 }]"));

    assertOnly(DiagnosticCode.BAD_STORY.code(), "is one element of its list", found);
    assertEquals(List.of(), check(text.replace("VALUE", "3")));
  }

  @Test
  void shouldWarnUntilARuleReadsTheWindowThatNamesTheEndpoint() {
    String window = ENDPOINT + "window paid { where from_endpoint(\"shop\") over 1h }\n";

    assertTrue(
        lint(window + OPEN_RULE).stream()
            .anyMatch(it -> it.toString().contains("endpoint 'shop'")));
    assertEquals(List.of(), lint(window + "rule r { when paid.count > 3 emit \"a\" }"));
  }

  @Test
  void shouldWarnUntilARuleNamesTheEndpoint() {
    String rule = "rule r { when from_endpoint(\"shop\") emit \"a\" }";

    assertOnly("R512", "endpoint 'shop'", lint(ENDPOINT + OPEN_RULE));
    assertEquals(List.of(), lint("// intended: R512\n" + ENDPOINT + OPEN_RULE));
    assertEquals(List.of(), lint(ENDPOINT));
    assertEquals(List.of(), lint(ENDPOINT + rule));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.distric", "a.yaml", "a.json"})
  void shouldRunTestsWithMessagesOfEndpointsInEachForm(String file) {
    // given
    Model original = read("a.distric", STORY);
    Model model = read(file, FileFormat.ofFile(file).orElseThrow().print(original));
    TestRunner runner =
        new TestRunner(
            model, new MatcherCompiler(DecoderLimits.STANDARD), Dialects.NONE, TRIALS, true);

    // when, then
    assertEquals(List.of(), Checker.check(model, Sources.of(file)));
    assertEquals(LanguagePrinter.print(original), LanguagePrinter.print(model));
    assertEquals(8, model.tests().size());
    model.tests().forEach(it -> assertEquals(List.of(), runner.run(it, Instant.EPOCH).failures()));
    assertEquals(List.of(), runner.coverage().orElseThrow().gaps());
  }

  private static void assertOnly(String code, String message, List<Diagnostic> found) {
    assertEquals(List.of(code), found.stream().map(Diagnostic::code).toList(), found.toString());
    assertTrue(found.getFirst().message().contains(message), found.getFirst().message());
  }

  private static List<Diagnostic> check(String text) {
    return Checker.check(read("a.distric", text), Sources.of("a.distric"));
  }

  private static List<Diagnostic> lint(String text) {
    return Linter.lint(read("a.distric", text), Sources.of("a.distric"), LintBudget.standard());
  }

  private static Model read(String file, String text) {
    ReadResult result = new SourceReader().read(new SourceText(file, text));
    assertEquals(List.of(), result.diagnostics(), text);
    return result.model();
  }
}
