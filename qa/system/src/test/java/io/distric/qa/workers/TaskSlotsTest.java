package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.PluginJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long-running tasks do not keep tasks of other types from running. */
final class TaskSlotsTest {

  private static final int SLOTS = 4;

  private static final String CATALOG =
      """
      rules:
        - {id: call, when: {expr: t == "call"}, actions: [{workflow: call}]}
        - {id: spin, when: {expr: t == "spin"}, actions: [{workflow: spin}]}
        - {id: rest, when: {expr: t == "rest"}, actions: [{workflow: rest}]}
      workflows:
        - id: call
          tasks: [{id: get, task: http.get, params: {url: {ref: message.url}}}]
        - id: spin
          tasks: [{id: loop, task: acme.spin}]
        - id: rest
          tasks:
            - {id: sleep, task: core.sleep, params: {duration: 10ms}}
            - {id: echo, task: core.echo, after: [sleep], params: {rested: true}}
      """;

  /** Computes until the test ends, but at most for a minute. Ignores interrupts. */
  private static final String SPIN =
      """
      public final class Spin implements io.distric.task.api.TaskPlugin {
        public String name() { return "acme.spin"; }
        public io.distric.task.api.TaskOutcome execute(io.distric.task.api.TaskContext context) {
          long end = System.nanoTime() + 60_000_000_000L;
          while (System.nanoTime() < end && !Boolean.getBoolean("spin.ends")) {}
          return io.distric.task.api.TaskOutcome.completed();
        }
      }
      """;

  @TempDir Path dir;

  @Test
  void shouldStartOtherTasksWhileAServerDoesNotRespond() throws Exception {
    // given
    CountDownLatch answer = new CountDownLatch(1);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          try {
            answer.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    try (LocalNode node =
        LocalNode.start(
            dir,
            CATALOG,
            "execute.capacity",
            Integer.toString(SLOTS),
            "execute.privateHosts",
            "127.0.0.1,localhost")) {
      List<Object> calls = new ArrayList<>();
      for (int i = 0; i < 3 * SLOTS; i++) {
        JsonObject receipt =
            LocalNode.object(node.send("{\"t\":\"call\",\"url\":\"" + url + "\"}"));
        calls.add(receipt.getJsonArray("instances").getValue(0));
      }

      // when
      JsonObject rested = node.result("{\"t\":\"rest\"}");
      answer.countDown();

      // then
      assertEquals("completed", rested.getString("status"));
      for (Object call : calls) {
        awaitCompleted(node, call);
      }
    } finally {
      answer.countDown();
      server.stop(0);
    }
  }

  @Test
  void shouldRunBuiltInTasksWhilePluginsComputeOnAllProcessors() throws Exception {
    // given
    System.clearProperty("spin.ends");
    Path plugins = PluginJar.write(dir, "Spin", SPIN);
    try (LocalNode node =
        LocalNode.start(
            dir,
            CATALOG,
            "execute.isolatedJars",
            "false",
            "execute.pluginsDir",
            plugins.toString())) {
      Object spinning = null;
      for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
        JsonArray instances =
            LocalNode.object(node.send("{\"t\":\"spin\"}")).getJsonArray("instances");
        spinning = instances.getValue(0);
      }

      // when
      JsonObject rested = node.result("{\"t\":\"rest\"}");

      // then
      assertEquals("completed", rested.getString("status"));
      assertEquals("running", node.instance(spinning).getString("status"));
      System.setProperty("spin.ends", "true");
      awaitCompleted(node, spinning);
    } finally {
      System.setProperty("spin.ends", "true");
    }
  }

  private static void awaitCompleted(LocalNode node, Object instance) {
    LocalCluster.await(
        "end of " + instance,
        () -> node.instance(instance).getString("status").equals("completed"));
  }
}
