package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.CountedEffects.Gap;
import io.distric.workflow.state.effects.CountedElements;
import io.distric.workflow.state.effects.CountedKey;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds what the records of an instance and of those around it have counted of its steps, see
 * {@link CountedRuns}.
 */
public final class EarlierRuns {

  /** Ends the name under which the times of a run are kept like the elements of a list. */
  private static final String CLOCKS = " clock()";

  /**
   * A record that may have counted the effects of a step.
   *
   * @param path the path of that step in the record
   */
  private record Source(EffectRecord record, String path) {}

  private EarlierRuns() {}

  /** Returns the beginning of the keys inside an instance. */
  static String key(InstanceHeader header) {
    return header.idempotencyKey == null ? header.id().toString() : header.idempotencyKey;
  }

  /** Hashes the beginning of a key. The result is stored. */
  static long hash(String place) {
    return Mix.mix(0, place);
  }

  private static long place(InstanceDraft instance, PlanNode node) {
    return hash(key(instance.header()) + ":" + node.id());
  }

  /** Returns the counted keys of a task. Several records can have the same key. */
  static List<CountedKey> keys(InstanceDraft instance, PlanNode task) {
    List<CountedKey> keys = new ArrayList<>(0);
    for (Source source : sources(instance, task)) {
      CountedEffects counted = source.record.counted().get(source.path);
      if (counted != null && counted.keys().size() > 0) {
        keys.addAll(counted.keys().at(place(instance, task)));
      }
    }
    return keys;
  }

  /** Returns the counted elements of a {@code foreach} by their labels. */
  static Map<String, byte[]> elements(InstanceDraft instance, PlanNode loop) {
    Map<String, byte[]> elements = new TreeMap<>();
    for (Source source : sources(instance, loop)) {
      // An inner record has the later run.
      source
          .record
          .elements()
          .of(place(instance, loop))
          .forEach(it -> elements.putIfAbsent(it.label(), it.json()));
    }
    return elements;
  }

  /** Returns the form in which a record keeps the value of {@code clock()} in a counted run. */
  static CountedElements.Element clock(String runKey, String step, long time) {
    return new CountedElements.Element(
        hash(runKey + CLOCKS), step, Long.toString(time).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Gives a nested instance the times of its counted run: other times would make other requests.
   */
  public static EffectRecord withClocks(
      InstanceDraft outer, InstanceHeader nested, EffectRecord record) {
    EffectRecord timed = record;
    long run = hash(key(nested) + CLOCKS);
    for (Source source :
        sources(outer, outer.node(Objects.requireNonNull(nested.nesting).ordinal()))) {
      for (CountedElements.Element clock : source.record.elements().of(run)) {
        timed =
            timed.withClock(
                clock.label(), Long.parseLong(new String(clock.json(), StandardCharsets.UTF_8)));
      }
    }
    return timed;
  }

  /** Returns whether effects inside a step were counted without their keys. */
  static boolean lackKeys(InstanceDraft instance, PlanNode node) {
    return sources(instance, node).stream()
        .anyMatch(
            source ->
                source.record.counted().entrySet().stream()
                    .anyMatch(
                        it ->
                            it.getValue().lacksKeys()
                                && it.getKey().startsWith(source.path + CountedEffects.INSIDE)));
  }

  /** Returns the record of an instance, and then those around it that can have its keys. */
  private static List<Source> sources(InstanceDraft instance, PlanNode node) {
    List<Source> sources = new ArrayList<>(2);
    EffectRecord record = instance.effects();
    Nesting nesting = instance.has(EngineFeature.COUNTED_KEYS) ? instance.header().nesting : null;
    String path = node.id();
    while (record != null) {
      sources.add(new Source(record, path));
      RunPlace place = record.place();
      InstanceState outer =
          nesting == null ? null : instance.decision().instances.get(nesting.outer());
      if (outer == null || place == null) {
        break;
      }
      record = outer.effects;
      nesting = outer.header.nesting;
      path = place.step() + CountedEffects.INSIDE + path;
    }
    return sources;
  }

  /** Returns what a dry run says about the counted effects of a step that begins again. */
  public static Set<MoveEffect> doubts(EffectRecord record, String prefix, String step) {
    Set<MoveEffect> doubts = new LinkedHashSet<>();
    addDoubts(doubts, record, prefix, step::equals);
    return doubts;
  }

  private static void addDoubts(
      Set<MoveEffect> doubts, EffectRecord record, String prefix, Predicate<String> steps) {
    record
        .counted()
        .forEach(
            (path, counted) -> {
              Effect many = record.last(path);
              boolean stands = many != null && many.stands();
              if (!steps.test(CountedEffects.steps(path).getFirst())) {
                return;
              }
              if (stands && many != null && many.undo() != null) {
                doubts.add(
                    new MoveEffect(
                        MoveEffect.Kind.FORGET,
                        prefix + path,
                        "the details of its counted effects, so it undoes only those that it sends"
                            + " again"));
              }
              if (counted.lacksKeys() && (stands || counted.count() > 0)) {
                doubts.add(
                    new MoveEffect(MoveEffect.Kind.FORGET, prefix + path, lostKeys(counted.gap())));
              }
            });
    for (EndedRun run : record.ended().list()) {
      if (steps.test(run.place().step())) {
        addDoubts(
            doubts, run.record(), prefix + run.place().step() + CountedEffects.INSIDE, _ -> true);
      }
    }
  }

  private static String lostKeys(Gap gap) {
    return gap == Gap.LIMIT
        ? "the keys of its effects beyond the limit of the record, so these can take effect twice"
        : "the parameters of its effects from before the upgrade, so changed ones can get an old"
            + " key";
  }
}
