package io.distric.api;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Receipt} about one signal or cancellation of a rule.
 *
 * @param instance the instance that has got or refused the signal, or null
 * @param reason why the signal was refused or has an invalid label; null otherwise, and below
 *     engine level 7
 * @param counts the results of an action for all selected instances; null for a signal with a key
 */
public record SignalReceipt(
    String workflow,
    String name,
    SignalStatus status,
    @Nullable UUID instance,
    @Nullable String reason,
    @Nullable Counts counts) {

  /** The beginning of the reason for which a restart refuses a repeated answer. It is stored. */
  public static final String REPEATED_ANSWER = "a repetition does not answer an approval: ";

  /** The beginning of the reason for which a restart does not get a signal whose effects stand. */
  public static final String WITHHELD = "check_effects: ";

  private static final SignalStatus[] STATUSES = SignalStatus.values();

  /** Is stored instead of the status {@code REFUSED} if a reason follows. */
  private static final int WITH_REASON = 64;

  /** Added to the stored status if counts follow. */
  private static final int COUNTED = 128;

  /**
   * The results so far.
   *
   * @param cancels whether the action is a cancellation, which has no name
   * @param reached number of instances that have got the signal or were cancelled
   * @param refused number of instances that have refused
   */
  public record Counts(boolean cancels, int reached, int refused) {}

  /** Returns whether the action is a cancellation. */
  public boolean cancels() {
    return counts != null && counts.cancels;
  }

  /** Returns whether a restart has refused the signal, because it would answer an approval. */
  public boolean isRepeatedAnswer() {
    return reason != null && reason.startsWith(REPEATED_ANSWER);
  }

  /** Returns whether a restart has not got the signal, because it would repeat an effect. */
  public boolean isWithheld() {
    return reason != null && reason.startsWith(WITHHELD);
  }

  /** Writes the signals of a receipt. Writes nothing if there are none. */
  @SuppressWarnings("EnumOrdinal") // It is part of the stored format, see SignalStatus.
  public static void write(WireWriter out, List<SignalReceipt> signals) {
    if (signals.isEmpty()) {
      return;
    }
    out.varint(signals.size());
    for (SignalReceipt signal : signals) {
      out.text(signal.workflow);
      out.text(signal.name);
      int plain = signal.reason == null ? signal.status.ordinal() : WITH_REASON;
      out.varint(signal.counts == null ? plain : COUNTED + signal.status.ordinal());
      out.flag(signal.instance != null);
      if (signal.instance != null) {
        out.uuid(signal.instance);
      }
      if (signal.counts != null) {
        out.flag(signal.counts.cancels);
        out.varint(signal.counts.reached);
        out.varint(signal.counts.refused);
        out.textOrNull(signal.reason);
      } else if (signal.reason != null) {
        out.text(signal.reason);
      }
    }
  }

  /** Reads the signals that {@link #write} has written as the last part of a record. */
  public static List<SignalReceipt> read(WireReader in) {
    return in.remaining() == 0 ? List.of() : in.list(4, () -> readOne(in));
  }

  private static SignalReceipt readOne(WireReader in) {
    String workflow = in.text();
    String name = in.text();
    int stored = in.varintIn(0, COUNTED + STATUSES.length - 1);
    UUID instance = in.flag() ? in.uuid() : null;
    if (stored >= COUNTED) {
      Counts counts =
          new Counts(
              in.flag(), in.varintIn(0, Integer.MAX_VALUE), in.varintIn(0, Integer.MAX_VALUE));
      return new SignalReceipt(
          workflow, name, STATUSES[stored - COUNTED], instance, in.textOrNull(), counts);
    }
    return stored == WITH_REASON
        ? new SignalReceipt(workflow, name, SignalStatus.REFUSED, instance, in.text(), null)
        : new SignalReceipt(workflow, name, STATUSES[stored], instance, null, null);
  }
}
