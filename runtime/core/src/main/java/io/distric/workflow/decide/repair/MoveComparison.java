package io.distric.workflow.decide.repair;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.PauseMark;
import io.distric.command.TaggedFields;
import io.distric.command.ViolationText;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Definitions;
import io.distric.workflow.decide.draft.Families;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.pauses.PauseMarks;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.EffectLists;
import io.distric.workflow.state.views.InstanceRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Describes how an instance and its nested ones differ after a move. Used once. */
public final class MoveComparison {

  /** Maximum number of effects that are listed for an instance. */
  private static final int EFFECTS_MAX = 200;

  private final UUID outermost;
  private final WorkflowLanguage language;
  private final long now;
  private final List<InstanceState> family;
  private final Map<UUID, InstanceRecord> before = new TreeMap<>();
  private final Map<UUID, InstanceRecord> after = new LinkedHashMap<>();
  private final List<MoveEffect> effects = new ArrayList<>();

  /** The values that loops have missed even before the move. */
  private final List<MoveEffect> missingBefore;

  /** The tasks that expressions read. */
  private final Set<UUID> read = new TreeSet<>();

  /** The tasks that only a pause has kept from starting before the move. */
  private final Set<UUID> parked = new TreeSet<>();

  /**
   * Begins a comparison.
   *
   * @param family the instances before the move, the outermost one first
   */
  public MoveComparison(
      List<InstanceState> family, Definitions definitions, WorkflowLanguage language, long now) {
    this.outermost = family.getFirst().header.id();
    this.language = language;
    this.now = now;
    this.family = family;
    family.forEach(instance -> before.put(instance.header.id(), record(instance)));
    family.forEach(this::addParked);
    this.missingBefore = missingValues(family, definitions);
  }

  private List<MoveEffect> missingValues(List<InstanceState> instances, Definitions definitions) {
    return new MissingValues(
            instances,
            definitions,
            language,
            it -> prefix(Objects.requireNonNull(find(it.header.id()))))
        .effects();
  }

  private void addParked(InstanceState instance) {
    for (int ordinal = 0; ordinal < instance.tasks.size(); ordinal++) {
      TaskState task = instance.tasks.get(ordinal);
      if (task != null && task.isParked()) {
        parked.add(instance.header.taskId(ordinal));
      }
    }
  }

  private static InstanceRecord record(InstanceState instance) {
    return InstanceRecords.of(new Lineage(List.of(instance)), instance.status(), null, 0, null);
  }

  /** Compares inputs and timers, before any timer has fired. */
  public void afterMove(EngineState trial, List<InstanceRecord> finished) {
    ended(finished);
    for (InstanceState old : family) {
      UUID id = old.header.id();
      InstanceState open = trial.instances.get(id);
      InstanceState moved = open == null ? trial.deadLetters.get(id) : open;
      InstanceRecord record = moved == null ? after.get(id) : record(moved);
      if (record != null && old.header.plan.body == null) {
        input(old, record);
      }
      // A dead letter has no timers before its retry.
      if (open != null && (old.error == null || open.error != null)) {
        timers(old, open);
      }
      if (moved != null) {
        key(old.header, moved.header);
        skippedInStoppedRuns(old, moved, trial);
      }
    }
  }

  /** Adds effects that the processor of the command has found. */
  public void addAll(List<MoveEffect> found) {
    effects.addAll(found);
  }

  /** Notes instances that have ended. */
  public void ended(List<InstanceRecord> finished) {
    finished.forEach(record -> after.put(record.id(), record));
  }

  /** Stopped runs, such as the completed block of an open wait, have no records. */
  private void skippedInStoppedRuns(InstanceState old, InstanceState moved, EngineState trial) {
    Set<String> places = skippedPlaces(moved, trial);
    places.removeAll(skippedPlaces(old, trial));
    String prefix = prefix(Objects.requireNonNull(before.get(old.header.id())));
    places.forEach(place -> effects.add(new MoveEffect(Kind.SKIP, prefix + place, "")));
  }

  private static Set<String> skippedPlaces(InstanceState instance, EngineState trial) {
    Definitions definitions = trial.definitions::get;
    ChildPlans children = definitions.childrenOf(instance.header.fields);
    Set<String> places = new TreeSet<>();
    StepSet.of(instance)
        .edit(
            children,
            steps -> {
              for (PlanNode node : steps.plan.nodes) {
                TaskState task = steps.tasks[node.ordinal()];
                if (steps.outer != null
                    && node.unnamed() == null
                    && task != null
                    && task.stage() == TaskState.Stage.SKIPPED) {
                  places.add(steps.prefix + node.id());
                }
              }
            });
    return places;
  }

  private void input(InstanceState old, InstanceRecord moved) {
    String place = place(moved);
    Value earlier = language.parse(old.header.input);
    for (String name : InputChecks.differences(earlier, language.parse(moved.input()))) {
      effects.add(new MoveEffect(Kind.INPUT, place, name));
    }
    ViolationText.read(moved.fields().text(TaggedFields.Field.VIOLATIONS))
        .forEach(
            it ->
                effects.add(
                    new MoveEffect(Kind.VIOLATION, place, it.pointer() + " " + it.reason())));
  }

  /** Senders know an instance by its key, and its partition depends on it, so the key stays. */
  private void key(InstanceHeader old, InstanceHeader moved) {
    String declared = DeclaredKey.of(moved.plan, language, moved.startValues());
    boolean differs =
        !Objects.equals(declared, DeclaredKey.of(old.plan, language, old.startValues()))
            && !Objects.equals(declared, old.start.key())
            && !(declared != null
                && DeclaredKey.standard(moved.plan, declared).equals(old.start.key()));
    if (differs && old.plan.body == null) {
      String place = place(Objects.requireNonNull(before.get(old.id())));
      String detail =
          "keeps "
              + keyText(old.start.key())
              + ", where a new instance would get "
              + keyText(declared);
      effects.add(new MoveEffect(Kind.KEY, place, detail));
    }
  }

  private static String keyText(@Nullable String key) {
    return key == null ? "no key" : "the key '" + key + "'";
  }

  private void timers(InstanceState old, InstanceState moved) {
    InstanceRecord record = Objects.requireNonNull(before.get(old.header.id()));
    if (old.phase == Phase.MAIN || old.phase.isPending()) {
      PauseMark pause = moved.header.pause;
      long clock = pause == null ? now : pause.since();
      // The copy lacks the other instances with the business key, and so the mark that they give.
      long from =
          old.phase == Phase.QUEUED && pause == null
              ? PauseMarks.deadline(old.header, now)
              : old.header.deadline;
      timer(place(record), "deadline", from, moved.header.deadline, clock);
    }
    for (PlanNode node : moved.header.plan.nodes) {
      TaskState to = moved.tasks.get(node.ordinal());
      PlanNode oldNode = to == null ? null : old.header.plan.counterpart(node);
      TaskState from = oldNode == null ? null : old.tasks.get(oldNode.ordinal());
      if (from != null && to != null && from.stage() == to.stage()) {
        timer(
            prefix(record) + node.id(),
            timerName(node),
            from.due(),
            to.due(),
            clock(moved.header, node, to));
      }
    }
  }

  /** Returns the time that a timer has reached. A pause stops the time-out of a signal. */
  private long clock(InstanceHeader header, PlanNode node, TaskState task) {
    PauseMark pause = header.pause;
    return pause != null
            && header.holdsTimer(pause, node.ordinal(), task)
            && node.work() instanceof PlanNode.Wait wait
            && !wait.signals().isEmpty()
            && wait.until() == null
        ? Math.max(pause.since(), task.startedAt())
        : now;
  }

  private static String timerName(PlanNode node) {
    if (node.work() instanceof PlanNode.Wait wait) {
      return wait.signals().isEmpty() ? "pause" : "time-out";
    }
    return "next round";
  }

  private void timer(String step, String name, long from, long to, long clock) {
    if (from != to) {
      effects.add(
          new MoveEffect(to <= clock ? Kind.FIRE : Kind.TIMER, step, name, time(from), time(to)));
    }
  }

  private static long time(long due) {
    return due == Long.MAX_VALUE ? 0 : due;
  }

  /**
   * Compares the steps, and returns all effects.
   *
   * @param complete whether all timers that are due have fired
   */
  public List<MoveEffect> atRest(EngineState trial, boolean complete) {
    InstanceRecord end = after.get(outermost);
    InstanceState instance = trial.openOrFailed(outermost);
    List<InstanceState> moved =
        instance == null ? List.of() : Families.of(instance, trial.instances);
    moved.forEach(this::add);
    effects.addAll(0, MoveEffect.uncounted(uncounted(trial, instance)));
    // They come first, so that a long list cannot hide them.
    effects.addAll(
        0,
        missingValues(moved, trial.definitions::get).stream()
            .filter(it -> !missingBefore.contains(it))
            .toList());
    after.values().stream().sorted(Comparator.comparing(this::prefix)).forEach(this::steps);
    if (end != null) {
      effects.add(MoveEffect.end(end.status()));
    }
    if (effects.size() > EFFECTS_MAX) {
      // The limit must not hide an effect that needs acceptance.
      effects.sort(Comparator.comparing(it -> !it.kind().needsAcceptance()));
      String more = (effects.size() - EFFECTS_MAX) + " more effects are not listed";
      effects.subList(EFFECTS_MAX, effects.size()).clear();
      effects.add(new MoveEffect(Kind.MORE, "", more));
    } else if (!complete) {
      effects.add(new MoveEffect(Kind.MORE, "", "further timers fire at once"));
    }
    return effects;
  }

  /** A dead letter that only moves has lost no round: its retry continues the failed one. */
  private @Nullable StandingEffects uncounted(EngineState trial, @Nullable InstanceState instance) {
    if (instance == null) {
      InstanceRecord end = after.get(outermost);
      return end == null ? null : StandingEffects.uncounted(end);
    }
    return instance.effects == null || trial.instances.get(outermost) == null
        ? null
        : EffectLists.uncounted(EffectLists.withOpen(instance, trial.instances::get));
  }

  private void add(InstanceState instance) {
    after.put(instance.header.id(), record(instance));
    for (PlanNode node : instance.header.plan.nodes) {
      if (node.work() instanceof PlanNode.RunTask task && task.isRead().getAsBoolean()) {
        read.add(instance.header.taskId(node.ordinal()));
      }
    }
  }

  private void steps(InstanceRecord instance) {
    Map<String, TaskRecord> earlier = new TreeMap<>();
    Optional.ofNullable(before.get(instance.id())).stream()
        .flatMap(old -> old.tasks().stream())
        .forEach(task -> earlier.put(task.step(), task));
    String prefix = prefix(instance);
    for (TaskRecord task : instance.tasks()) {
      TaskRecord old = earlier.get(task.step());
      String step = prefix + task.step();
      if (startsNow(old, task)) {
        effects.add(new MoveEffect(Kind.START, step, task.type()));
      }
      if (task.completedAt() == now && (old == null || old.completedAt() != now)) {
        end(step, task);
      }
    }
  }

  /** A task that is ready starts as soon as a worker is free. */
  private boolean startsNow(@Nullable TaskRecord old, TaskRecord task) {
    boolean wasOpen =
        old != null
            && !old.status().terminal()
            && (old.startedAt() != 0 || old.demand() != null || parked.contains(old.id()));
    boolean isSame = old != null && old.startedAt() == task.startedAt();
    return !wasOpen && (task.demand() != null || (task.startedAt() == now && !isSame));
  }

  private void end(String step, TaskRecord task) {
    Event.Failure error = task.error();
    if (task.status() == Status.SKIPPED) {
      effects.add(
          new MoveEffect(
              Kind.SKIP,
              step,
              read.contains(task.id()) ? "expressions read its missing result" : ""));
    } else if (task.status() == Status.COMPLETED) {
      effects.add(new MoveEffect(Kind.COMPLETE, step, ""));
    } else if (task.status() == Status.FAILED) {
      effects.add(new MoveEffect(Kind.FAIL, step, error == null ? "" : error.message()));
    } else if (task.startedAt() != 0) {
      effects.add(new MoveEffect(Kind.CANCEL, step, ""));
    }
  }

  /** Returns the step that runs an instance, such as {@code each[2].hotel}; empty if none does. */
  private String place(InstanceRecord instance) {
    InstanceRecord.Parent parent = instance.parent();
    if (parent == null) {
      return "";
    }
    // The step of the parent already names the loops around it.
    InstanceRecord owner = find(parent.instance());
    InstanceRecord.Parent loop = owner == null ? null : owner.parent();
    owner = loop != null && loop.part() ? find(loop.instance()) : owner;
    return (owner == null ? "" : prefix(owner)) + parent.step();
  }

  private String prefix(InstanceRecord instance) {
    String place = place(instance);
    return place.isEmpty() ? "" : place + ".";
  }

  private @Nullable InstanceRecord find(UUID id) {
    return after.getOrDefault(id, before.get(id));
  }
}
