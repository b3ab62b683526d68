package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.time.Instant;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of an access to a window.
 *
 * @param before the totals without the message; null unless the window is {@link
 *     WindowShape#detailed}
 * @param timeMillis the time at which the window saw the message
 */
record KeyResult(KeyTotals totals, @Nullable KeyTotals before, long timeMillis) {

  byte[] toBytes(ByteWriter out) {
    return before == null ? totals.toBytes(out) : totals.toBytes(before, timeMillis, out);
  }

  /** Returns the same as {@link WindowCodec#values}, but computes a value only when it is read. */
  Value.Fields values(WindowCodec codec) {
    return LazyFields.from(new Named(this, codec));
  }

  private Value value(WindowCodec codec, String name) {
    if (before == null || !codec.derived().contains(name)) {
      return value(totals, codec, name);
    }
    return name.equals(WindowCodec.NOW)
        ? new Value.Time(Instant.ofEpochMilli(timeMillis))
        : value(before, codec, name.substring(0, name.length() - WindowCodec.BEFORE.length()));
  }

  private static Value value(KeyTotals source, WindowCodec codec, String name) {
    int position = codec.labels().indexOf(name);
    if (position >= 0) {
      return source.valueAt(position);
    }
    return name.equals(WindowCodec.COUNT) ? Value.Num.of(source.count()) : Value.Missing.MISSING;
  }

  private record Named(KeyResult result, WindowCodec codec) implements LazyFields.Source {

    @Override
    public @Nullable Value field(String name) {
      Value found = result.value(codec, name);
      return found instanceof Value.Missing ? null : found;
    }

    @Override
    public SequencedMap<String, Value> all() {
      return codec.values(result.toBytes(new ByteWriter())).fields();
    }
  }
}
