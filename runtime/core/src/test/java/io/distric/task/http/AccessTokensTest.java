package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.dsl.ast.TaskError;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class AccessTokensTest {

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger requests = new AtomicInteger();
  private final AccessTokens tokens = new AccessTokens(nanos::get);

  @Test
  void shouldReplaceATokenAMinuteBeforeItsEnd() throws Exception {
    assertEquals("t1", token(""));

    nanos.set(Duration.ofSeconds(539).toNanos());
    assertEquals("t1", token(""));

    nanos.set(Duration.ofMinutes(9).toNanos());
    assertEquals("t2", token(""));
  }

  @Test
  void shouldRequestOneTokenForManyAttemptsWhoseTokenWasRefused() throws Exception {
    // given
    String refused = token("");
    Callable<String> attempt = () -> token(refused);

    // when
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> token : threads.invokeAll(Collections.nCopies(50, attempt))) {
        // then
        assertEquals("t2", token.get());
      }
    }
  }

  @Test
  void shouldNotKeepAFailure() throws Exception {
    // given
    AccessTokens.Source broken =
        () -> {
          throw new UnresolvedException(TaskError.AUTH_FAILED, "down");
        };
    assertThrows(UnresolvedException.class, () -> tokens.get("key", broken, "", 1000));

    // then
    assertEquals("t1", token(""));
  }

  private String token(String refused) throws Exception {
    AccessTokens.Source source =
        () -> new AccessTokens.Token("t" + requests.incrementAndGet(), Duration.ofMinutes(10));
    return tokens.get("key", source, refused, Long.MAX_VALUE).orElseThrow().value();
  }
}
