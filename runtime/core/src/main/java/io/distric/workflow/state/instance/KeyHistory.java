package io.distric.workflow.state.instance;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.effects.EffectRecord;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The data about retries and moves of an instance from which {@code IdempotencyKeys} computes keys.
 * Nested instances share that of the outermost one. Immutable.
 *
 * <p>An instance with an {@link EffectRecord} uses only {@code first}. The other four maps serve
 * the old rules, under which instances of earlier engine levels run.
 *
 * @param moved keys of the tasks that had started when a move first changed task ids, by step
 * @param undone how often a nested instance was undone, by its idempotency key
 * @param first for the steps that a retry from a step has run again: their status and result in the
 *     first run, as JSON
 * @param inputs for each started task whose input a move has changed: its first idempotency key,
 *     mapped to a hash of the input that it had then
 * @param effects the effects that compensation cannot reach, because a retry or a move has replaced
 *     the state of their step. It maps the idempotency key of a task, or the id of a loop or child,
 *     to the id of the step
 */
public record KeyHistory(
    SortedMap<String, String> moved,
    SortedMap<String, Long> undone,
    SortedMap<String, byte[]> first,
    SortedMap<String, String> inputs,
    SortedMap<String, String> effects) {

  public static final KeyHistory NONE =
      new KeyHistory(
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap());

  /** Estimated memory of an entry without its texts. */
  private static final long OVERHEAD = 100;

  public KeyHistory withFirst(SortedMap<String, byte[]> results) {
    return new KeyHistory(moved, undone, results, inputs, effects);
  }

  /** Returns whether a retry or a move may have changed the effects of tasks. */
  public boolean hasChanges() {
    return !undone.isEmpty() || !first.isEmpty() || !inputs.isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // only a shortcut
  private boolean isEmpty() {
    return this == NONE || (moved.isEmpty() && !hasChanges() && effects.isEmpty());
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    if (isEmpty()) {
      return 0;
    }
    long bytes = OVERHEAD * (moved.size() + undone.size() + first.size());
    bytes += 2 * OVERHEAD * (inputs.size() + effects.size());
    for (byte[] step : first.values()) {
      bytes += step.length;
    }
    return bytes;
  }

  public void writeTo(WireWriter out) {
    out.flag(!isEmpty());
    if (!isEmpty()) {
      write(out, moved, WireWriter::text);
      write(out, undone, WireWriter::varint);
      write(out, first, WireWriter::bytes);
      write(out, inputs, WireWriter::text);
      write(out, effects, WireWriter::text);
    }
  }

  public static <T> void write(
      WireWriter out, Map<String, T> map, BiConsumer<WireWriter, T> value) {
    out.varint(map.size());
    map.forEach(
        (key, each) -> {
          out.text(key);
          value.accept(out, each);
        });
  }

  public static KeyHistory readFrom(WireReader in) {
    return in.flag()
        ? new KeyHistory(
            read(in, in::text),
            read(in, in::varint),
            read(in, in::bytes),
            read(in, in::text),
            read(in, in::text))
        : NONE;
  }

  public static <T> SortedMap<String, T> read(WireReader in, Supplier<T> value) {
    SortedMap<String, T> map = new TreeMap<>();
    in.list(2, () -> Map.entry(in.text(), value.get()))
        .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
    return map;
  }
}
