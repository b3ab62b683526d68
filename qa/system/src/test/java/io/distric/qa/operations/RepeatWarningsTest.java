package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each repair and its dry run name the effects that can happen twice. */
final class RepeatWarningsTest {

  private static final String EXCHANGE =
      """
      workflow NAME {
        defaults { strict_effects: false, auto_undo: false }
        task quote: http.get { url: "URL/quote" }
        task pay: http.post { url: "URL/pay" } after quote
        task fee: http.post { url: "URL/fee" } after pay with { retry: { attempts: 2, backoff: fixed(10ms) } }
      }
      """;

  private static final Map<String, Integer> FIRST_STATUS = new ConcurrentHashMap<>();
  private static final AtomicInteger WORKFLOWS = new AtomicInteger();

  @TempDir private static Path dir;
  private static LocalNode node;
  private static HttpServer bank;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), "rules: []");
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext(
        "/",
        call -> {
          String path = call.getRequestURI().getPath();
          int usual = path.endsWith("/fee") ? 409 : 200;
          call.sendResponseHeaders(
              Objects.requireNonNullElse(FIRST_STATUS.remove(path), usual), -1);
          call.close();
        });
    bank.start();
  }

  @AfterAll
  static void stop() {
    node.close();
    bank.stop(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503 | instance retry ID --from quote --dry-run | repeat pay
          503 | instance restart ID --body {} --dry-run  | repeat pay start
          504 | instance retry ID --dry-run              | resend fee (possible after status 504)
          524 | instance retry ID --dry-run              | resend fee (possible after status 524)
          500 | instance restart ID --body {} --dry-run  | repeat fee (possible after status 500)
          504 | bulk retry --workflow NAME --dry-run     | 1 resend fee possible
          502 | dead-letter redrive --workflow NAME --dry-run | resend fee (possible after status 502)
          504 | instance why ID                          | task 'fee' got status 504
          """)
  void shouldNameTheEffect(int status, String command, String expected) throws Exception {
    String printed = afterFailure(EXCHANGE, status, command);
    assertTrue(printed.contains(expected), printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503 | instance retry ID --from quote          | 5 | a second time: pay
          503 | bulk retry --workflow NAME --from quote | 1 | a second time: pay
          504 | instance restart ID --body {}           | 5 | a second time: pay, fee (possible)
          """)
  void shouldRefuseToRepeatTheEffect(int status, String command, int exitCode, String expected)
      throws Exception {
    String printed = afterFailure(EXCHANGE, status, command, exitCode);
    assertTrue(printed.contains(expected), printed);
  }

  @ParameterizedTest
  @CsvSource({"instance retry ID --dry-run", "instance restart ID --body {} --dry-run"})
  void shouldNotNameATaskThatOnlyReads(String command) throws Exception {
    String printed =
        afterFailure(EXCHANGE.replace("retry:", "read_only: true, retry:"), 504, command);
    assertFalse(printed.contains("repeat fee") || printed.contains("resend fee"), printed);
  }

  @ParameterizedTest
  @CsvSource({"'', it has no undo", "undo { task back: core.echo }, its undo has not completed"})
  void shouldSayWhetherAPossibleEffectHasAnUndo(String undo, String expected) throws Exception {
    String workflow = EXCHANGE.replace("(10ms) } }", "(10ms) }, strict_effects: true } " + undo);
    String printed = afterFailure(workflow, 504, "instance why ID");
    assertTrue(printed.contains(expected), printed);
  }

  private static String afterFailure(String workflow, int status, String command) throws Exception {
    return afterFailure(workflow, status, command, 0);
  }

  private static String afterFailure(String workflow, int status, String command, int exitCode)
      throws Exception {
    String name = "fx" + WORKFLOWS.incrementAndGet();
    FIRST_STATUS.put("/" + name + "/fee", status);
    String url = "http://127.0.0.1:" + bank.getAddress().getPort() + "/" + name;
    run(
        0,
        "apply -f "
            + Files.writeString(
                dir.resolve("fx.distric"), workflow.replace("NAME", name).replace("URL", url)));
    InstanceHandle failed = Client.builder().url(node.node().url()).build().run(name, Map.of());
    assertEquals(Status.FAILED, failed.await(Duration.ofMinutes(2)).status());
    return run(exitCode, command.replace("ID", failed.id()).replace("NAME", name));
  }

  private static String run(int exitCode, String command) {
    Console console = new Console();
    assertEquals(exitCode, console.run(command + " --url " + node.node().url()), console::err);
    return (console.out() + console.err()).replaceAll("\\s+", " ");
  }
}
