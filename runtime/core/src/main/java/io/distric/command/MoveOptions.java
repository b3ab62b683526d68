package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The choices of an operator for a move. Others than {@link #NONE} need {@link
 * EngineFeature#SAFE_MOVES}.
 *
 * @param run ids of new steps that run although steps after them have started
 * @param retry whether the instance is a dead letter that continues after the move. If it cannot be
 *     retried, it is not moved either
 * @param carry an expression for each value that the move adds to a loop, by {@code LOOP.NAME}; and
 *     {@code null} for each one that it drops
 * @param acceptsUnrecorded confirms the move and its retry, see {@link
 *     EngineFeature#CONFIRMED_RETRIES}
 * @param upgraded whether the definitions of the move come from an upgraded catalog, see {@link
 *     UpgradeMark}. The node sets it
 */
public record MoveOptions(
    List<String> run,
    boolean retry,
    SortedMap<String, String> carry,
    boolean acceptsUnrecorded,
    boolean upgraded) {

  public static final MoveOptions NONE = new MoveOptions(List.of(), false);

  public MoveOptions {
    run = List.copyOf(run);
    carry = Collections.unmodifiableSortedMap(new TreeMap<>(carry));
  }

  /** Creates the options that an operator has chosen. */
  public MoveOptions(
      List<String> run, boolean retry, SortedMap<String, String> carry, boolean acceptsUnrecorded) {
    this(run, retry, carry, acceptsUnrecorded, false);
  }

  /** Creates the options of a move without a confirmation. */
  public MoveOptions(List<String> run, boolean retry, SortedMap<String, String> carry) {
    this(run, retry, carry, false);
  }

  /** Creates the options of a move that gives no carried values. */
  public MoveOptions(List<String> run, boolean retry) {
    this(run, retry, Collections.emptySortedMap());
  }

  /** Returns a copy with or without the {@link UpgradeMark}. */
  public MoveOptions marked(boolean isMarked) {
    return new MoveOptions(run, retry, carry, acceptsUnrecorded, isMarked);
  }

  static MoveOptions of(TaggedFields fields) {
    List<String> pairs = texts(fields, TaggedFields.Field.CARRIED_VALUES);
    SortedMap<String, String> carry = new TreeMap<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      carry.put(pairs.get(i), pairs.get(i + 1));
    }
    return new MoveOptions(
        texts(fields, TaggedFields.Field.RUN_STEPS),
        fields.text(TaggedFields.Field.THEN_RETRY) != null,
        carry,
        fields.text(TaggedFields.Field.UNRECORDED_ACCEPTED) != null,
        UpgradeMark.isIn(fields));
  }

  private static List<String> texts(TaggedFields fields, TaggedFields.Field field) {
    byte[] bytes = fields.bytes(field);
    if (bytes == null) {
      return List.of();
    }
    WireReader in = new WireReader(bytes);
    return in.list(1, in::text);
  }

  TaggedFields fields() {
    List<String> pairs =
        carry.entrySet().stream().flatMap(it -> Stream.of(it.getKey(), it.getValue())).toList();
    TaggedFields fields =
        UpgradeMark.set(TaggedFields.NONE, upgraded)
            .with(TaggedFields.Field.THEN_RETRY, retry ? "" : null)
            .with(TaggedFields.Field.UNRECORDED_ACCEPTED, acceptsUnrecorded ? "" : null);
    return with(
        with(fields, TaggedFields.Field.RUN_STEPS, run), TaggedFields.Field.CARRIED_VALUES, pairs);
  }

  private static TaggedFields with(
      TaggedFields fields, TaggedFields.Field field, List<String> texts) {
    if (texts.isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter(64);
    out.varint(texts.size());
    texts.forEach(out::text);
    return fields.withBytes(field, out.toByteArray());
  }
}
