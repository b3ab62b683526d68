package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.json.JsonMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkerBuilderTest {

  @ParameterizedTest
  @CsvSource({
    "DISTRIC_COORDINATORS, http://127.0.0.1:8080",
    "DISTRIC_NAMESPACE, Fraud",
    "DISTRIC_WORKER_SLOTS, 0",
    "DISTRIC_WORKER_GRACE, soon",
    "DISTRIC_WORKER_LABELS, gpu",
    "DISTRIC_WORKER_ISOLATION_REQUIRED, yes",
    "DISTRIC_HTTP_KEY_FILE, target/no-such-file",
    "DISTRIC_TLS_KEY_FILE, worker.key"
  })
  void shouldNameAnUnusableVariable(String name, String value) {
    // when
    Exception refused =
        assertThrows(IllegalArgumentException.class, Worker.builder(Map.of(name, value))::build);

    // then
    assertTrue(refused.getMessage().contains(name), refused.getMessage());
  }

  @Test
  void shouldPreferArgumentsToVariables() {
    // given
    WorkerBuilder builder =
        Worker.builder(Map.of("DISTRIC_WORKER_SLOTS", "many", "DISTRIC_WORKER_LABELS", "gpu"));

    // then
    assertDoesNotThrow(builder.slots(2).labels(Map.of("gpu", "yes"))::build);
  }

  @Test
  void shouldRejectMistakesWithTaskTypes() {
    // given
    Worker worker = Worker.builder(Map.of()).build();

    // then
    assertThrows(IllegalStateException.class, worker::start);
    worker.task("a.b", JsonMap.class, (input, context) -> input);
    assertThrows(
        IllegalArgumentException.class,
        () -> worker.task("a.b", JsonMap.class, (input, context) -> input));
  }
}
