package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;

/**
 * Where a {@link Signal} comes from, and what happens if no step takes it.
 *
 * @param messageId empty if a client has sent the signal directly
 * @param ruleId empty if a client has sent the signal directly
 * @param place index of the signal in the receipt of its message
 * @param time engine time of its arrival
 * @param drop whether it is dropped in place of becoming a dead letter
 * @param kept whether it waits without the choice of an author, or comes from the dead letters. It
 *     then answers no approval. In an instance, its receipt is {@code kept} until a step takes it
 */
public record SignalOrigin(
    String messageId, String ruleId, int place, long time, boolean drop, boolean kept) {

  private static final long OVERHEAD = 100;

  /** Returns the origin of a signal that a client has sent directly. */
  public static SignalOrigin direct(long time, boolean drop) {
    return new SignalOrigin("", "", 0, time, drop, false);
  }

  SignalOrigin kept(boolean waits) {
    return new SignalOrigin(messageId, ruleId, place, time, drop, waits);
  }

  SignalOrigin at(long arrival) {
    return new SignalOrigin(messageId, ruleId, place, arrival, drop, kept);
  }

  long bytes() {
    return OVERHEAD + messageId.length() + ruleId.length();
  }

  public void writeTo(WireWriter out) {
    out.text(messageId);
    out.text(ruleId);
    out.varint(place);
    out.signed(time);
    out.flag(drop);
    out.flag(kept);
  }

  public static SignalOrigin readFrom(WireReader in) {
    return new SignalOrigin(
        in.text(), in.text(), in.varintIn(0, Integer.MAX_VALUE), in.signed(), in.flag(), in.flag());
  }
}
