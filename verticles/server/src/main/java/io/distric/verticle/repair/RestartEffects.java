package io.distric.verticle.repair;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.outcome.Repeats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effects that a new start of an ended instance repeats, and the detached instances that it
 * keeps. Immutable.
 */
public final class RestartEffects {

  /** Maximum number of effects that a message names. */
  private static final int NAMED_MAX = 10;

  /** Maximum number of detached instances that a dry run lists. */
  private static final int LISTED_MAX = 1000;

  private final InstanceRecord ended;

  /** Without the detached starts; null if the instance has no record of its effects. */
  private final @Nullable StandingEffects standing;

  private final List<MoveEffect> kept;

  /** The unclear and uncounted effects, forgotten values and withheld signals. */
  private final List<MoveEffect> losses;

  /**
   * Describes a new start.
   *
   * @param ended the instance with all its effects
   * @param visible the same instance as the client may see it
   * @param detached the ids of its detached instances
   * @param reached the ids of the detached steps that the changed input reaches
   * @param losses the values and signals that the new instance does not get
   */
  public RestartEffects(
      InstanceRecord ended,
      InstanceRecord visible,
      List<String> detached,
      Set<String> reached,
      List<MoveEffect> losses) {
    this.ended = ended;
    this.losses =
        Stream.concat(
                MoveEffect.uncounted(StandingEffects.uncounted(visible)).stream(), losses.stream())
            .toList();
    Set<String> ids = Set.copyOf(detached);
    StandingEffects all = StandingEffects.of(visible);
    this.standing =
        all == null
            ? null
            : new StandingEffects(
                all.listed().stream().filter(it -> !ids.contains(it.key())).toList(),
                all.more(),
                all.undoable());
    Map<String, List<String>> places = places(ended);
    Map<String, List<String>> shown = places(visible);
    this.kept =
        detached.stream()
            .map(
                id ->
                    kept(
                        id,
                        isReached(places.getOrDefault(id, List.of()), reached),
                        shown.getOrDefault(id, List.of())))
            .sorted(Comparator.comparing(it -> it.kind() == Kind.KEEP))
            .toList();
  }

  /**
   * Returns the places of the effects by their keys. The key of a start is the id of its instance.
   */
  private static Map<String, List<String>> places(InstanceRecord instance) {
    return listed(StandingEffects.of(instance))
        .collect(
            Collectors.groupingBy(
                StandingEffects.Listed::key,
                Collectors.mapping(StandingEffects.Listed::step, Collectors.toList())));
  }

  private static Stream<StandingEffects.Listed> listed(@Nullable StandingEffects effects) {
    return effects == null ? Stream.empty() : effects.listed().stream();
  }

  /** A start that is not listed can belong to each step. */
  private static boolean isReached(List<String> places, Set<String> reached) {
    return places.isEmpty()
        ? !reached.isEmpty()
        : places.stream().anyMatch(it -> reached.contains(it.substring(it.lastIndexOf('.') + 1)));
  }

  private static MoveEffect kept(String id, boolean isReached, List<String> places) {
    String place = places.isEmpty() ? "" : places.getFirst();
    return new MoveEffect(isReached ? Kind.OUTDATED : Kind.KEEP, place, id);
  }

  /**
   * Returns the answer to a dry run.
   *
   * @param undo whether the undo tasks run first
   * @param resends whether the new instance takes all repeated signals
   */
  public List<MoveEffect> list(boolean undo, boolean resends) {
    List<MoveEffect> effects = new ArrayList<>(kept.stream().limit(LISTED_MAX).toList());
    if (kept.size() > LISTED_MAX) {
      effects.add(more((kept.size() - LISTED_MAX) + " more detached instances are not listed"));
    }
    if (standing == null) {
      startedSteps().forEach(step -> effects.add(Repeats.of(step, false)));
    } else {
      standing.listed().forEach(effect -> effects.add(effect(effect, undo)));
      if (standing.more() > 0) {
        String text = standing.more() + " more effects";
        effects.add(undo ? more(text + " stand") : new MoveEffect(Kind.REPEAT, "", text));
      }
    }
    losses.stream()
        .filter(it -> !(resends && it.kind() == Kind.WITHHELD) && !(undo && isUndone(it)))
        .forEach(effects::add);
    effects.add(new MoveEffect(Kind.START, "", "a new instance"));
    return effects;
  }

  /** Returns whether the undo before the new start removes the effects that a loss is about. */
  private boolean isUndone(MoveEffect loss) {
    List<StandingEffects.Listed> effects =
        listed(standing).filter(it -> stepIds(it.step()).equals(stepIds(loss.step()))).toList();
    return !effects.isEmpty() && effects.stream().noneMatch(it -> it.undo().isEmpty());
  }

  private static String stepIds(String place) {
    return place.replaceAll("\\[[0-9*]+]", "");
  }

  private static MoveEffect effect(StandingEffects.Listed effect, boolean undo) {
    return undo && !effect.undo().isEmpty()
        ? new MoveEffect(Kind.COMPENSATE, effect.step(), effect.undo())
        : Repeats.of(effect.step(), effect.certain());
  }

  private static MoveEffect more(String text) {
    return new MoveEffect(Kind.MORE, "", text);
  }

  /**
   * Returns why the undo before the new start is certain to fail; empty if it can succeed.
   *
   * @param undoing the dry run of the undo, which ends at the first task that needs a worker
   */
  public Optional<String> obstacleToUndo(List<MoveEffect> undoing) {
    List<String> steps =
        Stream.concat(
                listed(standing)
                    .filter(it -> it.isCounted() && !it.undo().isEmpty())
                    .map(it -> it.step() + " (only counted)"),
                undoing.stream()
                    .filter(it -> it.kind() == Kind.FAIL)
                    .map(it -> it.step() + " (" + it.detail() + ")"))
            .toList();
    if (!steps.isEmpty()) {
      return Optional.of("these undos would fail: " + Losses.joined(steps, ", "));
    }
    return undoing.contains(new MoveEffect(Kind.END, "", Status.FAILED.word()))
        ? Optional.of("some of its effects cannot be undone")
        : Optional.empty();
  }

  /** Returns the steps that can have left effects, for an instance without a record of them. */
  private List<String> startedSteps() {
    return ended.tasks().stream()
        .filter(task -> task.startedAt() != 0 && ended.status() != Status.COMPENSATED)
        .map(InstanceRecord.TaskRecord::step)
        .toList();
  }

  /** Names the first effects in a message. */
  public static String named(StandingEffects effects) {
    String names =
        effects.listed().stream()
            .limit(NAMED_MAX)
            .map(RestartEffects::named)
            .collect(Collectors.joining(", "));
    long more = effects.more() + Math.max(0, effects.listed().size() - NAMED_MAX);
    if (names.isEmpty()) {
      return more + " without details";
    }
    return more == 0 ? names : names + " and " + more + " more";
  }

  private static String named(StandingEffects.Listed effect) {
    if (!effect.undoError().isEmpty()) {
      return "%s (its undo '%s' has failed: %s)"
          .formatted(effect.step(), effect.undo(), effect.undoError());
    }
    return effect.certain() ? effect.step() : effect.step() + " (possible)";
  }
}
