package io.distric.verticle.authoring;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.WorkflowCalls;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.testing.WorkflowTrials.Answer;
import io.distric.dsl.testing.WorkflowTrials.Answers;
import io.distric.dsl.testing.WorkflowTrials.Start;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.task.TaskDuration;
import io.distric.task.TaskRunner;
import io.distric.task.TaskThread;
import io.distric.workflow.Applied;
import io.distric.workflow.BadDefinitionException;
import io.distric.workflow.Outcome;
import io.distric.workflow.PartitionEngine;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.UUID;

/** One run of a workflow in a test. Confined to one thread. */
final class EngineTrial {

  /** Limit for workflows that never end. */
  private static final int ENTRIES_MAX = 100_000;

  private static final long VERSION = 1;
  private static final String SLEEP = "core.sleep";
  private static final String TIMEOUT = "timeout";
  private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);

  /** A worker that has enough slots for all tasks. */
  private static final List<Entry.SlotReservation> RESERVATIONS =
      List.of(new Entry.SlotReservation("test", "test", List.of(), 1000));

  private final Map<String, Workflow> workflows;

  /** Runs tasks without a mock. */
  private final TaskRunner core;

  private final PartitionEngine engine =
      new PartitionEngine(0, definition -> read(definition.workflow()));
  private final PriorityQueue<Report> reports =
      new PriorityQueue<>(Comparator.comparingLong(Report::at).thenComparingLong(Report::number));
  private final Start start;
  private final Answers mocks;

  private final TrialSteps steps;

  /** Versions of the workflows that the tested one can start. */
  private final ChildWorkflows children;

  /** For each general error code, such as {@code http_5xx}: the exact code of its last failure. */
  private final Map<String, String> exactCodes = new TreeMap<>();

  private long now;
  private long index;

  EngineTrial(Map<String, Workflow> workflows, TaskRunner core, Start start, Answers mocks) {
    this.workflows = workflows;
    this.core = core;
    this.start = start;
    this.mocks = mocks;
    this.now = start.now();
    this.steps = new TrialSteps(workflows, start.workflow());
    Map<String, Long> versions = new TreeMap<>();
    WorkflowCalls.reachable(read(start.workflow()), id -> Optional.ofNullable(workflows.get(id)))
        .forEach(id -> versions.put(id, VERSION));
    this.children = ChildWorkflows.of(versions);
  }

  /**
   * The result of a task, or a signal, and the time when the engine gets it. The number gives the
   * order of reports with the same time.
   */
  private record Report(long at, long number, Command command) {}

  private Workflow read(String id) {
    Workflow workflow = workflows.get(id);
    if (workflow == null) {
      throw new BadDefinitionException("there is no workflow '" + id + "'");
    }
    return workflow;
  }

  Trial runToEnd() throws UntestableException {
    // A new engine behaves like an old release (level 1), which does not support loops.
    apply(List.of(new Command.RaiseLevel(PartitionEngine.LEVEL_MAX)));
    Applied applied = apply(List.of(message()));
    if (applied.outcomes().getFirst() instanceof Outcome.Rejection(_, String why)) {
      throw new UntestableException(why);
    }
    UUID instance = ((Outcome.Accepted) applied.outcomes().getFirst()).instances().getFirst();
    while (true) {
      for (TrialSteps.Waiting waiting : steps.follow(applied.events())) {
        signal(waiting);
      }
      for (InstanceRecord finished : applied.finished()) {
        if (finished.id().equals(instance)) {
          return ended(finished);
        }
      }
      for (Assignment assignment : applied.assignments()) {
        reports.add(report(assignment));
      }
      if (index > ENTRIES_MAX) {
        throw new UntestableException(
            "it seems to run without end; check its loops and the retries of its tasks");
      }
      applied = apply(next());
      if (applied.outcomes().getFirst() instanceof Outcome.Rejection(var reason, String why)
          && reason == Outcome.Reason.BAD_PAYLOAD) {
        throw new UntestableException(why + "; correct the mock");
      }
    }
  }

  /**
   * Sends the signal of a mock. Sends nothing if the error of the mock is {@code timeout}, so that
   * the step times out.
   */
  private void signal(TrialSteps.Waiting waiting) throws UntestableException {
    String step = waiting.step().id();
    Map.Entry<String, Answer> mocked = mockedSignal(waiting);
    Answer answer = mocked.getValue();
    if (answer.fault().isEmpty()) {
      reports.add(
          report(
              now,
              new Command.SendSignal(
                  waiting.instance(),
                  mocked.getKey(),
                  answer.result(),
                  "test",
                  null,
                  null,
                  waiting.step().answer().roles())));
    } else if (!answer.fault().get().equals(TIMEOUT) || waiting.step().timeout().isEmpty()) {
      throw new UntestableException(
          answer.fault().get().equals(TIMEOUT)
              ? "'%s' cannot time out, because it has no timeout; add one, or change the mock"
                  .formatted(step)
              : "the mock of the signal '%s' can only have the error \"timeout\""
                  .formatted(mocked.getKey()));
    }
  }

  /** Returns the name and the mock of the signal for a step. Prefers a mock with a result. */
  private Map.Entry<String, Answer> mockedSignal(TrialSteps.Waiting waiting)
      throws UntestableException {
    String step = waiting.step().id();
    Optional<Answer> own = mocks.next(waiting.workflow() + "." + step);
    if (own.isPresent()) {
      return Map.entry(waiting.signal(), own.get());
    }
    Map.Entry<String, Answer> found = null;
    for (String name : waiting.step().signals()) {
      if (found == null || found.getValue().fault().isPresent()) {
        found = mocks.next(name).map(answer -> Map.entry(name, answer)).orElse(found);
      }
    }
    if (found == null) {
      throw new UntestableException(
          "'%s' waits for the signal '%s', which has no mock; add mock %s => …"
              .formatted(step, waiting.signal(), waiting.signal()));
    }
    return found;
  }

  private Command message() {
    return new Command.AcceptMessage(
        "test",
        "test",
        0,
        null,
        null,
        start.now(),
        1,
        List.of(start.rule()),
        start.message(),
        FieldChanges.NONE,
        List.of(
            new Command.Run(
                start.rule(),
                start.workflow(),
                VERSION,
                start.input(),
                start.options(),
                TaggedFields.NONE.with(TaggedFields.Field.CHILD_WORKFLOWS, children.toText()))),
        List.of(),
        TaggedFields.NONE);
  }

  private Applied apply(List<Command> commands) {
    // The definitions are empty, because the engine gets the workflows from read().
    List<Entry.Definition> definitions = new ArrayList<>();
    if (!engine.hasDefinition(start.workflow(), VERSION)) {
      definitions.add(new Entry.Definition(start.workflow(), VERSION, NOTHING));
      children
          .versions()
          .forEach((id, version) -> definitions.add(new Entry.Definition(id, version, NOTHING)));
    }
    index++;
    return engine.apply(index, new Entry(now, index, RESERVATIONS, definitions, commands));
  }

  /** Returns the next commands and advances the time to them. */
  private List<Command> next() throws UntestableException {
    long timer = engine.gauges().nextTimer();
    Report report = reports.peek();
    if (engine.gauges().readyTasks() > 0) {
      return List.of(new Command.Advance());
    }
    if (report == null && timer == Long.MAX_VALUE) {
      throw new UntestableException(
          "it does not end: no task runs, and no signal or time is due; check what its steps wait"
              + " for. Started steps: "
              + steps.started());
    }
    if (report == null || timer < report.at()) {
      now = Math.max(now, timer);
      return List.of(new Command.Advance());
    }
    now = Math.max(now, report.at());
    return List.of(reports.remove().command());
  }

  private Report report(Assignment assignment) throws UntestableException {
    Optional<Answer> answer =
        mocks
            .next(steps.workflow(assignment.task()) + "." + assignment.step())
            .or(() -> connectionMock(assignment))
            .or(() -> mocks.next(assignment.type()));
    if (answer.isPresent()) {
      return report(now, command(assignment, answer.get()));
    }
    if (TaskDescriptions.types(TaskDescription.Origin.RESERVED).contains(assignment.type())
        && core.thread(assignment.type()) == TaskThread.EVENT_LOOP) {
      return report(now, run(assignment));
    }
    if (assignment.type().equals(SLEEP)) {
      return sleepReport(assignment);
    }
    throw new UntestableException(
        "task '%s' is of type %s, which has no mock and is no core task; add mock %s => …"
            .formatted(assignment.step(), assignment.type(), assignment.type()));
  }

  private Optional<Answer> connectionMock(Assignment assignment) {
    return Optional.ofNullable(assignment.references().connection())
        .flatMap(connection -> mocks.next(connection.name()));
  }

  /** Runs a core task. Its secrets have the value that results show in their place. */
  private Command run(Assignment assignment) {
    return core.run(
        assignment.with(assignment.deadline(), assignment.input(), TaskReferences.NONE));
  }

  private Report report(long at, Command command) {
    // The number increases with each report, because an entry removes one at most.
    return new Report(at, reports.size() + index, command);
  }

  private Command command(Assignment assignment, Answer answer) {
    if (answer.fault().isEmpty()) {
      return new Command.CompleteTask(assignment.task(), assignment.attempt(), answer.result());
    }
    Command.FailTask failure =
        core.failure(
            assignment, answer.fault().get(), "the test's mock of " + assignment.type() + " fails");
    exactCodes.put(failure.code(), failure.exactCode());
    return failure;
  }

  private Report sleepReport(Assignment assignment) {
    Object given =
        new JsonObject(new String(assignment.input(), StandardCharsets.UTF_8)).getValue("duration");
    Optional<Duration> duration =
        TaskDuration.parse(given instanceof Number n ? new BigDecimal(n.toString()) : given);
    return duration.isPresent()
        ? report(
            now + duration.get().toMillis(),
            new Command.CompleteTask(assignment.task(), assignment.attempt(), NOTHING))
        : report(now, run(assignment));
  }

  private Trial ended(InstanceRecord instance) {
    byte[] output = instance.output();
    return new Trial.Ended(
        ending(instance.status()),
        output == null ? Value.Missing.MISSING : Json.trusted(output),
        Optional.ofNullable(instance.error())
            .map(
                error ->
                    new Trial.Cause(
                        error.code(),
                        exactCodes.getOrDefault(error.code(), error.code()),
                        error.message())),
        List.copyOf(steps.started()));
  }

  private static Optional<Test.Ending> ending(Status status) {
    return switch (status) {
      case COMPLETED -> Optional.of(Test.Ending.COMPLETED);
      case FAILED -> Optional.of(Test.Ending.FAILED);
      case COMPENSATED -> Optional.of(Test.Ending.COMPENSATED);
      case PENDING, RUNNING, COMPENSATING, CANCELLED, SKIPPED -> Optional.empty();
    };
  }
}
