package io.distric.qa.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the API and the commands report the effects and waits of an instance. */
final class WhatStandsTest {

  /** The partner answers with the status in the path. */
  private static final String RULES =
      """
      workflow sale { steps {
        task charge: http.post { url: "URL/200" } undo { task refund: http.post { url: "URL/200" } }
        task ship: http.post { url: "URL/200" }
        task book: http.post { url: "URL/504" }
      } }
      workflow cart { steps {
        workflow extra: sale {} with { optional: true }
        if input.waits == true { wait end: signal("end") }
      } }
      workflow doubtful { steps {
        parallel {
          task hold: http.post { url: "URL/late" } undo { task free: http.post { url: "URL/402" } }
          foreach each: n in [1] {
            task charge: http.post { url: "URL/504" } with { timeout: 1h } undo {
              task refund: http.post { url: "URL/200" }
            }
          }
        }
      } }
      """;

  /** The request for {@code /late}, which a test answers. */
  private static final CompletableFuture<HttpExchange> LATE = new CompletableFuture<>();

  private static HttpServer partner;
  private static LocalNode node;

  /** Only instances that have started before engine level 13 have stranded effects. */
  private static LocalNode older;

  @BeforeAll
  static void start(@TempDir Path dir) throws Exception {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext(
        "/",
        exchange -> {
          String status = exchange.getRequestURI().getPath().substring(1);
          exchange.sendResponseHeaders(Integer.parseInt(status), -1);
          exchange.close();
        });
    partner.createContext("/late", LATE::complete);
    partner.start();
    node = LocalNode.start(dir, "rules: []");
    String url = "http://127.0.0.1:" + partner.getAddress().getPort();
    older = LocalNode.start(12, dir.resolve("older"), "rules: []");
    Path file = Files.writeString(dir.resolve("a.distric"), RULES.replace("URL", url));
    var _ = run(node, "apply -f " + file);
    var _ = run(older, "apply -f " + file);
  }

  @AfterAll
  static void stop() {
    node.close();
    older.close();
    partner.stop(0);
  }

  @Test
  void shouldListAndFilterTheEffectsOfAnOptionalChild() throws Exception {
    // when
    String ended = begin(older, "cart", "{\"waits\": false}", "?wait=result");
    String open = begin(older, "cart", "{\"waits\": true}", "");
    LocalCluster.await("the child", () -> older.instance(open).containsKey("stranded_effects"));

    // then
    assertEquals("completed", older.instance(ended).getString("status"));
    assertHas(
        run(older, "instance why " + ended),
        "left these effects behind",
        "extra.charge",
        "by hand");
    assertHas(run(older, "instance list --stranded-effects -o json"), ended, open, "extra.book");
    assertEquals(2, run(older, "instance list --stranded-effects -o json").lines().count());
    assertFalse(
        run(older, "instance list --stranded-effects=false --workflow cart").contains(ended));
    assertHas(run(older, "bulk pause --stranded-effects --dry-run -o json"), "\"total\":1");
  }

  @Test
  void shouldKeepTheAdviceApartAndTellCertainEffectsFromPossibleOnes() throws Exception {
    // when
    String id = begin(node, "sale", "{}", "?wait=result");

    // then
    JsonObject error = node.instance(id).getJsonObject("error");
    assertEquals("retry_or_undo", error.getString("advice_kind"));
    assertEquals(
        error.getString("message"),
        String.join(
            "; ", error.getString("cause"), error.getString("note"), error.getString("advice")));
    assertHas(
        node.get("/api/v1/dead-letters?workflow=sale&by_kind=true").body(),
        "\"error_kind\":\"504\"");
    assertHas(
        run("instance undo --dry-run " + id),
        "have happened, and remain: ship",
        "may have happened, and then remain: book");
    assertHas(run("instance why " + id), "\ngo on with 'distric instance retry'");
    var _ = run("dead-letter discard --accept-effects " + id);
    assertFalse(run("instance why " + id).contains("distric instance retry"));
  }

  @Test
  void shouldNameANestedWaitBesideAFailedUndo() throws Exception {
    // given
    String id = begin(node, "doubtful", "{}", "");
    LocalCluster.await("the charge", () -> node.instance(id).encode().contains("answered 504"));

    // when: the last result is undone first
    try (HttpExchange hold = LATE.get(30, TimeUnit.SECONDS)) {
      hold.sendResponseHeaders(200, -1);
    }
    LocalCluster.await(
        "the undos",
        () ->
            node.instance(id)
                .encode()
                .contains("meanwhile, step 'each[0].refund' waits for the time limit"));

    // then
    JsonObject reason = node.instance(id).getJsonObject("reason");
    assertEquals("undo_failed", reason.getString("kind"));
    assertHas(
        reason.getString("message"), "'free'", "step 'each[0].refund' waits for the time limit");
    assertHas(
        run("instance why " + id),
        "task 'each[0]/refund' waits for the time limit of 'charge'",
        "wait until the instance has failed");
  }

  private static String begin(LocalNode at, String workflow, String input, String query)
      throws Exception {
    String path = "/api/v1/workflows/" + workflow + "/run" + query;
    var receipt = at.post(path, "application/json", input.getBytes(UTF_8));
    return LocalNode.object(receipt).getJsonArray("instances").getString(0);
  }

  private static String run(String command) {
    return run(node, command);
  }

  private static String run(LocalNode at, String command) {
    Console console = new Console();
    int code = console.run(command + " --url " + at.node().url());
    assertTrue(code == 0, () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }
}
