package io.distric.api;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Receipt} about one signal of a rule.
 *
 * @param instance the instance that has got or refused the signal, or null
 */
public record SignalReceipt(
    String workflow, String name, SignalStatus status, @Nullable UUID instance) {

  private static final SignalStatus[] STATUSES = SignalStatus.values();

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
      out.varint(signal.status.ordinal());
      out.flag(signal.instance != null);
      if (signal.instance != null) {
        out.uuid(signal.instance);
      }
    }
  }

  /** Reads the signals that {@link #write} has written as the last part of a record. */
  public static List<SignalReceipt> read(WireReader in) {
    return in.remaining() == 0 ? List.of() : in.list(4, () -> readOne(in));
  }

  private static SignalReceipt readOne(WireReader in) {
    return new SignalReceipt(
        in.text(),
        in.text(),
        STATUSES[in.varintIn(0, STATUSES.length - 1)],
        in.flag() ? in.uuid() : null);
  }
}
