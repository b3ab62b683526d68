package io.distric.dsl.window;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Writes the {@link KeyRecord} that results from counting a message, and
 * leaves out the steps that lie outside the window.
 */
final class KeyUpdate {

  private final ByteWriter out;
  private final List<Aggregate> aggregates;
  private final byte[] inputs;
  private final long step;
  private final byte[] old;
  private final long oldNewest;
  private final long oldestKept;

  /** Reads the old record; null for a new key. */
  private final @Nullable ByteReader in;

  private KeyUpdate(
      ByteWriter out, WindowShape shape, byte[] inputs, long step, byte @Nullable [] old) {
    this.out = out;
    this.aggregates = shape.aggregates();
    this.inputs = inputs;
    this.step = step;
    this.old = old == null ? inputs : old;
    this.oldNewest = old == null ? step : KeyRecord.newestStep(old);
    this.oldestKept = Math.max(step, oldNewest) - shape.heldSteps() + 1;
    this.in = old == null ? null : new ByteReader(old, KeyRecord.STEP_COUNT);
  }

  /**
   * Returns the new record.
   *
   * @param step the step of the message; the window that ends at the newest step of the key holds
   *     it
   * @param out working memory
   */
  static byte[] counted(
      byte @Nullable [] old, WindowAccess access, byte[] inputs, long step, ByteWriter out) {
    WindowShape shape = access.window();
    KeyUpdate update = new KeyUpdate(out, shape, inputs, step, old);
    long newest = Math.max(step, update.oldNewest);
    out.reset();
    out.word(access.keyHigh());
    out.word(access.keyLow());
    out.word(shape.lengthMillis() == 0 ? access.periodEnd() : shape.end(newest));
    out.word(newest);
    out.octet(0);
    out.octetAt(KeyRecord.STEP_COUNT, update.writeSteps());
    update.writeSections();
    return out.toBytes();
  }

  /** Returns the number of steps that it has written. */
  private int writeSteps() {
    int written = 0;
    boolean added = false;
    for (int left = in == null ? 0 : in.octet(); in != null && left > 0; left--) {
      int from = in.position();
      long number = KeyRecord.step(oldNewest, in.octet());
      if (!added && number >= step) {
        writeStep(number == step ? in : null);
        added = true;
        written++;
      }
      if (number != step) {
        skipStep(in, aggregates);
        if (number >= oldestKept) {
          out.raw(old, from, in.position());
          written++;
        }
      }
    }
    if (!added) {
      writeStep(null);
      written++;
    }
    return written;
  }

  /** Skips the rest of a step after its number. */
  static void skipStep(ByteReader reader, List<Aggregate> aggregates) {
    reader.number();
    for (int i = 0; i < aggregates.size(); i++) {
      Aggregate aggregate = aggregates.get(i);
      if (aggregate.isNumeric()) {
        reader.skipDecimal();
      }
      if (aggregate.countsInputs()) {
        reader.number();
      }
      if (aggregate == Aggregate.STDDEV) {
        reader.skipDecimal();
      }
    }
  }

  /** Writes the step of the message, including the earlier content of this step. */
  private void writeStep(@Nullable ByteReader before) {
    ByteReader given = new ByteReader(inputs, 0);
    out.octet(step);
    out.number(before == null ? 1 : before.number() + 1);
    for (int i = 0; i < aggregates.size(); i++) {
      Aggregate aggregate = aggregates.get(i);
      if (!aggregate.isNumeric()) {
        given.skip(aggregate == Aggregate.DISTINCT ? given.octet() * 8 : (int) given.number());
        continue;
      }
      int input = given.position();
      Total total = new Total(aggregate);
      if (before != null) {
        total.add(before);
      }
      total.add(given);
      total.writeTo(out);
      if (aggregate.countsInputs()) {
        boolean missing = inputs[input] == ByteWriter.NO_DECIMAL;
        out.number((before == null ? 0 : before.number()) + (missing ? 0 : 1));
      }
      if (aggregate == Aggregate.STDDEV) {
        BigDecimal number = new ByteReader(inputs, input).decimal();
        BigDecimal square = number == null ? null : number.multiply(number);
        out.decimal(Total.combine(aggregate, before == null ? null : before.decimal(), square));
      }
    }
  }

  private void writeSections() {
    ByteReader given = new ByteReader(inputs, 0);
    for (int i = 0; i < aggregates.size(); i++) {
      Aggregate aggregate = aggregates.get(i);
      switch (aggregate) {
        case SUM, AVG, MIN, MAX, STDDEV, EARLIEST, LATEST -> given.skipDecimal();
        case DISTINCT -> {
          boolean present = given.octet() == 1;
          writeDistinct(present, present ? given.word() : 0);
        }
        case PREVIOUS -> {
          if (in != null) {
            in.octet();
            in.skip((int) in.number());
          }
          out.octet(step);
          out.sized(given.sized());
        }
      }
    }
  }

  /**
   * A full section loses the value that expires first. So the section always has the values that
   * stay longest, and their number is exact as soon as it is below the limit again.
   */
  private void writeDistinct(boolean present, long hash) {
    int count = in == null ? 0 : (int) in.number();
    int from = in == null ? 0 : in.position();
    int to = from + count * KeyRecord.DISTINCT_BYTES;
    int kept = 0;
    int same = -1;
    int oldest = -1;
    for (int at = from; at < to; at += KeyRecord.DISTINCT_BYTES) {
      if (stepAt(at) >= oldestKept) {
        kept++;
        same = present && ByteReader.word(old, at) == hash ? at : same;
        oldest = oldest < 0 || stepAt(at) < stepAt(oldest) ? at : oldest;
      }
    }
    int rival = same < 0 && kept == Aggregate.DISTINCT_MAX ? oldest : same;
    boolean adds = present && (rival < 0 || stepAt(rival) < step);
    out.number(adds && rival < 0 ? kept + 1 : kept);
    copyDistinct(from, to, adds ? rival : -1);
    if (adds) {
      out.word(hash);
      out.octet(step);
    }
    if (in != null) {
      in.skip(to - from);
    }
  }

  /** Copies the values that have not expired, except for the one at a position. */
  private void copyDistinct(int from, int to, int replaced) {
    int run = from;
    for (int at = from; at < to; at += KeyRecord.DISTINCT_BYTES) {
      if (at == replaced || stepAt(at) < oldestKept) {
        out.raw(old, run, at);
        run = at + KeyRecord.DISTINCT_BYTES;
      }
    }
    out.raw(old, run, to);
  }

  private long stepAt(int value) {
    return KeyRecord.step(oldNewest, old[value + Long.BYTES]);
  }
}
