package io.distric.verticle.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConfirmationsTest {

  private static final int SECONDS_MAX = 60;

  private final ManualLog log = new ManualLog();

  @Test
  void shouldLetAllRequestsDuringARoundShareTheNextOne() throws Exception {
    // given
    Confirmations confirmations = new Confirmations(log::catchUp, Duration.ofSeconds(SECONDS_MAX));
    CompletableFuture<Void> first = confirmations.confirm();
    List<CompletableFuture<Void>> later =
        Stream.generate(confirmations::confirm).limit(1000).toList();

    // when
    log.next().complete(null);

    // then: the first entry may be older than the changes that the later requests look for
    CompletableFuture<Void> second = log.next();
    assertTrue(first.isDone());
    assertTrue(later.stream().noneMatch(CompletableFuture::isDone));
    second.complete(null);
    for (CompletableFuture<Void> request : later) {
      request.get(SECONDS_MAX, TimeUnit.SECONDS);
    }
    assertEquals(0, log.asked.size());
  }

  @Test
  void shouldAskAgainWhileTheLeaderChanges() throws Exception {
    // given
    CompletableFuture<Void> request =
        new Confirmations(log::catchUp, Duration.ofSeconds(SECONDS_MAX)).confirm();

    // when
    log.next().completeExceptionally(new IllegalStateException("no leader"));

    // then
    CompletableFuture<Void> again = log.next();
    assertFalse(request.isDone());
    again.complete(null);
    request.get(SECONDS_MAX, TimeUnit.SECONDS);
  }

  @Test
  void shouldNotLetRequestsPileUpWithoutALeader() throws Exception {
    // given: a round has failed, and the next one runs
    Confirmations confirmations = new Confirmations(log::catchUp, Duration.ofSeconds(2));
    CompletableFuture<Void> first = confirmations.confirm();
    var _ = log.next();
    assertThrows(ExecutionException.class, () -> first.get(SECONDS_MAX, TimeUnit.SECONDS));
    while (log.asked.isEmpty()) {
      var _ = confirmations.confirm();
      Thread.onSpinWait();
    }

    // when
    CompletableFuture<Void> further = confirmations.confirm();

    // then
    assertTrue(further.isCompletedExceptionally());
  }

  /** A log whose leader answers when the test decides. */
  private static final class ManualLog implements PartitionLog {

    private final BlockingQueue<CompletableFuture<Void>> asked = new LinkedBlockingQueue<>();

    @Override
    public long applied() {
      return 0;
    }

    @Override
    public CompletableFuture<Void> catchUp() {
      CompletableFuture<Void> answer = new CompletableFuture<>();
      asked.add(answer);
      return answer;
    }

    CompletableFuture<Void> next() throws InterruptedException {
      return Objects.requireNonNull(asked.poll(SECONDS_MAX, TimeUnit.SECONDS), "no round began");
    }
  }
}
