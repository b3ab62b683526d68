package io.distric.workflow.decide;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.api.ends.Trouble;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.workflow.decide.draft.Families;
import io.distric.workflow.decide.repair.LeftEffects;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.TrialState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.InstanceRecords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Plays a cancellation to its end in a {@link TrialState}, with a worker whose tasks all succeed.
 * Serves where no single verdict has the answer: for the rules of older releases, for a nested
 * instance, and for one that is ending. Used once, on the apply thread.
 */
final class TrialEnding {

  /** Each undo needs an entry, and the partition applies no others meanwhile. */
  private static final int ENTRIES_MAX = 200;

  private static final List<Entry.SlotReservation> WORKER =
      List.of(new Entry.SlotReservation("dry run", "dry run", List.of(), ENTRIES_MAX));

  private static final byte[] RESULT = "{}".getBytes(StandardCharsets.UTF_8);

  private final int partition;
  private final WorkflowLanguage language;
  private final EngineState trial;
  private final UUID cancelled;
  private final UUID outermost;

  TrialEnding(
      int partition, WorkflowLanguage language, EngineState trial, UUID cancelled, UUID outermost) {
    this.partition = partition;
    this.language = language;
    this.trial = trial;
    this.cancelled = cancelled;
    this.outermost = outermost;
  }

  /**
   * Returns the undos, the remaining effects, and the end of the outermost instance.
   *
   * @param first the result of the cancellation
   * @param before the effects that stood before it
   */
  List<MoveEffect> effects(Applied first, LeftEffects before) {
    Applied last = first;
    for (int i = 0; i < ENTRIES_MAX && isEnding(); i++) {
      last = next(i > 0 && last.finished().isEmpty() && last.events().isEmpty());
    }
    if (isEnding()) {
      List<MoveEffect> effects = new ArrayList<>(before.ofCancellation(_ -> false));
      effects.add(
          new MoveEffect(Kind.MORE, "", "the dry run has not reached the end of the undos"));
      return effects;
    }
    InstanceRecord end =
        last.finished().stream().filter(it -> it.id().equals(outermost)).findFirst().orElse(null);
    List<MoveEffect> effects =
        new ArrayList<>(before.ofCancellation(stays(end == null ? open() : end)));
    if (end != null) {
      Trouble.of(end.fields()).forEach(it -> effects.add(MoveEffect.trouble(it)));
      effects.add(MoveEffect.end(end.status()));
    }
    return effects;
  }

  /** An effect beyond those that a record lists can stay too, unless no undo is left. */
  private static Predicate<String> stays(@Nullable InstanceRecord after) {
    StandingEffects left = after == null ? null : StandingEffects.of(after);
    return place ->
        left == null
            || (left.more() > 0 && left.undoable())
            || left.listed().stream().anyMatch(it -> it.step().equals(place));
  }

  /** The instance around a cancelled child or element can go on. */
  private boolean isEnding() {
    InstanceState outer = trial.instances.get(outermost);
    return outer != null && (outer.phase != Phase.MAIN || trial.instances.get(cancelled) != null);
  }

  /** Completes the running tasks, and starts the next ones. An idle instance waits for a timer. */
  private Applied next(boolean idle) {
    List<Command> commands = new ArrayList<>(List.of(new Command.Advance()));
    InstanceState outer = Objects.requireNonNull(trial.instances.get(outermost));
    for (InstanceState instance : Families.of(outer, trial.instances)) {
      for (int ordinal = 0; ordinal < instance.tasks.size(); ordinal++) {
        TaskState task = instance.tasks.get(ordinal);
        if (task != null && task.stage() == TaskState.Stage.RUNNING) {
          commands.add(
              new Command.CompleteTask(instance.header.taskId(ordinal), task.attempt(), RESULT));
        }
      }
    }
    long timer = trial.timers.next();
    boolean waits = idle && commands.size() == 1 && timer != Long.MAX_VALUE;
    Entry entry = new Entry(waits ? timer : trial.now, trial.index, WORKER, List.of(), commands);
    return new EntryProcessor(partition, language, trial, trial.index + 1, entry).run();
  }

  private @Nullable InstanceRecord open() {
    return InstanceRecords.found(outermost, trial.instances::get, null, null).orElse(null);
  }
}
