package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Signature;
import io.distric.grpc.v1.TaskType;
import io.distric.task.api.TaskSignature;
import org.junit.jupiter.api.Test;

/** Tests which signatures a coordinator keeps for a stream. */
final class StreamSignaturesTest {

  private final StreamSignatures signatures = new StreamSignatures();

  @Test
  void shouldKeepASignatureWhileItsTypeIsOffered() {
    // given
    signatures.update(Hello.newBuilder().addTaskTypes(type("a", "Two\n  lines\u001b")).build());

    // when
    signatures.update(Hello.newBuilder().addTaskTypes(TaskType.newBuilder().setName("a")).build());

    // then
    assertEquals(TaskSignature.of("Two lines\\u001b"), signatures.of("a"));
    signatures.update(Hello.getDefaultInstance());
    assertNull(signatures.of("a"));
  }

  @Test
  void shouldIgnoreSignaturesAboveTheLimits() {
    // given
    Hello.Builder hello =
        Hello.newBuilder().addTaskTypes(type("long", "x".repeat(StreamSignatures.BYTES_MAX)));
    for (int i = 0; i < 30; i++) {
      hello.addTaskTypes(type("t" + i, "x".repeat(10_000)));
    }

    // when
    signatures.update(hello.build());

    // then
    assertNull(signatures.of("long"));
    assertNotNull(signatures.of("t25"));
    assertNull(signatures.of("t26"));
  }

  private static TaskType.Builder type(String name, String summary) {
    return TaskType.newBuilder()
        .setName(name)
        .setSignature(Signature.newBuilder().setSummary(summary));
  }
}
