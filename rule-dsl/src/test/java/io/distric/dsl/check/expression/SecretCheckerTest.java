package io.distric.dsl.check.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of secrets, of connections, and of the tasks that use them. */
final class SecretCheckerTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
               | a.b { x: secret("a"), y: [{ z: "1${secret("b.pem")}" }] }
               | a.b { x: input.live ? secret("a") : "${input.x ? secret("b") : ""}" }
               | a.b undo { task u: a.c { x: secret("a") } }
          R420 | a.b { x: upper(secret("a")) }
          R420 | a.b { x: "Bearer " + secret("a") }
          R420 | a.b { x: secret("a") == "x" ? 1 : 2 }
          R420 | a.b { x: input.x ?? secret("a") }
          R420 | a.b { x: "${[secret("a")]}" }
          R420 | a.b { x: [secret("a")][0] }
          R420 | a.b if secret("a") == "x"
          R420 | a.b with { idempotency_key: secret("a") }
          R420 | a.b output { x: secret("a") }
          R421 | a.b { x: secret(input.name) }
          R421 | a.b { x: secret("a${input.name}") }
          R421 | a.b { x: secret("../a") }
          R421 | a.b { x: secret() }
          R422 | http.get { url: "http://a", headers: { authorization: "Bearer 17" } }
          R422 | notify.webhook { url: "http://a", headers: { Authorization: "Bearer ${BASE}" } }
               | http.get { url: "http://a", headers: { Authorization: "Bearer ${input.token}" } }
               | http.get { connection: input.live ? "pay" : "pay", path: input.path }
          R423 | http.get { connection: "pai", path: "/" }
          R423 | http.get { connection: input.name, path: "/" }
          R425 | http.get { connection: "pay" }
          R425 | http.get { connection: "pay", path: "orders/${input.id}" }
          R425 | http.get { url: "http://a", connection: "other" }
               | notify.webhook { url: "http://a", connection: "only data" }
          R426 | http.get { url: "https://${raw(input.host)}/a", query: { key: secret("a") } }
               | http.get { url: "${BASE}/${input.id}", query: { key: secret("a") } }
          """)
  void shouldCheckTasks(String codes, String task) {
    String text =
        """
        const BASE = "https://pay.example"
        connection pay { url BASE }
        workflow w { task t: TASK on failure { compensate } }
        """;

    assertEquals(codes == null ? "" : codes, codes(text.replace("TASK", task)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
               | url "${BASE}/v${2}" timeout 1s headers { A: 1, B: secret("b") }
               | url secret("url") auth basic(secret("key"), "")
               | url BASE auth header("X-Key", "k ${secret("a")}")
               | url BASE auth oauth2(token_url: BASE, client_id: "a", client_secret: secret("b"))
          R422 | url BASE auth bearer("17")
          R422 | url BASE auth basic("a", "b")
          R421 | url BASE auth bearer(secret(BASE))
          R424 | timeout 1s
          R424 | url "pay.example"
          R424 | url "https://a:b@pay.example"
          R424 | url input.url
          R424 | url BASE timeout 5
               | url BASE rate 10/1s running 5
          R424 | url BASE rate "10/1s"
          R424 | url BASE rate 10/2d
          R424 | url BASE rate 0/1s
          R424 | url BASE running 1.5
          R424 | url BASE running 1000000
          R424 | url BASE auth bearer(upper(secret("a")))
          R424 | url BASE auth digest("a")
          R424 | url BASE auth header("a b", secret("a"))
          R424 | url BASE auth oauth2(token_url: BASE, client_id: "a")
          R424 | url BASE authorities "/etc/ca.pem"
          R424 | url BASE certificate secret("a")
          """)
  void shouldCheckConnections(String codes, String settings) {
    String text = "const BASE = \"https://pay.example\"\nconnection pay { " + settings + " }";

    assertEquals(codes == null ? "" : codes, codes(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
               | { resource: BASE, grant_type: "account", account: secret("a") }
          R424 | "resource=a"
          R424 | { resource: input.a }
          R424 | { scope: "a" }
          """)
  void shouldCheckTheParametersOfATokenRequest(String codes, String parameters) {
    String text =
        """
        const BASE = "https://pay.example"
        connection pay {
          url BASE
          auth oauth2(token_url: BASE, client_id: "a", client_secret: secret("b"), parameters: MAP)
        }
        """;

    assertEquals(codes == null ? "" : codes, codes(text.replace("MAP", parameters)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R417 | input.list
          R417 | [{ sql: "select 1" }, input.one]
          R417 | input.all ? input.list : []
          R417 | filter(input.list, s => s.wanted)
          R417 | map(input.list, s => s.statement)
          R417 | map(input.list, s => { sql: "delete from ${s.name}" })
               | map(input.list, s => { sql: "delete from t where id = ?", values: [s.id] })
               | map(["a", "b"], t => { sql: "delete from ${t}" })
               | input.all ? [{ sql: "select ?", values: input.list }] : []
          """)
  void shouldWarnOfSqlStatementsFromData(String codes, String statements) {
    String text = "workflow w { task t: sql.transaction { database: \"d\", statements: LIST } }";

    assertEquals(codes == null ? "" : codes, codes(text.replace("LIST", statements)));
  }

  @Test
  void shouldRefuseSecretsInRulesButKeepAMacroWithTheName() {
    assertEquals("R420", codes("rule r { when a == secret(\"a\") stop }"));
    assertEquals("R420", codes("const A = secret(\"a\")"));
    assertEquals("", codes("macro secret(x) = x\nrule r { when a == secret(\"a\") stop }"));
  }

  @Test
  void shouldReadTheSameFromYaml() {
    // given
    String language =
        """
        connection pay {
          url "https://pay.example/v1"
          auth oauth2(token_url: "https://a", client_id: "b", client_secret: secret("c"))
          headers { "X-Key": secret("key") }
          timeout 10s
          authorities secret("ca.pem")
        }
        """;
    String yaml =
        """
        connections:
          - name: pay
            url: https://pay.example/v1
            auth: 'oauth2(token_url: "https://a", client_id: "b", client_secret: secret("c"))'
            headers: {X-Key: {expr: 'secret("key")'}}
            timeout: 10s
            authorities: {expr: 'secret("ca.pem")'}
        """;

    // then
    assertEquals(
        LanguagePrinter.print(read("a.distric", language)),
        LanguagePrinter.print(read("a.yaml", yaml)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R420 | workflow w { task t: a.b { x: secret("shop_hook") } }
          R420 | workflow w { task t: a.b { x: "a ${secret("SHOP-HOOK")}" } }
          R420 | connection c { url "https://a" auth bearer(secret("shop_hook")) }
               | workflow w { task t: a.b { x: secret("other") } }
          """)
  void shouldKeepTheSecretOfAnEndpointFromTasks(String code, String item) {
    String endpoint =
        """
        endpoint shop { verify github(secret("shop_hook")) }
        rule paid { when from_endpoint("shop")  emit "paid" }
        """;

    assertEquals(code == null ? "" : code, codes(endpoint + item));
  }

  private static String codes(String text) {
    return Checker.check(read("a.distric", text), Sources.of("a.distric")).stream()
        .map(Diagnostic::code)
        .collect(Collectors.joining(" "));
  }

  private static Model read(String file, String text) {
    ReadResult result = new SourceReader().read(new SourceText(file, text));
    assertEquals(List.of(), result.diagnostics(), text);
    return result.model();
  }
}
