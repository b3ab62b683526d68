package io.distric.api;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * The part of a {@link Receipt} about one run with {@code batch}, {@code cooldown} or {@code
 * on_running: "postpone"}, or of a workflow whose key has options.
 */
public record StartReceipt(String workflow, Effect effect, UUID instance) {

  private static final Effect[] EFFECTS = Effect.values();

  /** The effect of a start. Ordinals are part of the stored format: only append. */
  public enum Effect {
    /** The instance is new. Its start can be delayed. */
    STARTED,
    /** The parameters are an item of the instance. */
    BATCHED,
    /** The instance has got the input and the start time of the run. */
    POSTPONED,
    /** Nothing has started, because the instance has started a short time ago. */
    COOLDOWN,
    /** Nothing has started, because the instance is open. */
    SKIPPED,
    /** Nothing has started, because the key has {@code once}, and the instance has used it. */
    REPEATED,
    /** The same, but the instance has another input than the run. */
    REPEATED_WITH_OTHER_INPUT,

    /** The key was used with another input, and the instance is a dead letter with this run. */
    FAILED;

    /** Returns whether {@code once} has skipped the start. */
    public boolean isRepeated() {
      return this == REPEATED || this == REPEATED_WITH_OTHER_INPUT;
    }

    /** Returns the name in receipts. */
    public String word() {
      return (isRepeated() ? SKIPPED : this).name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether {@code once} has stopped a start whose input is new. */
  public boolean inputDiffers() {
    return effect == Effect.REPEATED_WITH_OTHER_INPUT || effect == Effect.FAILED;
  }

  /** Writes a list. An empty one has no bytes, so the list must be the last part of its record. */
  @SuppressWarnings("EnumOrdinal") // It is part of the stored format, see Effect.
  public static void write(WireWriter out, List<StartReceipt> starts) {
    if (!starts.isEmpty()) {
      out.varint(starts.size());
      for (StartReceipt start : starts) {
        out.text(start.workflow);
        out.varint(start.effect.ordinal());
        out.uuid(start.instance);
      }
    }
  }

  public static List<StartReceipt> read(WireReader in) {
    return in.remaining() == 0 ? List.of() : in.list(18, () -> readOne(in));
  }

  private static StartReceipt readOne(WireReader in) {
    return new StartReceipt(in.text(), EFFECTS[in.varintIn(0, EFFECTS.length - 1)], in.uuid());
  }
}
