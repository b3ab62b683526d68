package io.distric.workflow.state.codec;

import io.distric.api.AttemptLogs;
import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.SentInputs;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.FailedElements;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.PastAttempt;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import io.distric.workflow.state.steps.SignalStart;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.StoppedRuns;
import io.distric.workflow.state.steps.TakenSignals;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the parts of a snapshot about nested instances, signals and past attempts. The
 * number in calls of {@link WireReader#list} is the minimum size of an element in bytes.
 */
public final class NestedCodec {

  /**
   * Is added to the number of past attempts, which is always lower, if their errors have details
   * and logs follow them. Instances have these only at an engine level whose releases read this
   * form.
   */
  private static final int EXTENDED = 64;

  /** Added to the number of past attempts if an {@link ApprovalHistory} follows. */
  private static final int APPROVALS = 2 * EXTENDED;

  /** Added to the number of past attempts if {@link SentInputs} follow. */
  private static final int INPUTS = 2 * APPROVALS;

  /** Added to the number of past attempts if the faults of conditions follow. */
  private static final int FAULTS = 2 * INPUTS;

  /** Added to the number of past attempts if {@link TakenSignals} follow. */
  private static final int TAKEN = 2 * FAULTS;

  /** Added to the number of past attempts if the keys of undo tasks follow. */
  private static final int UNDO_KEYS = 2 * TAKEN;

  /** Precedes the id of a signal, which follows its roles. No role is empty. */
  private static final String SIGNAL_ID = "\n\n";

  /** Follows the id of a signal that has an origin. */
  private static final String WITH_ORIGIN = "+";

  /** Flag of a step for {@link NestedRuns#isReduced}. */
  private static final int REDUCED = 1;

  /** Flag of a step for {@link NestedRuns#hasDroppedEffects}. */
  private static final int DROPPED_EFFECTS = 2;

  /** Flag of a step whose {@link NestedRuns#carried} values follow its stopped instances. */
  private static final int CARRIED = 4;

  /** Flag of a step whose {@link FailedElements} come last. */
  private static final int FAILED_ELEMENTS = 8;

  /** The stored part of a {@link Nesting}. */
  public record Place(UUID outer, int ordinal, int number) {}

  private NestedCodec() {}

  static void write(WireWriter out, @Nullable Nesting nesting) {
    out.flag(nesting != null);
    if (nesting != null) {
      out.uuid(nesting.outer());
      out.varint(nesting.ordinal());
      out.varint(nesting.number());
    }
  }

  /** Reads the place of an instance, or null if it is not nested. */
  static @Nullable Place readPlace(WireReader in) {
    return in.flag()
        ? new Place(
            in.uuid(),
            in.varintIn(0, WorkflowPlan.NODES_MAX - 1),
            in.varintIn(0, Integer.MAX_VALUE))
        : null;
  }

  static void write(WireWriter out, List<Signal> signals) {
    out.varint(signals.size());
    for (Signal signal : signals) {
      write(out, signal);
    }
  }

  /** The roles follow the sender in the same text. No client or role has a line break. */
  public static void write(WireWriter out, Signal signal) {
    out.text(signal.name());
    out.bytes(signal.payload());
    StringBuilder sender = new StringBuilder(signal.sender());
    signal.roles().forEach(role -> sender.append('\n').append(role));
    SignalOrigin origin = signal.origin();
    if (signal.id() != Signal.NO_ID || origin != null) {
      sender.append(SIGNAL_ID).append(signal.id()).append(origin == null ? "" : WITH_ORIGIN);
    }
    SignalStart start = signal.start();
    // A second mark after the id announces the start.
    out.text(sender + (start == null ? "" : SIGNAL_ID));
    if (start != null) {
      start.writeTo(out);
    }
    if (origin != null) {
      origin.writeTo(out);
    }
  }

  public static Signal readSignal(WireReader in) {
    String name = in.text();
    byte[] payload = in.bytes();
    String[] parts = in.text().split(SIGNAL_ID, 3);
    List<String> sender = List.of(parts[0].split("\n", -1));
    try {
      long id =
          parts.length == 1 ? Signal.NO_ID : Long.parseLong(parts[1].replace(WITH_ORIGIN, ""));
      SignalStart start = parts.length == 3 ? SignalStart.readFrom(in) : null;
      SignalOrigin origin =
          parts.length > 1 && parts[1].endsWith(WITH_ORIGIN) ? SignalOrigin.readFrom(in) : null;
      return new Signal(
          name, payload, sender.getFirst(), sender.subList(1, sender.size()), id, start, origin);
    } catch (NumberFormatException _) {
      throw in.damaged("the id of a signal is no number");
    }
  }

  static List<Signal> readSignals(WireReader in) {
    return in.list(3, () -> readSignal(in));
  }

  static void writeAttempts(WireWriter out, AttemptHistory attempts) {
    boolean extended =
        !attempts.logs().isEmpty()
            || attempts.past().stream().anyMatch(past -> !past.error().details().isEmpty());
    boolean approvals = !attempts.approvals().isEmpty();
    int inputs = attempts.inputs().isEmpty() ? 0 : INPUTS;
    int taken = attempts.taken().isEmpty() ? 0 : TAKEN;
    int faults = attempts.faults().isEmpty() ? 0 : FAULTS;
    int parts = (extended ? EXTENDED : 0) + (approvals ? APPROVALS : 0) + inputs + faults + taken;
    int undoKeys = attempts.undoKeys().isEmpty() ? 0 : UNDO_KEYS;
    out.varint(attempts.past().size() + parts + undoKeys);
    for (PastAttempt past : attempts.past()) {
      out.text(past.step());
      out.varint(past.attempt());
      out.text(past.worker());
      out.signed(past.startedAt());
      out.signed(past.endedAt());
      out.text(past.error().code());
      out.text(past.error().message());
      if (extended) {
        out.text(past.error().details());
      }
    }
    if (extended) {
      attempts.logs().writeTo(out);
    }
    if (approvals) {
      attempts.approvals().writeTo(out);
    }
    if (inputs > 0) {
      attempts.inputs().writeTo(out);
    }
    if (faults > 0) {
      ConditionFault.write(out, attempts.faults());
    }
    if (taken > 0) {
      attempts.taken().writeTo(out);
    }
    if (undoKeys > 0) {
      KeyHistory.write(out, attempts.undoKeys(), WireWriter::text);
    }
  }

  static AttemptHistory readAttempts(WireReader in) {
    int head =
        in.varintIn(
            0, UNDO_KEYS + TAKEN + FAULTS + INPUTS + APPROVALS + EXTENDED + PastAttempt.KEPT_MAX);
    int count = head % APPROVALS;
    List<PastAttempt> past = new ArrayList<>();
    for (int left = count % EXTENDED; left > 0; left--) {
      past.add(
          new PastAttempt(
              in.text(),
              in.varintIn(0, Integer.MAX_VALUE),
              in.text(),
              in.signed(),
              in.signed(),
              new Event.Failure(in.text(), in.text(), count < EXTENDED ? "" : in.text())));
    }
    AttemptLogs logs = count < EXTENDED ? AttemptLogs.NONE : AttemptLogs.readFrom(in);
    ApprovalHistory approvals =
        head % INPUTS < APPROVALS ? ApprovalHistory.NONE : ApprovalHistory.readFrom(in);
    SentInputs inputs = head % FAULTS < INPUTS ? SentInputs.NONE : SentInputs.readFrom(in);
    List<ConditionFault> faults = head % TAKEN < FAULTS ? List.of() : ConditionFault.read(in);
    TakenSignals taken = head % UNDO_KEYS < TAKEN ? TakenSignals.NONE : TakenSignals.readFrom(in);
    SortedMap<String, String> undoKeys =
        head < UNDO_KEYS ? Collections.emptySortedMap() : KeyHistory.read(in, in::text);
    return head == 0
        ? AttemptHistory.NONE
        : new AttemptHistory(List.copyOf(past), logs, approvals, inputs, faults, taken, undoKeys);
  }

  /**
   * Writes the progress of a step.
   *
   * @param tasks writes the tasks of stopped instances; null below the engine level that has them
   */
  static void write(
      WireWriter out, @Nullable NestedRuns runs, @Nullable Consumer<@Nullable TaskState> tasks) {
    out.flag(runs != null);
    if (runs == null) {
      return;
    }
    write(out, runs.items(), WireWriter::bytesOrNull);
    if (tasks != null) {
      write(out, runs.labels(), WireWriter::textOrNull);
    }
    out.varint(runs.next());
    out.varint(runs.open().size());
    runs.open().forEach(out::uuid);
    write(out, runs.held(), (to, id) -> to.uuid(id == null ? new UUID(0, 0) : id));
    write(out, runs.results(), WireWriter::bytesOrNull);
    write(out, runs.failure());
    write(out, runs.undoFailure());
    if (tasks != null) {
      Carried carried = runs.carried();
      out.u8(
          (runs.isReduced() ? REDUCED : 0)
              + (runs.hasDroppedEffects() ? DROPPED_EFFECTS : 0)
              + (carried == null ? 0 : CARRIED)
              + (runs.failedElements().isNone() ? 0 : FAILED_ELEMENTS));
      out.varint(runs.undone().size());
      runs.undone().forEach(out::text);
      write(out, runs.stopped(), tasks);
      if (carried != null) {
        out.bytes(carried.json());
        out.varint(carried.rounds());
        out.flag(carried.isLast());
        out.bytesOrNull(carried.afterFinish());
      }
      if (!runs.failedElements().isNone()) {
        write(out, runs.failedElements());
      }
    }
  }

  private static void write(WireWriter out, FailedElements failed) {
    write(out, failed.codes(), WireWriter::textOrNull);
    out.varint(failed.sinceRetry());
    write(out, failed.first());
    out.flag(failed.comeFirst());
  }

  private static FailedElements readFailedElements(WireReader in) {
    ChunkedList<String> codes = ChunkedList.of(in.list(1, in::textOrNull));
    return new FailedElements(
        codes,
        (int) IntStream.range(0, codes.size()).filter(it -> codes.get(it) != null).count(),
        in.varintIn(0, Integer.MAX_VALUE),
        readFailure(in),
        in.flag());
  }

  /**
   * Reads the progress of a step.
   *
   * @param tasks reads the tasks of stopped instances; null below the engine level that has them
   */
  static @Nullable NestedRuns readRuns(
      WireReader in, @Nullable Supplier<@Nullable TaskState> tasks) {
    if (!in.flag()) {
      return null;
    }
    ChunkedList<byte[]> items = readBytes(in);
    ChunkedList<String> labels =
        tasks == null ? ChunkedList.empty() : ChunkedList.of(in.list(1, in::textOrNull));
    int next = in.varintIn(0, Integer.MAX_VALUE);
    List<UUID> open = in.list(16, in::uuid);
    ChunkedList<UUID> held = ChunkedList.of(in.list(16, in::uuid));
    ChunkedList<byte[]> results = readBytes(in);
    NestedRuns runs =
        NestedRuns.of(items, labels).restored(next, open, held, readFailure(in), readFailure(in));
    if (tasks == null) {
      return runs.withResults(results, false);
    }
    int flags = in.varintIn(0, REDUCED + DROPPED_EFFECTS + CARRIED + FAILED_ELEMENTS);
    return ((flags & DROPPED_EFFECTS) == 0 ? runs : runs.withDroppedEffects())
        .withResults(results, (flags & REDUCED) != 0)
        .withUndone(in.list(1, in::text))
        .with(readStopped(in, tasks))
        .carrying((flags & CARRIED) == 0 ? null : readCarried(in))
        .with((flags & FAILED_ELEMENTS) == 0 ? FailedElements.NONE : readFailedElements(in));
  }

  private static Carried readCarried(WireReader in) {
    return new Carried(in.bytes(), in.varintIn(0, Integer.MAX_VALUE), in.flag(), in.bytesOrNull());
  }

  private static void write(
      WireWriter out, StoppedRuns stopped, Consumer<@Nullable TaskState> tasks) {
    out.varint(stopped.byNumber().size());
    for (int i = 0; i < stopped.byNumber().size(); i++) {
      writeRun(out, stopped.get(i), tasks);
    }
    out.varint(stopped.nextUndo() + 1L);
  }

  static void writeRun(
      WireWriter out, @Nullable StoppedRun run, Consumer<@Nullable TaskState> tasks) {
    out.flag(run != null);
    if (run != null) {
      out.uuid(run.id());
      out.varint(run.steps().size());
      for (StoppedRun.Step step : run.steps()) {
        out.text(step.name());
        tasks.accept(step.task());
      }
      write(out, run.signals());
      writeAttempts(out, run.attempts());
      out.text(run.cause().code());
      out.text(run.cause().message());
      write(out, run.undoFailure());
      out.u8(run.flags());
    }
  }

  private static StoppedRuns readStopped(WireReader in, Supplier<@Nullable TaskState> tasks) {
    List<@Nullable StoppedRun> runs = new ArrayList<>();
    for (int left = in.varintIn(0, in.remaining()); left > 0; left--) {
      runs.add(readRun(in, tasks));
    }
    return StoppedRuns.of(runs).repeatingBelow(in.varintIn(0, runs.size()));
  }

  static @Nullable StoppedRun readRun(WireReader in, Supplier<@Nullable TaskState> tasks) {
    if (!in.flag()) {
      return null;
    }
    return new StoppedRun(
        in.uuid(),
        in.list(2, () -> new StoppedRun.Step(in.text(), tasks.get())),
        readSignals(in),
        readAttempts(in),
        new Event.Failure(in.text(), in.text()),
        readFailure(in),
        in.varintIn(0, StoppedRun.FLAGS_MAX));
  }

  /** Writes one element of a list; null if none was set. */
  private interface Element<T> {
    void write(WireWriter out, @Nullable T element);
  }

  private static <T> void write(WireWriter out, ChunkedList<T> list, Element<T> element) {
    out.varint(list.size());
    for (int i = 0; i < list.size(); i++) {
      element.write(out, list.get(i));
    }
  }

  private static ChunkedList<byte[]> readBytes(WireReader in) {
    return ChunkedList.of(in.list(1, in::bytesOrNull));
  }

  private static void write(WireWriter out, Event.@Nullable Failure failure) {
    FailureCodec.write(out, failure, out::text);
  }

  private static Event.@Nullable Failure readFailure(WireReader in) {
    return FailureCodec.read(in, in::text);
  }
}
