package io.distric.workflow.state.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Event;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailedElementsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http_4xx | {"status":401} | http_401
          http_4xx | {"status":402} | http_402
          http_5xx | {"status":504} | http_504
          http_5xx | {"status":600} | http_5xx
          http_4xx | '' | http_4xx
          request_refused | {"status":402} | request_refused
          """)
  void shouldKeepTheExactCode(String code, String details, String expected) {
    // when
    FailedElements failed = FailedElements.NONE.with(0, new Event.Failure(code, "no", details));

    // then
    assertEquals(expected, failed.codes().get(0));
  }
}
