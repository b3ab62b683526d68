package io.distric.verticle.clock;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.config.NodeConfig;
import io.distric.dsl.value.Times;
import io.distric.time.NodeClock;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import java.time.Duration;

/** The route that advances the clock of a test node. All other nodes refuse it. Thread-safe. */
record ClockRoute(TestClock testClock, NodeConfig config, BlockingReads threads) implements Routes {

  /** Shorter than the default time-out of a task, so that a task that hangs is reported. */
  private static final String TIMEOUT = "20s";

  @Override
  public void bind(Handlers handlers) {
    handlers.on("advanceClock", this::advance);
  }

  private void advance(Call call) {
    if (!(config.scope().clock() instanceof NodeClock.Skipping clock)) {
      throw refusal(
          "this node cannot advance its clock, because it was not started for tests; use the test"
              + " node of a library, or 'distric dev --test-clock' with a temporary folder");
    }
    if (!config.scope().isDefault()) {
      throw refusal("all namespaces share the clock; advance it in the namespace 'default'");
    }
    Duration by = duration(call, "by", "");
    Duration timeout = duration(call, "timeout", TIMEOUT);
    if (timeout.compareTo(config.ingest().waitTimeoutMax()) > 0) {
      throw RefusedException.badParameter(
          "the time-out %s is longer than ingest.waitTimeoutMax; shorten it, or raise this setting"
              .formatted(Times.spell(timeout)),
          "timeout");
    }
    threads.json(
        call,
        () -> {
          testClock.advance(clock, by, timeout);
          return new JsonText(64).object().name("time").time(clock.millis()).endObject();
        });
  }

  private static Duration duration(Call call, String name, String fallback) {
    String text = call.request().getParam(name, fallback);
    return Times.duration(text)
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    "'%s' must be a duration that is not negative, such as 30s or 3d, not '%s'"
                        .formatted(name, text),
                    name));
  }

  private static RefusedException refusal(String reason) {
    return new RefusedException(ProblemCode.NOT_POSSIBLE.problem(reason));
  }
}
