package io.distric.workflow.state.codec;

import static io.distric.workflow.state.codec.EndCodec.constant;

import io.distric.api.Event;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.CountedEffects.Gap;
import io.distric.workflow.state.effects.CountedElements;
import io.distric.workflow.state.effects.CountedKey;
import io.distric.workflow.state.effects.CountedKeys;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.KeptValues;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.SignalTraces;
import io.distric.workflow.state.effects.Site;
import io.distric.workflow.state.effects.Undo;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads and writes an {@link EffectRecord} as a part of its instance. */
@SuppressWarnings("EnumOrdinal") // constants are only appended, because the format has ordinals
final class EffectCodec {

  /** Flag of a record that is open only for undos. */
  private static final int REOPENED = 1;

  /** Flag of a record whose counted elements follow its counted effects. */
  private static final int ELEMENTS = 2;

  /** Flag of a record whose signals follow its flags. */
  private static final int SIGNALS = 4;

  /** Flag of a record that has marks of uncounted rounds after its signals. */
  private static final int UNCOUNTED = 8;

  /** Flag of a record that has its commits after those marks. */
  private static final int COMMITS = 16;

  /** Flag of a record that has the limit of its compensation after its commits. */
  private static final int LIMIT = 32;

  /** Flag of a record that has marks of stranded effects after its limit. */
  private static final int STRANDED = 64;

  /** Flag for {@link UndoLimit#isForDoubt}. */
  private static final int DOUBT = 128;

  /** Flag of a record that decides once. The data of {@link EndCodec} follows its cause. */
  private static final int DECIDES_ONCE = 256;

  /** Flag for {@link CountedEffects#changed}. */
  private static final int CHANGED = 1;

  /** Flag of counted effects that end with their gap and their keys. */
  private static final int KEYS = 2;

  /** Flag for {@link Request#open}. */
  private static final int OPEN = 1;

  /** Flag of a request that ends with its site. */
  private static final int SITE = 2;

  /** Flag of a request that has {@link Request#activeUntil} after its site. */
  private static final int ACTIVE = 4;

  private EffectCodec() {}

  /**
   * Writes a record.
   *
   * @param words writes a text that many instances have
   * @param tasks writes the tasks of nested instances that have ended
   */
  static void write(
      WireWriter out,
      EffectRecord record,
      Consumer<String> words,
      Consumer<@Nullable TaskState> tasks) {
    write(out, record.place(), words);
    out.varint(record.own().size());
    record.own().forEach(effect -> write(out, effect, words));
    out.varint(record.position());
    out.u8(record.undoing().ordinal());
    out.flag(record.isHandled());
    List<CountedElements.Element> elements = record.elements().list();
    writeFlags(out, record, !elements.isEmpty());
    EndCause cause = record.cause();
    FailureCodec.write(out, cause == null ? null : cause.failure(), words);
    if (cause != null) {
      words.accept(cause.step());
    }
    if (record.decidesOnce()) {
      EndCodec.write(out, record, words);
    }
    out.varint(record.undoneSince().size());
    record
        .undoneSince()
        .forEach(
            (step, since) -> {
              words.accept(step);
              out.varint(since);
            });
    out.varint(record.clocks().size());
    record
        .clocks()
        .forEach(
            (step, time) -> {
              words.accept(step);
              out.i64(time);
            });
    out.varint(record.counted().size());
    record.counted().forEach((path, counted) -> write(out, path, counted));
    if (!elements.isEmpty()) {
      out.varint(elements.size());
      elements.forEach(element -> write(out, element));
    }
    List<EndedRun> runs = record.ended().list();
    out.varint(runs.size());
    for (EndedRun run : runs) {
      write(out, run.record(), words, tasks);
      out.varint(run.order());
      out.varint(run.since());
      NestedCodec.writeRun(out, run.steps(), tasks);
      out.bytesOrNull(run.input());
    }
  }

  private static void writeFlags(WireWriter out, EffectRecord record, boolean hasElements) {
    UndoLimit limit = record.limit();
    boolean hasSignals = !record.signals().isEmpty();
    boolean uncounted = record.isUncounted() || record.moreUncounted() > 0;
    boolean stranded = record.isStranded() || record.moreStranded() > 0;
    out.varint(
        (record.isReopened() ? REOPENED : 0)
            + (limit != null && limit.isForDoubt() ? DOUBT : 0)
            + (record.decidesOnce() ? DECIDES_ONCE : 0)
            + (hasElements ? ELEMENTS : 0)
            + (hasSignals ? SIGNALS : 0)
            + (uncounted ? UNCOUNTED : 0)
            + (record.commits().isEmpty() ? 0 : COMMITS)
            + (limit == null ? 0 : LIMIT)
            + (stranded ? STRANDED : 0));
    if (hasSignals) {
      record.signals().writeTo(out);
    }
    if (uncounted) {
      out.flag(record.isUncounted());
      out.varint(record.moreUncounted());
    }
    if (!record.commits().isEmpty()) {
      out.varint(record.commits().size());
      record.commits().forEach(out::text);
    }
    if (limit != null) {
      out.text(limit.point());
      out.varint(limit.steps().size());
      limit.steps().forEach(out::text);
    }
    if (stranded) {
      out.flag(record.isStranded());
      out.varint(record.moreStranded());
    }
  }

  private static void write(WireWriter out, @Nullable RunPlace place, Consumer<String> words) {
    out.flag(place != null);
    if (place != null) {
      words.accept(place.step());
      out.text(place.label());
      out.varint(place.number());
      out.u8(place.kind().ordinal());
      words.accept(place.workflow());
      out.flag(place.onFailure());
    }
  }

  private static void write(WireWriter out, Effect effect, Consumer<String> words) {
    words.accept(effect.step());
    write(out, effect.request());
    out.varint(effect.since());
    out.varint(effect.order());
    out.varint(effect.flags());
    out.varint(effect.values().parts().size());
    for (KeptValues.Part part : effect.values().parts()) {
      out.varint(part.path().size());
      part.path().forEach(words);
      out.u8(part.form().ordinal());
      out.bytes(part.bytes());
    }
    Undo undo = effect.undo();
    out.flag(undo != null);
    if (undo != null) {
      words.accept(undo.step());
      out.u8(undo.stage().ordinal());
      out.varint(undo.begun());
      Request request = undo.request();
      out.flag(request != null);
      if (request != null) {
        write(out, request);
      }
      out.text(undo.failure());
    }
  }

  private static void write(WireWriter out, Request request) {
    out.text(request.key());
    out.text(request.suffix());
    out.i64(request.body());
    out.u8(request.state().ordinal());
    Site site = request.site();
    boolean active = request.activeUntil() != 0;
    out.u8((request.open() ? OPEN : 0) + (site == null ? 0 : SITE) + (active ? ACTIVE : 0));
    if (site != null) {
      SchedulingCodec.write(out, site.locality());
      out.text(site.commands());
    }
    if (active) {
      out.i64(request.activeUntil());
    }
  }

  private static void write(WireWriter out, String path, CountedEffects counted) {
    out.text(path);
    out.varint(counted.count());
    out.varint(counted.order());
    out.varint(counted.superseded());
    boolean hasKeys = counted.gap() != Gap.EARLIER_LEVEL || counted.keys().size() > 0;
    out.u8((counted.changed() ? CHANGED : 0) + (hasKeys ? KEYS : 0));
    out.flag(counted.onFailure());
    if (hasKeys) {
      out.u8(counted.gap().ordinal());
      out.varint(counted.keys().size());
      counted.keys().list().forEach(key -> write(out, key));
    }
  }

  private static void write(WireWriter out, CountedKey key) {
    out.i64(key.place());
    out.i64(key.body());
    out.varint(key.ending());
    out.varint(key.order());
    out.varint(key.number());
    out.flag(key.superseded());
  }

  private static void write(WireWriter out, CountedElements.Element element) {
    out.i64(element.loop());
    out.text(element.label());
    out.bytes(element.json());
  }

  static EffectRecord read(
      WireReader in, Supplier<String> words, Supplier<@Nullable TaskState> tasks) {
    RunPlace place = in.flag() ? readPlace(in, words) : null;
    List<Effect> own = in.list(10, () -> readEffect(in, words));
    int position = number(in);
    Undoing undoing = constant(in, Undoing.values());
    boolean handled = in.flag();
    int flags = in.varintIn(0, 2 * DECIDES_ONCE - 1);
    EffectRecord empty = (flags & DECIDES_ONCE) == 0 ? EffectRecord.EMPTY : EffectRecord.NEW;
    EffectRecord record =
        readFlagged(
            in, empty.at(place).withOwn(own, position).with(undoing).handled(handled), flags);
    Event.Failure cause = FailureCodec.read(in, words);
    record = cause == null ? record : record.withCause(new EndCause(cause, words.get(), null));
    record = record.decidesOnce() ? EndCodec.read(in, record, words) : record;
    for (int left = in.count(2); left > 0; left--) {
      record = record.withUndone(words.get(), number(in));
    }
    for (int left = in.count(9); left > 0; left--) {
      record = record.withClock(words.get(), in.i64());
    }
    SortedMap<String, CountedEffects> counted = new TreeMap<>();
    for (int left = in.count(6); left > 0; left--) {
      counted.put(in.text(), readCounted(in));
    }
    record = record.withCounted(counted);
    if ((flags & ELEMENTS) != 0) {
      record =
          record.with(
              CountedElements.NONE.with(
                  in.list(10, () -> new CountedElements.Element(in.i64(), in.text(), in.bytes()))));
    }
    for (int left = in.count(10); left > 0; left--) {
      EffectRecord inner = read(in, words, tasks);
      if (inner.place() == null) {
        throw in.damaged("the effects of a nested instance have no place");
      }
      record =
          record.with(
              new EndedRun(
                  inner, number(in), number(in), NestedCodec.readRun(in, tasks), in.bytesOrNull()));
    }
    return record;
  }

  private static EffectRecord readFlagged(WireReader in, EffectRecord begun, int flags) {
    EffectRecord record = begun.reopened((flags & REOPENED) != 0);
    if ((flags & SIGNALS) != 0) {
      record = record.with(SignalTraces.readFrom(in));
    }
    if ((flags & UNCOUNTED) != 0) {
      record = record.uncounted(in.flag()).plusUncounted(in.varint());
    }
    for (int left = (flags & COMMITS) == 0 ? 0 : in.count(1); left > 0; left--) {
      record = record.withCommit(in.text());
    }
    if ((flags & LIMIT) != 0) {
      record =
          record.with(
              new UndoLimit(in.text(), in.list(1, in::text), List.of(), (flags & DOUBT) != 0));
    }
    if ((flags & STRANDED) != 0) {
      record = record.stranded(in.flag()).plusStranded(in.varint());
    }
    return record;
  }

  private static CountedEffects readCounted(WireReader in) {
    long count = in.varint();
    int order = number(in);
    int superseded = number(in);
    int flags = in.varintIn(0, CHANGED + KEYS);
    boolean onFailure = in.flag();
    boolean hasKeys = (flags & KEYS) != 0;
    Gap gap = hasKeys ? constant(in, Gap.values()) : Gap.EARLIER_LEVEL;
    List<CountedKey> keys = hasKeys ? in.list(20, () -> readKey(in)) : List.of();
    return new CountedEffects(
        count,
        order,
        superseded,
        (flags & CHANGED) != 0,
        onFailure,
        CountedKeys.NONE.with(keys),
        gap);
  }

  private static CountedKey readKey(WireReader in) {
    return new CountedKey(in.i64(), in.i64(), number(in), number(in), number(in), in.flag());
  }

  private static RunPlace readPlace(WireReader in, Supplier<String> words) {
    return new RunPlace(
        words.get(),
        in.text(),
        number(in),
        constant(in, RunPlace.Kind.values()),
        words.get(),
        in.flag());
  }

  private static Effect readEffect(WireReader in, Supplier<String> words) {
    return new Effect(
        words.get(),
        readRequest(in),
        number(in),
        number(in),
        in.varintIn(0, Effect.FLAGS_MAX),
        readValues(in, words),
        in.flag() ? readUndo(in, words) : null);
  }

  private static KeptValues readValues(WireReader in, Supplier<String> words) {
    List<KeptValues.Part> parts =
        in.list(
            3,
            () ->
                new KeptValues.Part(
                    in.list(1, words), constant(in, KeptValues.Form.values()), in.bytes()));
    return parts.isEmpty() ? KeptValues.NONE : new KeptValues(parts);
  }

  private static Undo readUndo(WireReader in, Supplier<String> words) {
    return new Undo(
        words.get(),
        constant(in, Undo.Stage.values()),
        number(in),
        in.flag() ? readRequest(in) : null,
        in.text());
  }

  private static Request readRequest(WireReader in) {
    String key = in.text();
    String suffix = in.text();
    long body = in.i64();
    Request.State state = constant(in, Request.State.values());
    int flags = in.varintIn(0, OPEN + SITE + ACTIVE);
    Site site = (flags & SITE) == 0 ? null : new Site(SchedulingCodec.readLocality(in), in.text());
    long activeUntil = (flags & ACTIVE) == 0 ? 0 : in.i64();
    return new Request(key, suffix, body, state, (flags & OPEN) != 0, site, activeUntil);
  }

  private static int number(WireReader in) {
    return in.varintIn(0, Integer.MAX_VALUE);
  }
}
