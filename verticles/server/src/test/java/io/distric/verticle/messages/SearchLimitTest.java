package io.distric.verticle.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class SearchLimitTest {

  private final SearchLimit limit = new SearchLimit();

  @Test
  void shouldRefuseASearchOnlyWhileTooManyRun() throws IOException {
    RefusedException refused =
        assertThrows(RefusedException.class, () -> nested(SearchLimit.RUNNING_MAX + 1));

    assertEquals(ProblemCode.OVERLOADED.code(), refused.problem().code());
    assertEquals("{}", nested(SearchLimit.RUNNING_MAX).toString());
  }

  private JsonText nested(int searches) throws IOException {
    return searches == 0
        ? new JsonText(16).object().endObject()
        : limit.run(() -> nested(searches - 1));
  }
}
