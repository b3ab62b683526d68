package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.workflow.EngineRig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares what the engine reports about instances and waits with the {@link Ledger}. */
final class Endings {

  static final String COMPENSATION_FAILED = "compensation_failed";

  /** Finds the loop in the error of {@code keep_going}. */
  static final Pattern FAILED_ELEMENTS = Pattern.compile("elements of '(\\w+)' failed: ");

  /** The version of the outermost instance and all its child workflows. */
  int version = 1;

  /** Whether an undo may be impossible: after a move, an upgrade or {@code cancel --now}. */
  boolean mayLackUndos;

  /** Whether the story begins below the engine level at which it ends. */
  boolean upgraded;

  /** Whether an operator has ordered all undos. */
  boolean undosOrdered;

  private final Catalog catalog;
  private final Ledger ledger;
  private final Journal journal;
  private final Map<UUID, Integer> runs = new HashMap<>();

  /** The version in which each wait has first ended. */
  private final Map<String, Integer> waitsEnded = new HashMap<>();

  /**
   * The effects that child workflows have not undone. After an upgrade, only the outer record can
   * know of those from an earlier run. Then the outermost instance has to report them.
   */
  private final List<Effect> leftToOuter = new ArrayList<>();

  /** The runs that were cancelled. A retry can finish their undos, under their earlier error. */
  private final Set<String> cancelledRuns = new HashSet<>();

  private boolean undoFailed;
  private boolean compensationFailed;

  Endings(Catalog catalog, Ledger ledger, Journal journal) {
    this.catalog = catalog;
    this.ledger = ledger;
    this.journal = journal;
  }

  /** Returns the id of the step of an event, without the loops around it. */
  static String stepId(Event.TaskChanged task) {
    return task.step().substring(task.step().lastIndexOf('.') + 1);
  }

  /** Names the current run of an instance. Each run has at most one failure. */
  String run(UUID instance) {
    return instance + " " + runs.get(instance);
  }

  void read(Event event) {
    if (event instanceof Event.InstanceChanged changed && changed.status() == Status.RUNNING) {
      runs.merge(changed.instance(), 1, Integer::sum);
    } else if (event instanceof Event.InstanceChanged changed && changed.status().terminal()) {
      ledger.undosRepeated(run(changed.instance()));
    } else if (event instanceof Event.TaskChanged task && task.status() == Status.COMPLETED) {
      waitsEnded.putIfAbsent(stepId(task), version);
    } else if (event instanceof Event.TaskChanged task && task.status() == Status.FAILED) {
      undoFailed |= stepId(task).startsWith("undo_");
    }
  }

  /** Checks the request of a task that is no undo. */
  void sent(Request request) {
    Step task = request.place().step();
    if (compensationFailed && !task.inOnFailure) {
      journal.broke(Rule.WENT_ON_IN_COMPENSATION, "the compensation has failed");
    }
    if (task.kind == Step.Kind.PROBE
        && task.source != null
        && request.values().equals("paid")
        && !WrittenOrder.hasCommit(task.source)) {
      int ended = waitsEnded.getOrDefault(task.source.id, version);
      expectNone(Rule.LEFT_BY_UNDO_ON, ledger.left(request.place().beside(task.source), ended));
    }
  }

  /** Checks that an effect may be undone. */
  void undone(Effect effect) {
    if (catalog.step(Catalog.MAIN).ordered && !undosOrdered) {
      expectNone(Rule.UNDONE_BEFORE_POINT, ledger.keepers(effect, version));
    }
  }

  /**
   * Checks a workflow instance that has ended.
   *
   * @param now whether {@code cancel --now} has ended it
   */
  void ended(InstanceRecord instance, boolean now) {
    Place place = Place.of(Request.field(EngineRig.text(instance.input()), "at"), catalog);
    Event.Failure error = instance.error() == null ? new Event.Failure("", "") : instance.error();
    boolean compensates = version >= place.step().compensatesSince || place.step().ordered;
    boolean stopsAtPoint = error.message().contains("point of no return") && !undosOrdered;
    // A dead letter with steps has to say why it leaves effects.
    boolean givesNoReason =
        place.step().ordered
            && instance.status() == Status.FAILED
            && !mayLackUndos
            && !stopsAtPoint
            && !error.code().equals(COMPENSATION_FAILED);
    boolean mayFail = undoFailed || mayLackUndos;
    // A cancellation during the steps of on failure ends the instance at once.
    boolean namesEffects =
        mayFail && !place.step().onFailure.isEmpty() && error.message().contains("undo");
    boolean cancelled = instance.status() == Status.CANCELLED && error.code().equals("cancelled");
    if (cancelled) {
      cancelledRuns.add(run(instance.id()));
    }
    Matcher loop = FAILED_ELEMENTS.matcher(error.message());
    if (loop.find() && !undosOrdered && !error.code().equals("cancelled")) {
      if (instance.status() != Status.FAILED && !cancelledRuns.contains(run(instance.id()))) {
        journal.broke(Rule.FAILED_ELEMENTS_HIDDEN, instance.status().word());
      }
      expectNone(Rule.UNDONE_BEFORE_POINT, ledger.undoneBefore(catalog.step(loop.group(1))));
    }
    if (now && upgraded) {
      ledger.forget(place.text());
    }
    if (mayLeaveEffects(instance)) {
      return;
    }
    if (instance.status() == Status.COMPENSATED
        || (cancelled && compensates && !now && !namesEffects && !stopsAtPoint)
        || givesNoReason) {
      List<Effect> left = ledger.left(place.text(), version);
      if (instance.parent() != null && upgraded) {
        leftToOuter.addAll(left);
      } else {
        expectNone(Rule.LEFT_BY_COMPENSATION, left);
      }
    } else if (instance.status() == Status.COMPLETED && !place.step().mayFinish) {
      expectNone(Rule.WENT_ON_FROM_UNDONE, ledger.missing(place));
    } else if (error.code().equals(COMPENSATION_FAILED) && !mayFail) {
      journal.broke(Rule.FAILED_WITHOUT_CAUSE, error.message());
    }
    if (instance.parent() == null) {
      if (!error.code().equals(COMPENSATION_FAILED)) {
        expectNone(Rule.LEFT_BY_COMPENSATION, leftToOuter.stream().filter(Effect::stands).toList());
      }
      leftToOuter.clear();
      if (compensationFailed && instance.status() == Status.COMPLETED) {
        journal.broke(Rule.WENT_ON_IN_COMPENSATION, "the instance has completed");
      }
      boolean finishes = error.message().contains("has finished the workflow");
      compensationFailed = compensates && !finishes && error.code().equals(COMPENSATION_FAILED);
    }
  }

  /** With the mark, the scope of a child decides later, and a dead letter lists its troubles. */
  private boolean mayLeaveEffects(InstanceRecord instance) {
    return catalog.isMarked
        && instance.status() != Status.COMPLETED
        && (instance.parent() != null || instance.status() == Status.FAILED);
  }

  private void expectNone(Rule rule, List<Effect> effects) {
    if (!effects.isEmpty()) {
      journal.broke(rule, effects);
    }
  }
}
