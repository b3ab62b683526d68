package io.distric.api;

import io.distric.cause.Cause;
import io.distric.cause.ReleasedTexts;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Receipt} about one signal or cancellation of a rule.
 *
 * @param instance the instance that has got, keeps or has refused the signal, or null
 * @param reason why the signal was refused, needs a move or has an invalid label; null otherwise,
 *     and below engine level 7
 * @param counts the results of an action for all selected instances; null for a signal with a key
 * @param cause why a restart has refused the signal; {@code OTHER} below engine level 10
 */
public record SignalReceipt(
    String workflow,
    String name,
    SignalStatus status,
    @Nullable UUID instance,
    @Nullable String reason,
    @Nullable Counts counts,
    Cause cause) {

  private static final SignalStatus[] STATUSES = SignalStatus.values();

  /** With the position of the cause added, replaces {@code REFUSED} if a reason follows. */
  private static final int WITH_REASON = 64;

  /** Replaces {@code KEPT} if a reason follows. */
  private static final int KEPT_WITH_REASON = 32;

  /** The positions are stored. */
  private static final List<Cause> CAUSES =
      List.of(Cause.OTHER, Cause.REPEATED_ANSWER, Cause.WITHHELD_SIGNAL);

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

  /** Creates a receipt without a special cause. */
  public SignalReceipt(
      String workflow,
      String name,
      SignalStatus status,
      @Nullable UUID instance,
      @Nullable String reason,
      @Nullable Counts counts) {
    this(workflow, name, status, instance, reason, counts, Cause.OTHER);
  }

  /** Adds the cause for which a restart has refused the signal. */
  public SignalReceipt because(Cause why) {
    if (reason == null || counts != null || !CAUSES.contains(why)) {
      throw new IllegalArgumentException("this receipt cannot store the cause " + why);
    }
    return new SignalReceipt(workflow, name, status, instance, reason, null, why);
  }

  /** Returns whether the action is a cancellation. */
  public boolean cancels() {
    return counts != null && counts.cancels;
  }

  /** Returns whether a restart has refused the signal, because it would answer an approval. */
  public boolean isRepeatedAnswer() {
    return cause == Cause.REPEATED_ANSWER
        || (reason != null && ReleasedTexts.isRepeatedAnswer(reason));
  }

  /** Returns whether a restart has not got the signal, because it would repeat an effect. */
  public boolean isWithheld() {
    return cause == Cause.WITHHELD_SIGNAL;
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
      int explained =
          signal.status == SignalStatus.KEPT
              ? KEPT_WITH_REASON
              : WITH_REASON + CAUSES.indexOf(signal.cause);
      int plain = signal.reason == null ? signal.status.ordinal() : explained;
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
    if (stored == KEPT_WITH_REASON) {
      return new SignalReceipt(workflow, name, SignalStatus.KEPT, instance, in.text(), null);
    }
    return stored >= WITH_REASON
        ? new SignalReceipt(
            workflow,
            name,
            SignalStatus.REFUSED,
            instance,
            in.text(),
            null,
            CAUSES.get(stored - WITH_REASON))
        : new SignalReceipt(workflow, name, STATUSES[stored], instance, null, null);
  }
}
