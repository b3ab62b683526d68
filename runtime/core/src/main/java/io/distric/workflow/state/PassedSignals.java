package io.distric.workflow.state;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.Spellings;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds signals with {@code start} that have left the instance in their receipt. A waiting signal
 * is found by its business key, so that it needs no record for each instance that it passes.
 * Confined to the apply thread.
 */
public record PassedSignals(EngineState state) {

  /** Maximum number of instances with the same business key that are searched. */
  private static final int HOLDERS_MAX = 100;

  /**
   * Identifies a signal of a rule.
   *
   * @param key its business key, or null
   * @param place its index in the receipt of its message
   * @param anyStage whether it is also found in the instance that has got it first
   */
  public record Sought(@Nullable String key, long id, int place, boolean anyStage) {

    /** Identifies a signal that has passed on. */
    public Sought(@Nullable String key, long id, int place) {
      this(key, id, place, false);
    }

    private boolean isIn(List<Signal> signals) {
      return signals.stream()
          .filter(it -> anyStage ? it.start() != null : it.hasPassed())
          .anyMatch(it -> it.id() == id && it.requireStart().place() == place);
    }
  }

  /**
   * Returns the current result of a signal. It is the earlier one unless the signal has passed on.
   */
  public SignalReceipt locate(SignalReceipt earlier, Sought signal) {
    boolean kept = earlier.status() == SignalStatus.KEPT;
    if (earlier.counts() != null || (!kept && earlier.status() != SignalStatus.DELIVERED)) {
      return earlier;
    }
    String sent = signal.key;
    Stream<String> keys = sent == null ? Stream.empty() : Stream.of(sent, Spellings.ofNumber(sent));
    return keys.distinct()
        .flatMap(key -> waiting(earlier, signal, key).stream())
        .findFirst()
        .or(
            () ->
                new RestartLinks(state.dedup)
                    .receiver(signal.id, signal.place)
                    .filter(it -> kept || !isRestartOf(it, earlier.instance()))
                    .map(it -> result(earlier, SignalStatus.DELIVERED, it)))
        // A signal that a dead letter has kept, and that is nowhere, was dropped.
        .orElse(
            kept && earlier.instance() != null && signal.key != null
                ? result(earlier, SignalStatus.UNMATCHED, null)
                : earlier);
  }

  /** A repetition can have reached a restart of the instance that has taken the signal. */
  private boolean isRestartOf(UUID taker, @Nullable UUID receiver) {
    RestartLinks links = new RestartLinks(state.dedup);
    return Stream.iterate(
            links.restart(taker), Optional::isPresent, it -> it.flatMap(links::restart))
        .anyMatch(it -> it.orElseThrow().equals(receiver));
  }

  private Optional<SignalReceipt> waiting(SignalReceipt earlier, Sought signal, String key) {
    String workflow = earlier.workflow();
    if (signal.isIn(state.keptSignals.withStart(workflow, key))) {
      return Optional.of(result(earlier, SignalStatus.KEPT, earlier.instance()));
    }
    Stream<UUID> open = state.keys.first(workflow, key, HOLDERS_MAX).stream().map(it -> it.id());
    return holder(open, signal)
        .map(it -> result(earlier, SignalStatus.DELIVERED, it))
        .or(
            () ->
                holder(state.deadLetters.withKey(workflow, key).limit(HOLDERS_MAX), signal)
                    .map(it -> result(earlier, SignalStatus.KEPT, it)));
  }

  private Optional<UUID> holder(Stream<UUID> instances, Sought signal) {
    return instances
        .filter(it -> signal.isIn(Objects.requireNonNull(state.openOrFailed(it)).signals))
        .findFirst();
  }

  private static SignalReceipt result(
      SignalReceipt earlier, SignalStatus status, @Nullable UUID instance) {
    return new SignalReceipt(earlier.workflow(), earlier.name(), status, instance, null, null);
  }
}
