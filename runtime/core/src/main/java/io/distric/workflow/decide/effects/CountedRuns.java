package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Growth;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.CountedEffects.Gap;
import io.distric.workflow.state.effects.CountedElements;
import io.distric.workflow.state.effects.CountedKey;
import io.distric.workflow.state.effects.CountedKeys;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.effects.RunPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reduces the record of a nested instance to counts. From {@link EngineFeature#COUNTED_KEYS} on,
 * the outer record also gets the default keys and the elements, so that a second run chooses its
 * keys as it would with all details. {@link EarlierRuns} finds them. Used once.
 *
 * <p>Beyond a limit, the record drops further keys. If their step begins again, each key that the
 * record lacks gets the hash of its parameters.
 */
public final class CountedRuns {

  private final SortedMap<String, CountedEffects> all;
  private final List<CountedElements.Element> elements = new ArrayList<>();

  /** The undo tasks of the effects that stand, by the paths of their tasks. */
  private final Map<String, String> undos = new TreeMap<>();

  private final int order;
  private final EndedRun counted;

  /** Why the keys of the run are not kept. */
  private final Gap gap;

  private int keys;

  private CountedRuns(EffectRecord outer, EndedRun counted, Gap gap) {
    this.all = new TreeMap<>(outer.counted());
    this.order = outer.position() + 1;
    this.counted = counted;
    this.gap = gap;
  }

  /** Returns the record of an instance with the counts of a run. */
  static EffectRecord add(InstanceDraft outer, EffectRecord record, EndedRun run) {
    String key = EarlierRuns.key(outer.header());
    if (!outer.has(EngineFeature.COUNTED_KEYS)) {
      return new CountedRuns(record, run, Gap.EARLIER_LEVEL).addTo(record, key);
    }
    EffectRecord sum = new CountedRuns(record, run, Gap.NONE).addTo(record, key);
    return sum.keyBytes() <= Math.max(record.keyBytes(), keyBytesMax(outer))
        ? sum
        : new CountedRuns(record, run, Gap.LIMIT).addTo(record, key);
  }

  private static long keyBytesMax(InstanceDraft instance) {
    Growth growth = instance.decision().growth;
    return Math.min(growth.recordLimits().keyBytesMax(), growth.recordBytesMax(instance));
  }

  private EffectRecord addTo(EffectRecord outer, String key) {
    count(counted, "", key, false);
    EffectRecord record = outer.withCounted(all);
    if (gap == Gap.NONE && !elements.isEmpty()) {
      record = record.with(outer.elements().with(elements));
    }
    for (Map.Entry<String, String> undo : undos.entrySet()) {
      Effect last = record.last(undo.getKey());
      if (last == null || (last.isUndone() && gap != Gap.EARLIER_LEVEL)) {
        record = record.with(Effect.ofMany(undo.getKey(), undo.getValue(), record.position() + 1));
      }
    }
    return record;
  }

  /**
   * Adds the effects of a run, at any depth.
   *
   * @param outside the beginning of their paths
   * @param outerKey the beginning of their keys
   */
  private void count(EndedRun run, String outside, String outerKey, boolean failure) {
    RunPlace place = run.place();
    String prefix = outside + place.step() + CountedEffects.INSIDE;
    String loop = outerKey + ":" + place.step();
    String key = loop + ":" + place.label();
    boolean onFailure = failure || place.onFailure();
    EffectRecord record = run.record();
    int keysBefore = keys;
    record.own().forEach(effect -> count(effect, prefix, key, onFailure));
    record
        .counted()
        .forEach(
            (path, some) -> {
              List<CountedKey> inner =
                  some.keys().list().stream().map(it -> onFailure ? it.supersede() : it).toList();
              merge(
                  prefix + path,
                  some.with(some.count(), order, onFailure || some.onFailure()),
                  inner);
            });
    record.ended().list().forEach(inner -> count(inner, prefix, key, onFailure));
    elements.addAll(record.elements().list());
    byte[] input = run.input();
    if (keys > keysBefore && input != null && place.kind() == RunPlace.Kind.ELEMENT) {
      elements.add(new CountedElements.Element(EarlierRuns.hash(loop), place.label(), input));
    }
    if (keys > keysBefore && !onFailure) {
      record.clocks().forEach((step, time) -> elements.add(EarlierRuns.clock(key, step, time)));
    }
  }

  private void count(Effect effect, String prefix, String runKey, boolean failure) {
    boolean hasUndo = effect.awaitsUndo() && !failure;
    if (hasUndo) {
      undos.put(prefix + effect.step(), effect.requireUndo().step());
    }
    boolean onFailure = failure || effect.is(Effect.ON_FAILURE);
    CountedEffects one =
        CountedEffects.NONE
            .with(effect.stands() && !hasUndo ? 1 : 0, order, onFailure)
            .with(CountedKeys.NONE, gap == Gap.EARLIER_LEVEL ? gap : Gap.NONE);
    Request request = effect.request();
    String place = runKey + ":" + effect.step();
    boolean needsNoKey = effect.is(Effect.HARMLESS) && effect.undo() == null;
    KeySuffix suffix = needsNoKey ? null : KeySuffix.parse(request.suffix());
    if (suffix == null || !request.key().equals(place + suffix.text(request.body()))) {
      merge(prefix + effect.step(), one, List.of());
      return;
    }
    // The steps of on_failure run again only for a new failure.
    boolean superseded = onFailure || effect.is(Effect.SUPERSEDED);
    merge(
        prefix + effect.step(),
        one,
        List.of(
            new CountedKey(
                EarlierRuns.hash(place), request.body(), suffix.number(), 0, 0, superseded)));
  }

  private void merge(String path, CountedEffects some, List<CountedKey> sent) {
    keys += sent.size();
    CountedEffects added = some.with(CountedKeys.NONE, some.gap());
    if (gap == Gap.NONE && !sent.isEmpty()) {
      int number = counted.place().number();
      added =
          some.with(
              CountedKeys.NONE.with(sent.stream().map(it -> it.at(order, number)).toList()),
              some.gap());
    } else if (gap == Gap.LIMIT && !sent.isEmpty()) {
      added = withoutKeys(some, counted.record());
    }
    all.merge(path, added, CountedEffects::plus);
  }

  /**
   * Returns the record of a run with details, without its counted keys if the outer record has no
   * room for them.
   *
   * @param old the earlier run at its place, or null
   */
  static EffectRecord withinLimit(InstanceDraft outer, @Nullable EndedRun old, EffectRecord run) {
    long more = run.keyBytes() - (old == null ? 0 : old.record().keyBytes());
    if (more <= 0 || outer.record().keyBytes() + more <= keyBytesMax(outer)) {
      return run;
    }
    return run.mapAll(
        each ->
            each.with(CountedElements.NONE)
                .mapCounted((_, some) -> some.keys().size() == 0 ? some : withoutKeys(some, run)));
  }

  /** A run that has not completed can run again although its step does not begin again. */
  private static CountedEffects withoutKeys(CountedEffects effects, EffectRecord run) {
    CountedEffects dropped = effects.with(CountedKeys.NONE, Gap.LIMIT);
    return run.cause() == null ? dropped : forNewRun(dropped);
  }

  /** Prepares the counted effects of a step that starts from its beginning. */
  public static void beginAgain(InstanceDraft instance, PlanNode node) {
    EffectRecord record = instance.effects();
    if (record != null && !record.counted().isEmpty()) {
      String prefix = node.id() + CountedEffects.INSIDE;
      instance.keep(
          record.mapCounted(
              (path, some) ->
                  some.gap() == Gap.LIMIT && path.startsWith(prefix) ? forNewRun(some) : some));
    }
  }

  private static CountedEffects forNewRun(CountedEffects effects) {
    return (effects.onFailure() ? effects.supersededAgain() : effects).afterChange();
  }
}
