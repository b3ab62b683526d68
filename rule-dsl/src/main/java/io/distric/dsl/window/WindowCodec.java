package io.distric.dsl.window;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a message to an access to a window, and the result back to named values.
 *
 * @param labels the names of the shape's aggregates, in their order
 * @param derived the values that rules read besides these: {@link #NOW}, and names that end in
 *     {@link #BEFORE}
 */
public record WindowCodec(
    WindowShape shape, WindowPeriod period, List<String> labels, List<String> derived) {

  /** The name under which rules read the number of messages. */
  public static final String COUNT = "count";

  /** The name under which rules read the time at which the window saw the message. */
  public static final String NOW = "now";

  /** After the name of a value, this names the value without the current message. */
  public static final String BEFORE = "_before";

  private static final byte[] NO_INPUTS = {};

  /** The values of a window that only counts, for the counts that take one byte. */
  private static final List<Value.Fields> COUNTS =
      IntStream.rangeClosed(0, Byte.MAX_VALUE).mapToObj(WindowCodec::onlyCount).toList();

  public WindowCodec {
    labels = List.copyOf(labels);
    derived = List.copyOf(derived);
  }

  /** Creates a codec without derived values. */
  public WindowCodec(WindowShape shape, WindowPeriod period, List<String> labels) {
    this(shape, period, labels, List.of());
  }

  /** Returns the codec that the same window has below engine level 13. */
  public WindowCodec beforeUpgrade() {
    return new WindowCodec(shape.beforeUpgrade(), period, labels, derived);
  }

  /**
   * Returns the time at which a message counts.
   *
   * @param given the result of the window's {@code time}
   * @return {@link WindowAccess#NO_TIME} if it is no time, after the receipt, or too long before it
   */
  public long ownTime(Value given, long receivedAt) {
    return Functions.timestamp(given) instanceof Value.Time(var time)
            && time.isBefore(Instant.ofEpochMilli(receivedAt + 1))
            && !time.isBefore(Instant.ofEpochMilli(receivedAt - shape.lateMillis()))
        ? time.toEpochMilli()
        : WindowAccess.NO_TIME;
  }

  /**
   * Creates an access.
   *
   * @param key the value of each field of the key
   * @param inputs the message's value for each aggregate, or null if the message is not counted
   * @return null if the message has no key: a field is missing, null, a list or an object
   */
  public @Nullable WindowAccess access(
      List<Value> key, @Nullable List<Value> inputs, long timeMillis, WindowHasher hasher) {
    long end = period instanceof WindowPeriod.Calendar calendar ? calendar.end(timeMillis) : 0;
    byte[] hash = hasher.hash(shape.id(), end, key);
    if (hash == null) {
      return null;
    }
    long high = ByteReader.word(hash, 0);
    long low = ByteReader.word(hash, Long.BYTES);
    return new WindowAccess(
        shape, high, low, end, inputs == null ? null : encode(inputs, high, hasher));
  }

  /** Decodes a result of {@link WindowState#apply}. Missing values are left out. */
  public Value.Fields values(byte[] result) {
    if (result.length == 1 && labels.isEmpty()) {
      return COUNTS.get(result[0]);
    }
    ByteReader in = new ByteReader(result, 0);
    SequencedMap<String, Value> values = read(in);
    // A repeated message gets its first result, which can be from rules without derived values.
    if (!derived.isEmpty() && in.position() < result.length) {
      Value now = new Value.Time(Instant.ofEpochMilli(in.signed()));
      Value[] before = new Value[1 + labels.size()];
      before[0] = Value.Num.of(in.number());
      for (int i = 1; i < before.length; i++) {
        before[i] = ValueBytes.read(in);
      }
      for (int i = 0; i < derived.size(); i++) {
        String name = derived.get(i);
        Value value = name.equals(NOW) ? now : valueBefore(name, before);
        if (!(value instanceof Value.Missing)) {
          values.put(name, value);
        }
      }
    }
    return new Value.Fields(values);
  }

  /** Finds a name that ends in {@link #BEFORE} among the count and the aggregates. */
  private Value valueBefore(String name, Value[] before) {
    for (int i = before.length - 1; i >= 0; i--) {
      String label = i == 0 ? COUNT : labels.get(i - 1);
      if (name.length() == label.length() + BEFORE.length() && name.startsWith(label)) {
        return before[i];
      }
    }
    return Value.Missing.MISSING;
  }

  private static Value.Fields onlyCount(int count) {
    SequencedMap<String, Value> values = FewFields.withRoomFor(1);
    values.put(COUNT, Value.Num.of(count));
    return new Value.Fields(values);
  }

  private SequencedMap<String, Value> read(ByteReader in) {
    SequencedMap<String, Value> values = FewFields.withRoomFor(1 + labels.size() + derived.size());
    values.put(COUNT, Value.Num.of(in.number()));
    for (int i = 0; i < labels.size(); i++) {
      Value value = ValueBytes.read(in);
      if (!(value instanceof Value.Missing)) {
        values.put(labels.get(i), value);
      }
    }
    return values;
  }

  private byte[] encode(List<Value> inputs, long key, WindowHasher hasher) {
    if (inputs.isEmpty()) {
      return NO_INPUTS;
    }
    ByteWriter out = hasher.inputs();
    for (int i = 0; i < inputs.size(); i++) {
      Value input = inputs.get(i);
      switch (shape.aggregates().get(i)) {
        case SUM, AVG, MIN, MAX, STDDEV ->
            out.decimal(input instanceof Value.Num(var n) ? n : null);
        case EARLIEST, LATEST -> out.decimal(StoredTimes.seconds(input));
        case DISTINCT -> {
          // The key is part of the hash, so that stored data does not show which keys share a
          // value.
          List<Value> parts = input instanceof Value.Items(var items) ? items : List.of(input);
          byte[] hash = parts.isEmpty() ? null : hasher.hash(key, 0, parts);
          out.octet(hash == null ? 0 : 1);
          if (hash != null) {
            out.raw(hash, 0, Long.BYTES);
          }
        }
        case PREVIOUS -> {
          byte[] value = ValueBytes.write(input);
          boolean kept =
              !(input instanceof Value.Null) && value.length <= Aggregate.PREVIOUS_BYTES_MAX;
          out.sized(kept ? value : ValueBytes.write(Value.Missing.MISSING));
        }
      }
    }
    return out.toBytes();
  }
}
