package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.workflow.EngineRig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Checks the steps {@code finish}, the detached starts and {@code clock()}. */
final class Boundaries {

  private final Catalog catalog;
  private final Journal journal;

  /** The step that has finished each instance, until the instance ends. */
  private final Map<UUID, String> finishing = new HashMap<>();

  /** The finishing instances in which an undo of their own has begun. */
  private final Set<UUID> undoing = new HashSet<>();

  private final Set<String> startedIds = new HashSet<>();
  private final Set<String> startedPlaces = new HashSet<>();
  private final Map<String, String> clocks = new HashMap<>();

  Boundaries(Catalog catalog, Journal journal) {
    this.catalog = catalog;
    this.journal = journal;
  }

  boolean isDetached(String workflow) {
    return catalog.step(workflow).kind == Step.Kind.DETACHED;
  }

  boolean hasDetached() {
    return catalog.steps().stream().anyMatch(it -> it.kind == Step.Kind.DETACHED);
  }

  void read(Event event) {
    if (event instanceof Event.InstanceChanged changed && isDetached(changed.workflow())) {
      startedIds.add('"' + changed.instance().toString() + '"');
    } else if (event instanceof Event.InstanceChanged changed && changed.status().terminal()) {
      ended(changed);
    } else if (event instanceof Event.TaskChanged task && !isDetached(task.workflow())) {
      read(task, Endings.stepId(task));
    }
  }

  private void read(Event.TaskChanged task, String id) {
    boolean isFinishing = finishing.containsKey(task.instance());
    if (task.status() == Status.COMPLETED && id.startsWith("finish")) {
      if (finishing.put(task.instance(), id) != null) {
        journal.broke(Rule.WENT_ON_AFTER_FINISH, id);
      }
    } else if (task.status() == Status.COMPLETED && id.startsWith("detached")) {
      byte[] result = task.result();
      if (isFinishing || result == null || !startedIds.contains(EngineRig.text(result))) {
        journal.broke(isFinishing ? Rule.WENT_ON_AFTER_FINISH : Rule.DETACHED_LOST, id);
      }
    } else if (task.status() == Status.RUNNING && isFinishing && task.step().startsWith("undo_")) {
      undoing.add(task.instance());
    } else if (task.status() == Status.RUNNING
        && isFinishing
        && id.startsWith("effect")
        && !catalog.step(id).inOnFailure) {
      journal.broke(Rule.WENT_ON_AFTER_FINISH, id);
    }
  }

  private void ended(Event.InstanceChanged end) {
    String step = finishing.remove(end.instance());
    boolean hasUndone = undoing.remove(end.instance());
    byte[] output = end.output();
    Event.Failure error = end.error();
    if (step == null) {
      return;
    }
    boolean right =
        error == null
            ? !hasUndone
                && output != null
                && step.equals(Request.field(EngineRig.text(output), "by"))
            : Set.of("cancelled", "point_of_no_return", Endings.COMPENSATION_FAILED)
                    .contains(error.code())
                || Endings.FAILED_ELEMENTS.matcher(error.message()).find();
    if (!right) {
      journal.broke(Rule.FINISHED_WRONGLY, step);
    }
  }

  /** Checks a detached instance that has ended. It only waits, so it must have completed. */
  void ended(InstanceRecord detached) {
    String place = Request.field(EngineRig.text(detached.input()), "at");
    if (!startedPlaces.add(place)) {
      journal.broke(Rule.STARTED_TWICE, place);
    }
    if (detached.status() != Status.COMPLETED || detached.parent() != null) {
      journal.broke(Rule.DETACHED_LOST, place + " is " + detached.status().word());
    }
  }

  void sent(Request request) {
    String time = Request.field(request.body(), "clock");
    if (!time.isEmpty()
        && !clocks.computeIfAbsent(request.place().text(), _ -> time).equals(time)) {
      journal.broke(Rule.CLOCK_CHANGED, request);
    }
  }
}
