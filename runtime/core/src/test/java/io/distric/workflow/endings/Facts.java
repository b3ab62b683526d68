package io.distric.workflow.endings;

import io.distric.api.Status;
import io.distric.workflow.endings.Step.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The effects and statuses of a play so far. */
final class Facts {

  /** The elements that an optional loop has stopped. */
  final Set<Place> stopped = new HashSet<>();

  /** Where ends have begun, and how far the stopped elements had come. */
  final List<String> stops = new ArrayList<>();

  final List<Effect> effects = new ArrayList<>();

  /** The passed commits, failed loops with {@code keep_going}, and taken signals. */
  final Map<Place, Truth> marks = new LinkedHashMap<>();

  /** The status in the last event of each step. */
  final Map<Place, Status> statuses = new HashMap<>();

  /** The steps that have completed before an end reached them. */
  final Set<Place> passed = new HashSet<>();

  /** The steps that have caught an end, so that not all steps inside have run. */
  final Set<Place> caught = new HashSet<>();

  /** The steps that an operator has skipped, or given a result. */
  final Set<Place> replaced = new HashSet<>();

  /** The elements of {@code keep_going} that have failed, and not begun again. */
  final Set<Place> failedElements = new HashSet<>();

  /** The steps in {@code on failure} that have failed since the last repair. */
  final Set<Place> failedHandlers = new HashSet<>();

  /** The number of ends so far. */
  int ends;

  int version = 1;
  boolean wasRepaired;

  /** Whether a step in {@code on failure} had failed before a repair, and can still be open. */
  boolean hadFailedHandler;

  /** Whether a move has added undos that can come too late for an end. */
  boolean wasMovedInEnd;

  List<Effect> standingIn(Place scope) {
    return effects.stream().filter(it -> it.stands() && scope.contains(it.place)).toList();
  }

  @Nullable Effect lastAt(Place place) {
    return effects.reversed().stream()
        .filter(it -> it.place.equals(place))
        .findFirst()
        .orElse(null);
  }

  boolean hasUndo(Place task) {
    return task.has(Trait.UNDO) || (task.has(Trait.LATER_UNDO) && version > 1);
  }

  /** Returns whether a move has given a task its undo after an end had begun. */
  boolean hasLateUndo(Place task) {
    return wasMovedInEnd && task.has(Trait.LATER_UNDO);
  }

  boolean wasSentWithUndo(Effect effect) {
    return effect.place.has(Trait.UNDO) || (hasUndo(effect.place) && !effect.predatesMove);
  }

  /** An optional loop keeps its complete elements, and undoes those that it stops. */
  void noteStop(Place element) {
    stopped.add(element);
    failedElements.removeIf(element::contains);
    long ended =
        statuses.entrySet().stream()
            .filter(it -> element.contains(it.getKey()) && it.getValue().terminal())
            .count();
    stops.add(element + " is stopped after " + ended + " steps");
  }

  /** A retry undoes the doubt of an optional task that a move has given an undo. */
  boolean isOptionalDoubtWithNewUndo(Effect effect) {
    Place task = effect.place;
    return wasRepaired
        && task.has(Trait.OPTIONAL)
        && task.has(Trait.LATER_UNDO)
        && effect.predatesMove
        && effect.isInDoubt();
  }

  /** A repair can have sent the request of an earlier step, element or round last. */
  boolean mayBeReordered(Effect earlier, Effect later) {
    return wasRepaired
        && (earlier.place.fork(later.place).step.isLoop()
            || later.lastRequest < earlier.lastRequest);
  }

  boolean mayStay(Place task) {
    return !hasUndo(task)
        && (task.has(Trait.EMPTY_UNDO) || task.has(Trait.OPTIONAL) || task.has(Trait.MAIL));
  }
}
