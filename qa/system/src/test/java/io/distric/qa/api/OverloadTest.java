package io.distric.qa.api;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FrameClient.Answer;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that allows so short a wait that 4097 messages overload it, whatever the machine. */
final class OverloadTest {

  private static final String CATALOG =
      """
      rules: [{id: all, actions: [{workflow: one}]}]
      workflows: [{id: one, tasks: [{id: a, task: core.noop}]}]
      """;

  private static final int CONNECTIONS = 64;
  private static final String BATCH = "[{}" + ",{}".repeat(199) + "]";

  private LocalNode node;

  @TempDir private Path dir;

  private void start(String insecure) throws Exception {
    node =
        LocalNode.start(
            dir, CATALOG, "ports.tcp", "0", "ingest.queueAgeMax", "1ms", "http.insecure", insecure);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldSlowDownStreamsInsteadOfRefusingThem() throws Exception {
    // given
    start("true");
    int count = 1900;
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 1; i <= count; i++) {
      frames.writeBytes(FrameClient.frame(i, FrameClient.MESSAGES, "", "{}"));
    }

    try (FrameClient first = FrameClient.open(node.node());
        FrameClient second = FrameClient.open(node.node());
        FrameClient third = FrameClient.open(node.node())) {
      // when
      List<FrameClient> clients = List.of(first, second, third);
      for (FrameClient client : clients) {
        client.write(frames.toByteArray());
        client.endOutput();
      }

      // then
      for (FrameClient client : clients) {
        Map<Integer, Answer> answers = client.read(count);
        assertEquals(count, answers.values().stream().filter(it -> it.status() == 202).count());
      }
    }
  }

  @Test
  void shouldRefuseOnlyTheClientThatFloodsAndNameIt() throws Exception {
    // given
    start("false");
    String admin = node.node().key().orElseThrow();
    String flood = newKey(admin, "flood");
    String quiet = newKey(admin, "quiet");
    Map<String, HttpResponse<String>> answers = new ConcurrentHashMap<>();
    AtomicBoolean goesOn = new AtomicBoolean(true);

    // when
    try (ExecutorService connections = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CONNECTIONS; i++) {
        var _ =
            connections.submit(
                () -> {
                  while (goesOn.get()) {
                    String id = UUID.randomUUID().toString();
                    answers.put(id, node.send(BATCH, "X-API-Key", flood, "Idempotency-Key", id));
                  }
                  return null;
                });
      }
      try {
        await(
            "the overload",
            () -> metrics(admin).contains("distric_ingest_overload_seconds{client=\"flood\"}"));
        for (int i = 0; i < 5; i++) {
          assertEquals(202, node.send("{}", "X-API-Key", quiet).statusCode());
        }
      } finally {
        goesOn.set(false);
      }
    }

    // then
    String refused =
        answers.keySet().stream()
            .filter(id -> answers.get(id).statusCode() == 429)
            .findAny()
            .orElseThrow();
    assertEquals("1", answers.get(refused).headers().firstValue("Retry-After").orElseThrow());
    assertTrue(answers.get(refused).body().contains("client 'flood'"), answers.get(refused)::body);
    await("its end", () -> !metrics(admin).contains("distric_ingest_overload_seconds{"));
    HttpResponse<String> again = node.send(BATCH, "X-API-Key", flood, "Idempotency-Key", refused);
    assertEquals(202, again.statusCode(), again::body);
    assertFalse(again.body().contains("\"duplicate\":true"), "a refused batch has had an effect");
  }

  private String newKey(String admin, String name) {
    Console console = new Console();
    String line =
        "token create " + name + " --role client --url " + node.node().url() + " --key " + admin;
    assertEquals(0, console.run(line), console::err);
    return console.out().strip();
  }

  private String metrics(String key) throws Exception {
    return node.get("/metrics", "X-API-Key", key).body();
  }
}
