package io.distric.qa.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All event loops that receive messages serve the same ports. */
final class SharedPortsTest {

  private static final int SERVERS = 3;

  @ParameterizedTest
  @ValueSource(strings = {"any", "fixed", "in use"})
  void shouldServeTheAnnouncedPortForFramesWithAllServers(String kind, @TempDir Path dir)
      throws Exception {
    // given: each server takes one connection
    try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port =
          switch (kind) {
            case "fixed" -> FreePorts.find(1).getFirst();
            case "in use" -> used.getLocalPort();
            default -> 0;
          };
      String[] settings = {
        "node.eventLoops",
        "4",
        "ingest.instances",
        String.valueOf(SERVERS),
        "http.connectionsMax",
        "1",
        "ports.tcp",
        String.valueOf(port)
      };
      List<FrameClient> clients = new ArrayList<>();
      try (LocalNode node =
          LocalNode.start(dir, "rules: [{id: r, actions: [{emit: e}]}]", settings)) {

        // when
        for (int i = 0; i < SERVERS; i++) {
          clients.add(FrameClient.open(node.node()));
        }

        // then
        for (FrameClient client : clients) {
          assertEquals(202, client.message("{}").status());
        }
        assertEquals(202, node.send("{}").statusCode());
      } finally {
        for (FrameClient client : clients) {
          client.close();
        }
      }
    }
  }
}
