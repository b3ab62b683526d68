package io.distric.verticle.ingest.batch;

import io.distric.api.Receipt;
import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.PassedSignals;
import io.distric.workflow.state.steps.Signal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * An instance that has got a signal of a message, and has ended. If it has left a signal with
 * {@code start} unused, its result is not the result of that message.
 *
 * @param key its business key
 * @param messageId id of the message that has started it
 */
record EndedReceiver(UUID id, String key, String messageId) {

  static boolean hasGot(UUID instance, SignalReceipt signal) {
    return signal.status() == SignalStatus.DELIVERED && instance.equals(signal.instance());
  }

  /**
   * Returns whether an instance is only the first receiver of signals that wait for a repair. The
   * receipt of a repetition still names it.
   */
  static boolean hasLeft(Receipt receipt, String workflow, String messageId) {
    List<SignalReceipt> sent =
        receipt.signals().stream().filter(it -> it.workflow().equals(workflow)).toList();
    return receipt.duplicate()
        && !messageId.equals(receipt.messageId())
        && !sent.isEmpty()
        && sent.stream().allMatch(it -> it.instance() != null && it.status() == SignalStatus.KEPT);
  }

  /** Returns the receipt with the present receivers of the signals. Blocks. */
  Receipt follow(Receipt receipt, String sender, InstanceQueries queries) {
    long signal = Signal.idOfMessage(sender, receipt.messageId());
    List<SignalReceipt> signals = new ArrayList<>(receipt.signals());
    Set<UUID> instances = new LinkedHashSet<>(receipt.instances());
    for (int i = 0; i < signals.size(); i++) {
      if (!hasGot(id, signals.get(i))) {
        continue;
      }
      SignalReceipt found =
          queries.locate(
              receipt.partition(), signals.get(i), new PassedSignals.Sought(key, signal, i, true));
      if (found.status() == SignalStatus.KEPT
          && found.instance() != null
          && !id.equals(found.instance())) {
        // The next instance has failed already. Its own check decides whether that is the result.
        found =
            new SignalReceipt(
                found.workflow(),
                found.name(),
                SignalStatus.DELIVERED,
                found.instance(),
                null,
                null);
      }
      // An instance that fails before it takes the signal that has started it is the sender's own.
      if (!id.equals(found.instance()) || !messageId.equals(receipt.messageId())) {
        signals.set(i, found);
      }
      if (found.status() == SignalStatus.DELIVERED) {
        instances.add(Objects.requireNonNull(found.instance()));
      }
    }
    if (signals.stream().noneMatch(it -> hasGot(id, it))) {
      instances.remove(id);
    }
    return receipt.withSignals(List.copyOf(signals), List.copyOf(instances));
  }
}
