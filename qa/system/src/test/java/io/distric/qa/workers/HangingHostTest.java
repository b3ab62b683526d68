package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a host that does not answer leaves slots of a node to other hosts. */
final class HangingHostTest {

  private static final String CATALOG =
      """
      rules:
        - {id: note, when: {expr: t == "note"}, actions: [{workflow: note}]}
        - {id: pay, when: {expr: t == "pay"}, actions: [{workflow: pay}]}
      workflows:
        - id: note
          tasks: [{id: call, task: http.post, params: {url: {expr: 'secret("crm")'}}}]
        - id: pay
          tasks: [{id: call, task: http.post, params: {url: {ref: message.url}}}]
      """;

  @Test
  void shouldCallAnotherHostAndNameTheOneThatHangs(@TempDir Path dir) throws Exception {
    // given
    CompletableFuture<Void> answer = new CompletableFuture<>();
    AtomicInteger requests = new AtomicInteger();
    HttpServer crm = serve(answer, requests);
    HttpServer bank = serve(CompletableFuture.completedFuture(null), new AtomicInteger());
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("crm"), url(crm));
    try (LocalNode node =
        LocalNode.start(
            dir,
            CATALOG,
            "execute.capacity",
            "20",
            "secrets.dir",
            secrets.toString(),
            "execute.privateHosts",
            "127.0.0.1,localhost")) {
      List<Object> notes = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        notes.add(
            LocalNode.object(node.send("{\"t\":\"note\"}")).getJsonArray("instances").getValue(0));
      }
      LocalCluster.await("the requests hang", () -> requests.get() >= 18);

      // when
      String paid =
          node.result("{\"t\":\"pay\",\"url\":\"" + url(bank) + "\"}").getString("status");

      // then
      assertEquals("completed", paid);
      assertEquals(18, requests.get());
      String waiting = node.instance(notes.getLast()).encode();
      assertTrue(waiting.contains("the host in the secret 'crm' has not answered 18"), waiting);
      assertFalse(waiting.contains(url(crm)), waiting);
      answer.complete(null);
      for (Object note : notes) {
        LocalCluster.await(
            "end of " + note, () -> node.instance(note).getString("status").equals("completed"));
      }
      assertEquals(60, requests.get());
    } finally {
      answer.complete(null);
      crm.stop(0);
      bank.stop(0);
    }
  }

  private static HttpServer serve(CompletableFuture<Void> answer, AtomicInteger requests)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          answer.join();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static String url(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }
}
