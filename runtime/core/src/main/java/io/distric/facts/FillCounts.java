package io.distric.facts;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Counts the messages of a fill by their outcome. Messages that fail the window's {@code on} or
 * {@code where} are in none of the numbers, unless they are invalid.
 *
 * @param counted messages that entered the fill
 * @param tooNew messages from the time since the window began to count
 * @param withoutKey messages that had no key
 * @param invalid messages that violated their schema
 */
public record FillCounts(long counted, long tooNew, long withoutKey, long invalid) {

  static final FillCounts NONE = new FillCounts(0, 0, 0, 0);

  FillCounts plus(WindowCommand.FillPart part, int countedOfPart) {
    return new FillCounts(
        counted + countedOfPart,
        tooNew + part.messages().size() - countedOfPart,
        withoutKey + part.withoutKey(),
        invalid + part.invalid());
  }

  void write(DataOutput out) throws IOException {
    out.writeLong(counted);
    out.writeLong(tooNew);
    out.writeLong(withoutKey);
    out.writeLong(invalid);
  }

  static FillCounts read(DataInput in) throws IOException {
    return new FillCounts(in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
