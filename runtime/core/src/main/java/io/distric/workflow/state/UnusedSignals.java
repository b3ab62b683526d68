package io.distric.workflow.state;

import io.distric.api.Event;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.command.Labels;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalStart;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.StoppedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the held signals that leave the state during a log entry. An instance holds its signals
 * while it is open, a dead letter, or a {@link StoppedRun} inside one of these. Each change of such
 * an instance passes this class, so no end, retry or move drops a holder unnoticed. Empty between
 * entries. Confined to the apply thread.
 */
public final class UnusedSignals {

  private final EngineState state;

  /** The holders that have left the state and have not returned, by their ids. */
  private final Map<UUID, Holder> gone = new LinkedHashMap<>();

  /** An instance with signals. {@code outer} is the instance that stores it, or its own id. */
  private record Holder(
      UUID id, UUID outer, String workflow, @Nullable String key, List<Signal> signals) {

    static Holder of(InstanceHeader header, List<Signal> signals) {
      return new Holder(
          header.id(), header.id(), header.plan.workflow, header.start.key(), signals);
    }

    Event event(Signal signal, long now, String reason) {
      SignalStart start = signal.start();
      return new Event.SignalChanged(
          now,
          start == null ? "" : start.origin().messageId(),
          signal.sender(),
          start == null ? "" : start.run().ruleId(),
          workflow,
          signal.name(),
          key,
          SignalStatus.UNUSED,
          id,
          signal.payload(),
          reason,
          false,
          Labels.NONE);
    }
  }

  UnusedSignals(EngineState state) {
    this.state = state;
  }

  /** Returns the event of a signal that an instance drops although it goes on. */
  public static Event event(InstanceHeader holder, Signal signal, long now, String reason) {
    return Holder.of(holder, List.of()).event(signal, now, reason);
  }

  /** Returns the signals that have left the state with an instance. A dry run passes none on. */
  public List<Signal> leftBy(UUID instance) {
    Holder holder = gone.get(instance);
    return holder == null || state.original != null ? List.of() : holder.signals;
  }

  /** Notes that some of the signals {@link #leftBy} an instance have another holder. */
  public void passedOn(UUID instance, List<Signal> passed) {
    Holder holder = Objects.requireNonNull(gone.get(instance));
    Set<Signal> stored = new LinkedHashSet<>(passed);
    List<Signal> rest = holder.signals.stream().filter(it -> !stored.contains(it)).toList();
    gone.put(instance, new Holder(holder.id, holder.outer, holder.workflow, holder.key, rest));
  }

  /** Notes that this state of an instance is removed or replaced. */
  void leave(InstanceState instance) {
    if (!state.has(EngineFeature.UNUSED_SIGNALS)) {
      return;
    }
    if (!instance.signals.isEmpty()) {
      gone.put(instance.header.id(), Holder.of(instance.header, instance.signals));
    } else if (!gone.isEmpty()) {
      gone.remove(instance.header.id());
    }
    forStopped(
        instance,
        run ->
            gone.put(
                run.id(),
                new Holder(run.id(), instance.header.id(), run.workflow(), null, run.signals())));
  }

  /** Notes that an instance is stored with this state. */
  void stay(InstanceState instance) {
    if (!gone.isEmpty()) {
      gone.remove(instance.header.id());
      forStopped(instance, run -> gone.remove(run.id()));
    }
  }

  private static void forStopped(InstanceState instance, Consumer<StoppedRun> action) {
    if (!instance.tasks.has(TaskStates.WITH_SIGNALS)) {
      return;
    }
    for (TaskState task : instance.tasks) {
      StoppedRuns.holdersIn(task).forEach(action);
    }
  }

  /**
   * Returns the events of the signals that have left the state. Call it at the end of an entry.
   *
   * @param others the other events of the entry
   */
  public List<Event> takeEvents(List<Event> others) {
    if (gone.isEmpty()) {
      return List.of();
    }
    Set<UUID> removed = new LinkedHashSet<>();
    for (Event event : others) {
      if (event instanceof Event.DeadLetterRemoved letter) {
        removed.add(letter.instance());
      }
    }
    List<Event> events = new ArrayList<>();
    for (Holder holder : gone.values()) {
      // A stopped run can be open again before its outer instance gives it up.
      if (state.instances.slot(holder.id) == null) {
        String reason =
            removed.contains(holder.outer)
                ? "the instance has failed, and coordinate.deadLetterBytesMax has removed its dead"
                    + " letter"
                : "the instance has ended without using it";
        holder.signals.forEach(signal -> events.add(holder.event(signal, state.now, reason)));
      }
    }
    gone.clear();
    return events;
  }
}
