package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.WorkerFeature;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the heartbeat of a worker is decoded. */
final class WorkerMessagesTest {

  @Test
  void shouldCutALongVersion() {
    assertEquals("1.2.3", decodedVersion("1.2.3"));
    assertEquals("9".repeat(64), decodedVersion("9".repeat(100_000)));
  }

  @Test
  void shouldMakeControlCharactersInAVersionVisible() {
    assertEquals("1\\u000a2", decodedVersion("1\n2"));
  }

  @ParameterizedTest
  @CsvSource({
    "smtp.send, true, built-in.smtp.send",
    "smtp.send, true, smtp.send",
    "built-in.smtp.send, false, built-in.smtp.send"
  })
  void shouldRemoveThePrefixOnlyFromABuiltInType(String type, boolean builtIn, String offered) {
    // given
    Hello hello =
        Hello.newBuilder()
            .setWorker("w")
            .setBoot("b")
            .addTaskTypes(TaskType.newBuilder().setName(offered).setHideable(builtIn))
            .build();

    // when
    WorkerHello decoded = WorkerMessages.decode(hello, "address", "", 0, new StreamSignatures());

    // then
    assertEquals(type, decoded.tasks().getFirst().type());
  }

  @ParameterizedTest
  @CsvSource({
    "http.get, false, true, false, false",
    "smtp.send, true, false, false, false",
    "http.get, false, true, true, true",
    "smtp.send, true, false, true, true",
    "smtp.send, false, false, false, true"
  })
  void shouldDemandGuardsOnlyOfABuiltInType(
      String name, boolean hideable, boolean connections, boolean guards, boolean getsTasks) {
    // given
    TaskType.Builder type =
        TaskType.newBuilder()
            .setName(name)
            .setHideable(hideable)
            .setConnections(connections)
            .setGuards(guards);
    Hello hello = Hello.newBuilder().setWorker("w").setBoot("b").addTaskTypes(type).build();

    // when
    WorkerHello decoded = WorkerMessages.decode(hello, "address", "", 0, new StreamSignatures());

    // then
    assertEquals(getsTasks, decoded.features(name).contains(WorkerFeature.GUARDS));
    assertEquals(getsTasks, WorkerMessages.encode(decoded).getTaskTypes(0).getGuards());
  }

  @Test
  void shouldNotOfferIsolationForAWorkerThatHasProcessesButNoSandbox() {
    // given
    WorkerHello.Slots slots = new WorkerHello.Slots("host.run", 8, 0, false, List.of(), 4, null, 0);

    // when
    TaskType sent = IsolationMessages.add(slots, TaskType.newBuilder()).build();

    // then
    assertEquals(List.of(), IsolationMessages.features(sent));
  }

  private static String decodedVersion(String version) {
    Hello hello = Hello.newBuilder().setVersion(version).build();
    return WorkerMessages.decode(hello, "address", "", 0, new StreamSignatures())
        .origin()
        .version();
  }
}
