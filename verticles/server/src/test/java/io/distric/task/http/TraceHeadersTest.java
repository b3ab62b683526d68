package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.sun.net.httpserver.Headers;
import io.distric.command.TraceContext;
import io.distric.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node without a collector passes on the trace context of a client. */
final class TraceHeadersTest {

  private static final String SPAN = "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-";

  @AutoClose private final ScriptedServer server = new ScriptedServer();

  @ParameterizedTest
  @ValueSource(strings = {"00", "01"})
  void shouldPassOnBothHeaders(String flags) {
    // when
    Headers sent = send(SPAN + flags, "a=1,b=2", "{}");

    // then
    assertEquals(SPAN + flags, sent.getFirst("traceparent"));
    assertEquals("a=1,b=2", sent.getFirst("tracestate"));
  }

  @Test
  void shouldNotPassOnAStateWithoutItsParent() {
    // then
    assertNull(send("00-wrong", "a=1", "{}").getFirst("tracestate"));
    assertNull(send(SPAN + "00", "a=1", "{\"Traceparent\":\"own\"}").getFirst("tracestate"));
  }

  @Test
  void shouldLimitTheState() {
    // then
    assertEquals("a=1", send(SPAN + "00", "a=1,b=" + "x".repeat(600), "{}").getFirst("tracestate"));
    Headers invalid = send(SPAN + "00", "a=1\r\nb=2", "{}");
    assertNull(invalid.getFirst("tracestate"));
    assertEquals(SPAN + "00", invalid.getFirst("traceparent"));
  }

  private Headers send(String parent, String state, String headers) {
    String client = Tracing.passedOn(TraceContext.of(parent, state), Span.getInvalid());
    String input = "{\"url\":\"%s\",\"headers\":%s}".formatted(server.url(), headers);
    String trace = TraceContext.ofTasks(null, client);
    ScriptedServer.RUNNER.run(HttpTasks.of("http.get", input, 1, Duration.ofMinutes(1), trace));
    return server.last().headers();
  }
}
