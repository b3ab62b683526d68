package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.NodeResources;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Resources;
import io.distric.grpc.v1.Status;
import io.distric.verticle.link.wire.StreamSignatures;
import io.distric.verticle.link.wire.WorkerMessages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests CPU and memory in the messages between nodes. */
final class ReportedResourcesTest {

  @Test
  void shouldKeepEachNumber() {
    // given
    NodeResources resources =
        new NodeResources(4, 350, 8L << 30, 5L << 30, "n1.example.com", 1_900_000_000_000L);
    PeerStatus status =
        new PeerStatus(
            "n1",
            "",
            "",
            "",
            List.of(),
            Map.of(),
            false,
            "",
            1,
            0,
            Map.of(),
            Map.of(),
            resources,
            ReplicaReport.NONE,
            Startup.WARMING_UP,
            new Hosting(
                    8080,
                    7070,
                    Map.of(
                        "id",
                        new Hosting.State(
                            true,
                            2,
                            7,
                            List.of(new LogSeat("catalog", List.of("n1"), true, false)))),
                    true)
                .with(List.of(new LogSeat("facts", List.of("n1", "n2"), false, true))),
            Contacts.NONE);

    // when, then
    assertEquals(status, PeerStatus.decode(status.encode()));
  }

  @Test
  void shouldHaveNoValueIfANodeLeavesThemOut() {
    // when, then
    assertNull(
        WorkerMessages.decode(Hello.getDefaultInstance(), "address", "", 0, new StreamSignatures())
            .resources());
    assertNull(PeerStatus.decode(Status.getDefaultInstance()).resources());
  }

  @Test
  void shouldLimitWhatANodeSaysAboutItsMachine() {
    // given
    Resources sent =
        Resources.newBuilder()
            .setHostName("a\n<b> " + "c".repeat(1000))
            .setCertificateEndMillis(Long.MAX_VALUE)
            .build();

    // when
    NodeResources kept = WorkerMessages.decode(sent);

    // then
    assertEquals("a??b??" + "c".repeat(247), kept.hostName());
    assertEquals("9999-12-31T23:59:59Z", Instant.ofEpochMilli(kept.certificateEnd()).toString());
  }

  @Test
  void shouldTreatTheLargestUnsignedNumberAsUnknown() {
    // given
    Resources unlimited = Resources.newBuilder().setCores(-1).setMemoryLimitBytes(-1).build();

    // when, then
    assertEquals(new NodeResources(0, 0, 0, 0, "", 0), WorkerMessages.decode(unlimited));
  }
}
