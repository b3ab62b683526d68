package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of rule authors with several messages, connections and secrets. */
final class StoryTrialsTest {

  private static final String RULES =
      """
      connection pay { url "https://pay.example/v1/?v=2"  auth bearer(secret("token")) }
      rule placed { when placed is present  run order { id: placed } }
      rule once { when once is present  run order { id: once } with { key: "all", on_running: "skip", delay: 1h } }
      rule sent { when sent is present  signal order.sent { by: by } with { key: sent, keep: 1h } } // intended: R492
      workflow order {
        key input.id // intended: R490
        allow { signal: ["store"] }
        task charge: http.post { connection: "pay", path: "/charges/${input.id}?x=1", body: { id: input.id, n: 1 }, ok: [200, 409] }
          with { optional: true }
        wait sending: signal("sent") after charge with { timeout: 3d }
        output { id: input.id, by: sending.result.by ?? null, why: charge.error.body.why ?? null, code: charge.error.code, status: charge.result.status }
      }
      test "it" {
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          given { placed: "a" } given { placed: "b" } after 1d given { sent: "b", by: "x" } STORE mock pay => {} DONE { id: "b", by: "x" } } expect workflow order failed | 0 | 0 failed
          given { sent: "a", by: "x" } STORE after 59m given { placed: "a" } mock pay => {} DONE { by: "x" } } | 0 | 0 failed
          given { sent: "a" } STORE after 61m given { placed: "a" } mock pay => {} DONE {} } | 1 | was kept, but no instance started in time
          given { placed: "a" } given { sent: "a" } mock pay => {} DONE {} } | 1 | signal 'order.sent' with the key 'a' was refused
          given { placed: "a" } mock sent => {} mock pay "/charges/*" => { status: 402, body: { why: "empty" } } DONE { why: "empty", code: "http_4xx" } } | 0 | 0 failed
          given { placed: "a" } mock sent => {} mock pay "GET /charges/a" => {} mock pay => { status: 409 } DONE { status: 409 } } | 0 | 0 failed
          given { placed: "a" } mock sent => {} mock secret("token") => error "secret_missing" DONE { code: "secret_missing" } } expect no request pay "/charges/*" | 0 | 0 failed
          given { placed: "a" } mock pay => {} expect request pay "/charges/a" { headers: { authorization: "Bearer ***" }, body: { n: 1 } } | 0 | 0 failed
          given { once: "a" } after 2h given { sent: "all", by: "x" } STORE mock pay => {} DONE { by: "x" } } | 0 | 0 failed
          repeat 3 given { once: "a" } given { placed: "b" } mock pay => {} expect request pay "/charges/*" with { times: 2 } | 0 | 0 failed
          given { placed: "a" } mock pay => {} expect request pay "/charges/a" { body: { n: 2 } } | 1 | sent: pay POST /charges/a; body.n: expected 2, found 1
          given { placed: "a" } mock pay => {} expect no request pay "/charges/a" | 1 | expected no request "/charges/a" of connection 'pay', found 1
          given { placed: "a" } expect no request pay "/charges/b" | 1 | add mock pay "POST /charges/a" =>
          given { placed: "a" } mock pay => {} expect no request pay "POST /chrages/*" | 1 | error R457: no task can send the request
          given { placed: "a" } mock pay => {} expect no request pay "GET /charges/*" | 1 | error R457: no task can send the request
          given { placed: "a" } mock pay => {} expect no request pay "/charges" | 1 | error R457: no task can send the request
          given { placed: "a" } mock pay => {} expect no request pay "/charges/*" { body: { idd: "a" } } | 1 | 'body' never has the field 'idd'
          given { placed: "a" } mock pay => {} expect no task order.charge { body: { idd: "a" } } | 1 | 'body' never has the field 'idd'
          given { placed: "a" } mock pay => {} expect no request pay "POST /*/a" { body: { id: "b" } } | 0 | 0 failed
          given { placed: "a" } mock pay => 5 DONE {} } | 1 | is no response
          given { placed: "a" } expect no request pey "/refunds" | 1 | R450
          given { placed: "a" } mock pay "post /charges" => {} | 1 | R450
          given { placed: "a" } expect request pay "/charges" { bdy: 1 } | 1 | a request has no part 'bdy'
          """)
  void shouldRunAStory(String clauses, int exit, String output) throws IOException {
    // given
    String test =
        clauses
            .replace("STORE", "with { roles: [\"store\"] }")
            .replace("DONE", "expect workflow order completed with { output:");
    Files.writeString(folder.resolve("rules.distric"), RULES + test + "\n}\n");

    // when
    int code = console.run("test -f " + folder);

    // then
    String printed = console.out() + console.err();
    assertEquals(exit, code, printed);
    assertTrue(printed.contains(output), printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http.post      | [200]      | 402 | http_402
          notify.webhook | [200]      | 503 | http_503
          http.get       | [200]      | 204 | unexpected_status
          http.post      | [200, 402] | 402 |
          shop.charge    | [200]      | 402 |
          """)
  void shouldFailATaskWhoseMockedStatusFailsOnANode(
      String type, String ok, int status, @Nullable String error) throws IOException {
    // given
    Files.writeString(
        folder.resolve("rules.distric"),
        """
        workflow w { task charge: %1$s { url: "https://a.example", ok: %2$s } }
        test "it" { given workflow w {}  mock %1$s => { status: %3$d }  expect workflow w %4$s }
        """
            .formatted(
                type,
                ok,
                status,
                error == null ? "completed" : "failed with { error: \"" + error + "\" }"));

    // when
    int code = console.run("test -f " + folder);

    // then
    assertEquals(0, code, console.out());
  }

  @ParameterizedTest
  @CsvSource({"distric", "yaml", "json"})
  void shouldPassTheStoriesOfTheShopInEachForm(String form) throws IOException {
    // given
    Path catalog = Path.of("../../examples/shop/catalog");
    Path source = folder.resolve("source.distric");
    Files.writeString(
        source,
        Files.readString(catalog.resolve("shop.distric"))
            + Files.readString(catalog.resolve("stories.distric")));
    assertEquals(
        0,
        console.run("convert --to " + form.replace("distric", "dsl") + " " + source),
        console::err);
    Path converted = Files.writeString(folder.resolve("shop." + form), console.out());

    // when
    Console tests = new Console();
    int code = tests.run("test -f " + converted);

    // then
    assertEquals(0, code, () -> tests.out() + tests.err());
    assertTrue(tests.out().contains("11 tests, 0 failed"), tests::out);
  }
}
