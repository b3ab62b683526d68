package io.distric.workflow.fleet;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskSignature;
import io.distric.workflow.EngineRig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A worker process in simulated time. It knows which attempts really run. */
final class SimulatedWorker {
  static final int SLOTS = 4;
  static final List<String> TYPES = List.of("job", "limited", "mail");

  final String name;
  final boolean isNew;
  final List<Run> runs = new ArrayList<>();

  /** Reports that no leader has stored yet. */
  final List<Command> reports = new ArrayList<>();

  private final Set<AttemptId> known = new HashSet<>();
  private final Set<AttemptId> asked = new HashSet<>();
  int boot;

  /** The worker is down or cut off until this time. */
  long awayUntil;

  /** An attempt whose code runs. */
  static final class Run {
    final Assignment task;
    final Map<String, String> input = new HashMap<>();
    long endsAt;
    boolean isCancelled;

    Run(Assignment task, long now) {
      this.task = task;
      Pattern.compile("\"(\\w+)\":\"?([^,\"}]*)")
          .matcher(EngineRig.text(task.input()))
          .results()
          .forEach(it -> input.put(it.group(1), it.group(2)));
      endsAt = now + Long.parseLong(get("millis"));
    }

    String get(String parameter) {
      return input.getOrDefault(parameter, "");
    }

    AttemptId id() {
      return new AttemptId(task.task(), task.attempt());
    }
  }

  SimulatedWorker(String name, boolean isNew) {
    this.name = name;
    this.isNew = isNew;
  }

  String session() {
    return WorkerHello.session(name, Integer.toString(boot));
  }

  List<WorkerHello.Slots> slots() {
    TaskSignature old = TaskSignature.of("").required("millis", TaskSignature.Shape.NUMBER);
    TaskSignature mail = isNew ? old.optional("lang", TaskSignature.Shape.TEXT) : old;
    return TYPES.stream()
        .map(
            type ->
                new WorkerHello.Slots(
                    type,
                    SLOTS,
                    running(type),
                    false,
                    List.of(),
                    0,
                    type.equals("mail") ? mail : null,
                    0))
        .toList();
  }

  private int running(String type) {
    return (int) runs.stream().filter(run -> run.task.type().equals(type)).count();
  }

  /** Returns the run, or null if the attempt does not start. */
  @Nullable Run start(Assignment task, long now) {
    Run run = new Run(task, now);
    if (!known.add(run.id())) {
      return null;
    }
    if (running(task.type()) == SLOTS) {
      reports.add(new Command.ReleaseTask(task.task(), task.attempt()));
      return null;
    }
    runs.add(run);
    return run;
  }

  void awaitEnd(AttemptId attempt) {
    known.add(attempt);
    asked.add(attempt);
    for (Run run : runs) {
      if (run.id().equals(attempt)) {
        run.isCancelled = true;
        run.endsAt = run.get("kind").equals("stubborn") ? run.endsAt : 0;
      }
    }
  }

  /** Ends the attempts whose time has come. Returns false if one of them crashes the process. */
  boolean work(long now) {
    for (Run run : List.copyOf(runs)) {
      if (run.endsAt <= now) {
        if (run.get("kind").equals("poison") && !run.isCancelled) {
          return false;
        }
        runs.remove(run);
        if (!run.isCancelled) {
          reports.add(EngineRig.completion(run.task, "{}"));
        }
      }
    }
    for (AttemptId id : asked.stream().sorted().toList()) {
      if (runs.stream().noneMatch(run -> run.id().equals(id))) {
        asked.remove(id);
        reports.add(new Command.ConfirmEnd(id.task(), id.attempt()));
      }
    }
    return true;
  }

  /** Hands back all that it runs, as it does before an orderly stop. */
  void handBack() {
    for (Run run : runs) {
      reports.add(
          new Command.ReleaseTask(run.task.task(), run.task.attempt(), AttemptProgress.BEGUN));
    }
  }

  /** The process ends, with all that it runs. */
  void die() {
    runs.clear();
    reports.clear();
    asked.clear();
    known.clear();
  }
}
