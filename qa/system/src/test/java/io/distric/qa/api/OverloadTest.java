package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FrameClient.Answer;
import io.distric.qa.fixtures.LocalNode;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that allows so short a wait that 4097 messages overload it, whatever the machine. */
final class OverloadTest {

  private static final String CATALOG =
      """
      rules: [{id: all, actions: [{workflow: one}]}]
      workflows: [{id: one, tasks: [{id: a, task: core.noop}]}]
      """;
  private static final int CLIENTS = 64;

  private LocalNode node;

  @BeforeEach
  void start(@TempDir Path dir) throws Exception {
    node = LocalNode.start(dir, CATALOG, "ports.tcp", "0", "ingest.queueAgeMax", "1ms");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldSlowDownStreamsInsteadOfRefusingThem() throws Exception {
    // given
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
  void shouldRefuseTheExcessOfManyClientsWithoutAnEffect() throws Exception {
    // given
    List<FrameClient> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(FrameClient.open(node.node()));
    }
    String batch = "[{}" + ",{}".repeat(299) + "]";

    // when
    for (int i = 0; i < CLIENTS; i++) {
      clients.get(i).send(1, FrameClient.MESSAGES, "idempotency-key: batch-" + i, batch);
    }
    List<Answer> answers = new ArrayList<>();
    for (FrameClient client : clients) {
      answers.add(client.read());
    }

    // then: only the accepted batches are repetitions when they come again
    assertTrue(answers.stream().anyMatch(it -> it.body().contains("ingest.queueAgeMax")));
    for (int i = 0; i < CLIENTS; i++) {
      try (FrameClient client = clients.get(i)) {
        Answer again = client.message("idempotency-key: batch-" + i, batch);
        assertEquals(202, again.status(), again::toString);
        assertEquals(answers.get(i).status() == 202, again.body().contains("\"duplicate\":true"));
      }
    }
  }
}
