package io.distric.examples.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.examples.DevNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client for TCP with a node. */
final class MessageClientsIT {

  private static final String REVERSED = "{\"event_type\":\"text_received\",\"text\":\"a\"}";
  private static final String IGNORED = "{\"event_type\":\"other\"}";

  @TempDir private static Path folder;
  private static DevNode node;

  @BeforeAll
  static void start() throws Exception {
    node = DevNode.start(folder, "worker-node/catalog", "ports.grpc=0", "ports.tcp=0");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldSendMessagesWithJava() throws Exception {
    // given
    URI address = URI.create("tcp://" + node.address("tcp"));
    MessageClient client = new MessageClient(address.getHost(), address.getPort(), "");
    List<CompletableFuture<MessageClient.Answer>> answers = new ArrayList<>();

    // when
    for (int i = 0; i < 1000; i++) {
      answers.add(client.send(i % 2 == 0 ? REVERSED : IGNORED));
    }

    // then
    for (int i = 0; i < answers.size(); i++) {
      MessageClient.Answer answer = answers.get(i).get(120, TimeUnit.SECONDS);
      assertEquals(202, answer.status(), answer::toString);
      assertEquals(i % 2 == 0, answer.body().contains("\"accepted\""), answer::toString);
    }
    client.close();
    assertThrows(IOException.class, () -> client.send(IGNORED));
  }
}
