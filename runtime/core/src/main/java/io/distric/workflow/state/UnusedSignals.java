package io.distric.workflow.state;

import io.distric.api.Event;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.steps.Signal;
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

  private boolean erases;

  /** An instance with signals. {@code stored} is the instance itself, or the one that stores it. */
  private record Holder(
      UUID id,
      InstanceState stored,
      String workflow,
      @Nullable String key,
      List<Signal> signals,
      boolean isErased) {

    Holder with(List<Signal> rest) {
      return new Holder(id, stored, workflow, key, rest, isErased);
    }
  }

  /**
   * A signal that no instance will use.
   *
   * @param stored the last state of its holder, or of the instance that has stored a stopped holder
   * @param isErased whether an erasure has removed the holder
   */
  public record Unused(
      RoutedSignal routed, UUID holder, InstanceState stored, String reason, boolean isErased) {

    /** Returns a signal that an instance drops although it goes on. */
    public static Unused of(InstanceState holder, Signal signal, String reason) {
      return new Unused(
          RoutedSignal.from(holder.header, signal), holder.header.id(), holder, reason, false);
    }

    /** Only the event of a signal with {@code start} names its message and its rule. */
    public Event event(long now) {
      RoutedSignal shown =
          routed.signal().start() == null
              ? new RoutedSignal(routed.signal(), "", "", routed.workflow(), routed.key(), 0)
              : routed;
      return shown.event(now, SignalStatus.UNUSED, holder, reason);
    }
  }

  UnusedSignals(EngineState state) {
    this.state = state;
  }

  /** Sets whether the instances that leave the state from here on are erased. */
  public void erasing(boolean isErasure) {
    erases = isErasure;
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
    gone.put(instance, holder.with(rest));
  }

  /** Notes that this state of an instance is removed or replaced. */
  void leave(InstanceState instance) {
    if (!state.has(EngineFeature.UNUSED_SIGNALS)) {
      return;
    }
    if (!instance.signals.isEmpty()) {
      InstanceHeader header = instance.header;
      gone.put(
          header.id(),
          new Holder(
              header.id(),
              instance,
              header.plan.workflow,
              header.start.key(),
              instance.signals,
              erases));
    } else if (!gone.isEmpty()) {
      gone.remove(instance.header.id());
    }
    forStopped(
        instance,
        run ->
            gone.put(
                run.id(),
                new Holder(run.id(), instance, run.workflow(), null, run.signals(), erases)));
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
   * Returns the signals that have left the state. Call it at the end of an entry.
   *
   * @param others the other events of the entry
   */
  public List<Unused> take(List<Event> others) {
    if (gone.isEmpty()) {
      return List.of();
    }
    Set<UUID> removed = new LinkedHashSet<>();
    for (Event event : others) {
      if (event instanceof Event.DeadLetterRemoved letter) {
        removed.add(letter.instance());
      }
    }
    List<Unused> unused = new ArrayList<>();
    for (Holder holder : gone.values()) {
      // A stopped run can be open again before its outer instance gives it up.
      if (state.instances.slot(holder.id) == null) {
        String reason =
            removed.contains(holder.stored.header.id())
                ? "the instance has failed, and coordinate.deadLetterBytesMax has removed its dead"
                    + " letter"
                : "the instance has ended without using it";
        for (Signal signal : holder.signals) {
          RoutedSignal routed = RoutedSignal.heldBy(holder.workflow, holder.key, signal);
          unused.add(new Unused(routed, holder.id, holder.stored, reason, holder.isErased));
        }
      }
    }
    gone.clear();
    return unused;
  }
}
