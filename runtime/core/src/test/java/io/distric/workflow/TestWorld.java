package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the workflow {@code main} of a text against a server that honours idempotency keys: a known
 * key gets the stored answer and has no effect. A request is named by its step and the values of
 * its input, such as {@code pay ann}. After each entry, an engine that was restored from a snapshot
 * must have the same state.
 */
public final class TestWorld {

  public final EngineRig rig = new EngineRig();

  /** The requests that had an effect. */
  public final List<String> effects = new ArrayList<>();

  /** All requests, also repeated and failed ones. */
  public final List<String> requests = new ArrayList<>();

  /** The task id and the number of the attempt of each request. */
  public final List<String> attempts = new ArrayList<>();

  /** The idempotency key of the last request with a name. */
  public final Map<String, String> keys = new HashMap<>();

  /** Error codes of requests that fail. With {@code timeout}, they have their effect. */
  public final Map<String, String> failing = new HashMap<>();

  /** The same for single attempts. Each code is used once. */
  public final Map<String, ArrayDeque<String>> failingInTurn = new HashMap<>();

  /** Answers to requests whose keys the server ignores. */
  public final Map<String, String> reads = new HashMap<>();

  /** A step whose running attempts get no answer until this field changes. */
  public String unanswered = "";

  private final Map<String, String> answers = new HashMap<>();
  private final ArrayDeque<Assignment> running = new ArrayDeque<>();
  private final Map<UUID, InstanceRecord> ended = new HashMap<>();
  private @Nullable UUID instance;
  private long version = 1;

  public TestWorld(String workflows) {
    this(workflows, EngineFeature.LEVEL_MAX);
  }

  public TestWorld(String workflows, int level) {
    define(workflows);
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));
  }

  /** Creates a world whose starts come from an upgraded catalog. */
  public static TestWorld upgraded(String workflows) {
    TestWorld world = new TestWorld(workflows);
    world.rig.marksStarts = true;
    return world;
  }

  private void define(String workflows) {
    read(workflows).forEach(it -> rig.workflows.put(it.id(), it));
  }

  public static List<Workflow> read(String workflows) {
    ReadResult read = new SourceReader().read(new SourceText("test.distric", workflows));
    assertEquals(List.of(), read.diagnostics());
    WorkflowConstants constants = new WorkflowConstants(read.model());
    return read.model().workflows().stream().map(constants::bind).toList();
  }

  /** Starts an instance, and runs its tasks. The input has single instead of double quotes. */
  public void start(String input) {
    start(input, TaggedFields.NONE);
  }

  /** Starts the instance again, which must have ended. A dead letter is not undone. */
  public void restart(String input) {
    InstanceRecord source = rig.engine.forNewStart(instance()).orElseGet(this::end);
    start(input, Starter.ofRetry(source.fields(), "otto"));
  }

  private void start(String input, TaggedFields more) {
    Map<String, Long> children = new TreeMap<>();
    rig.workflows.keySet().forEach(id -> children.put(id, 1L));
    TaggedFields fields =
        more.with(TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    Command.Run run = new Command.Run("rule", "main", 1, json(input), Options.NONE, fields);
    String id = "m" + rig.log.size();
    instance = EngineRig.instance(run(EngineRig.message("client", id, List.of(run), List.of())));
  }

  public UUID instance() {
    return Objects.requireNonNull(instance);
  }

  /** Returns the last record of the instance, which must have ended. */
  public InstanceRecord end() {
    return record(instance());
  }

  public InstanceRecord record(UUID id) {
    return Objects.requireNonNull(ended.get(id), "the instance has not ended");
  }

  /** Returns the status of the instance, and the code of its error if it has one. */
  public String status() {
    return end().status().word() + (end().error() == null ? "" : " " + end().error().code());
  }

  public String error() {
    return Objects.requireNonNull(end().error()).message();
  }

  public String output() {
    return EngineRig.text(Objects.requireNonNull(end().output())).replace('"', '\'');
  }

  /** Lets all requests succeed, and retries the instance. */
  public void repairAndRetry(@Nullable String from) {
    failing.clear();
    retry(from);
  }

  public void retry(@Nullable String from) {
    ended.remove(instance());
    Applied applied = run(new Command.RetryInstance(instance(), Retry.from(from)));
    assertEquals(List.of(Outcome.Done.DONE), applied.outcomes());
  }

  /** Moves the instance to new versions of all workflows. */
  public Outcome move(String workflows) {
    return move(workflows, Requester.UNKNOWN);
  }

  /** Moves the instance for a client. */
  public Outcome move(String workflows, Requester requester) {
    define(workflows);
    version++;
    List<Entry.Definition> definitions = new ArrayList<>();
    for (String id : rig.workflows.keySet()) {
      int position = id.equals("main") ? 0 : definitions.size();
      definitions.add(position, new Entry.Definition(id, version, EngineRig.bytes("{}")));
    }
    return rig.apply(
            new Command.MoveInstance(instance(), version, definitions, requester, MoveOptions.NONE))
        .outcomes()
        .getFirst();
  }

  /** Adds a version of all workflows, and returns its definitions. The old versions stay. */
  public List<Entry.Definition> nextVersion(String workflows) {
    version++;
    List<Entry.Definition> definitions = new ArrayList<>();
    for (Workflow workflow : read(workflows)) {
      rig.versions.put(workflow.id() + "@" + version, workflow);
      int position = workflow.id().equals("main") ? 0 : definitions.size();
      definitions.add(
          position, new Entry.Definition(workflow.id(), version, EngineRig.bytes("{}")));
    }
    return definitions;
  }

  /** Lets time pass, and runs the tasks that follow. */
  public void advance(long millis) {
    rig.now += millis;
    run(new Command.Advance());
  }

  /** Applies a command, and runs tasks until none is left. */
  public Applied run(Command command) {
    Applied applied = apply(command);
    for (Assignment task = next(); task != null; task = next()) {
      running.remove(task);
      apply(answer(task));
    }
    return applied;
  }

  private @Nullable Assignment next() {
    return running.stream().filter(it -> !it.step().equals(unanswered)).findFirst().orElse(null);
  }

  private Command answer(Assignment task) {
    String values = EngineRig.text(task.input()).replaceAll("\"\\w+\":|[{}\"]", "");
    String request = (task.step() + " " + values.replace(',', ' ')).strip();
    requests.add(request);
    attempts.add(task.task() + " " + task.attempt());
    keys.put(request, task.idempotencyKey());
    ArrayDeque<String> codes = failingInTurn.get(request);
    String code = codes == null || codes.isEmpty() ? failing.get(request) : codes.remove();
    if (!reads.containsKey(request)
        && !answers.containsKey(task.idempotencyKey())
        && (code == null || code.equals("timeout"))) {
      effects.add(request);
      answers.put(task.idempotencyKey(), "{'id':" + effects.size() + "}");
    }
    if (code != null) {
      return new Command.FailTask(task.task(), task.attempt(), code, request + " failed", false);
    }
    String answer = reads.getOrDefault(request, answers.get(task.idempotencyKey()));
    return new Command.CompleteTask(task.task(), task.attempt(), json(answer));
  }

  private Applied apply(Command command) {
    PartitionEngine restored = rig.restored();
    Applied applied = rig.apply(command);
    restored.apply(rig.log.size(), EntryCodec.decode(ByteBuffer.wrap(rig.log.getLast())));
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(restored));
    assertEquals(rig.engine.gauges(), restored.gauges());
    running.addAll(applied.assignments());
    running.removeIf(task -> applied.cancellations().contains(task.task()));
    applied.finished().forEach(record -> ended.put(record.id(), record));
    return applied;
  }

  public static byte[] json(String text) {
    return EngineRig.bytes(text.replace('\'', '"'));
  }
}
