package io.distric.workflow.state.messages;

import io.distric.api.Event;
import io.distric.api.SignalStatus;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Reach;
import io.distric.workflow.state.codec.NestedCodec;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import io.distric.workflow.state.steps.SignalStart;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A rule's signal on its way to an instance.
 *
 * @param messageId id of the message that the rule matched
 * @param key business key of the receiver; null if the message has no value for it
 * @param expiresAt engine time until which the signal waits for its instance
 */
public record RoutedSignal(
    Signal signal,
    String messageId,
    String ruleId,
    String workflow,
    @Nullable String key,
    long expiresAt) {

  /** Estimated memory of the objects and index entries of a kept signal, in bytes. */
  private static final long OVERHEAD = 600;

  /** Returns a signal on its way from an instance to another with its key. */
  public static RoutedSignal from(InstanceHeader holder, Signal signal) {
    return heldBy(holder.plan.workflow, holder.start.key(), signal);
  }

  /** Returns a signal that an instance holds. Its message and rule are empty if it has none. */
  public static RoutedSignal heldBy(String workflow, @Nullable String key, Signal signal) {
    SignalOrigin origin = signal.origin();
    SignalStart start = signal.start();
    if (start != null) {
      return new RoutedSignal(
          signal, start.origin().messageId(), start.run().ruleId(), workflow, key, 0);
    }
    return origin == null
        ? new RoutedSignal(signal, "", "", workflow, key, 0)
        : new RoutedSignal(signal, origin.messageId(), origin.ruleId(), workflow, key, 0);
  }

  public RoutedSignal with(Signal other) {
    return new RoutedSignal(other, messageId, ruleId, workflow, key, expiresAt);
  }

  public RoutedSignal until(long time) {
    return new RoutedSignal(signal, messageId, ruleId, workflow, key, time);
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    long texts = (long) messageId.length() + (key == null ? 0 : key.length());
    return OVERHEAD + signal.bytes() + 2 * texts;
  }

  /** Returns an event. If the signal is lost, the event has its payload. */
  public Event.SignalChanged event(
      long now, SignalStatus status, @Nullable UUID instance, @Nullable String reason) {
    return event(now, status, instance, reason, Reach.ONE);
  }

  public Event.SignalChanged event(
      long now,
      SignalStatus status,
      @Nullable UUID instance,
      @Nullable String reason,
      Reach reach) {
    boolean lost =
        status != SignalStatus.DELIVERED
            && status != SignalStatus.KEPT
            && status != SignalStatus.DELIVERING;
    return new Event.SignalChanged(
        now,
        messageId,
        signal.sender(),
        ruleId,
        workflow,
        signal.name(),
        key,
        status,
        instance,
        lost ? signal.payload() : null,
        reason,
        reach.cancels(),
        reach.labels());
  }

  /** Returns the event of a kept signal whose time has passed. */
  public Event.SignalChanged expiry(long now) {
    return signal.start() == null
        ? event(now, SignalStatus.EXPIRED, null, null)
        : event(
            now,
            SignalStatus.UNUSED,
            null,
            "the undone instance was not restarted, and no other could take it");
  }

  public void writeTo(WireWriter out) {
    NestedCodec.write(out, signal);
    out.text(messageId);
    out.text(ruleId);
    out.text(workflow);
    out.textOrNull(key);
    out.signed(expiresAt);
  }

  public static RoutedSignal readFrom(WireReader in) {
    return new RoutedSignal(
        NestedCodec.readSignal(in), in.text(), in.text(), in.text(), in.textOrNull(), in.signed());
  }

  /** Returns the signal for another business key. */
  public RoutedSignal to(String other) {
    return new RoutedSignal(signal, messageId, ruleId, workflow, other, expiresAt);
  }
}
