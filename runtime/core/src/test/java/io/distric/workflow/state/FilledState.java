package io.distric.workflow.state;

import static io.distric.workflow.EngineRig.bytes;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;

import io.distric.catalog.runs.MatchedSignals;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.command.FieldChanges;
import io.distric.command.LogLines;
import io.distric.command.MessageSignals;
import io.distric.command.Pause;
import io.distric.command.PlannedTime;
import io.distric.command.Reach;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.TaskLimit;
import io.distric.dsl.ast.Options;
import io.distric.dsl.match.Matches;
import io.distric.dsl.value.Value;
import io.distric.protocol.Assignment;
import io.distric.task.api.TaskLog;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** An engine in which every part of the state has content. */
public final class FilledState {

  public final EngineRig rig =
      new EngineRig(flow("f", task("a").type("mail"), task("b").after("a")));
  public final UUID open;
  public final UUID failed;

  /** Each part is filled from the engine level that has introduced it. */
  private final int level;

  public FilledState(int level) {
    this.level = level;
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));
    rig.apply(new Command.LimitTasks("mail", new TaskLimit(100, 1000, 40), 2));
    failed = startAndFail();
    open = EngineRig.instance(rig.start("f", "{}"));
    change(1);
  }

  /** Changes every part of the state. Each call needs a higher round. */
  void change(int round) {
    rig.now += 10;
    long offset = 10L * round;
    RefusedRecord refused = new RefusedRecord("topic", offset + 1, 0, "DC-1001", "not JSON");
    Entry.Definition next = new Entry.Definition("f", 1 + round, bytes("{}"));
    rig.apply(
        new Command.SetValue("hook", bytes("value " + round), null),
        new Command.AdvanceSource("topic", offset + 2, List.of(refused)),
        new Command.AdvanceSource("topic", offset + 3, List.of(refused)),
        message(
            "r" + round, Field.SOURCE_OFFSET, new SourceOffset("topic", 0, offset + 5).toText()),
        message("p" + round, Field.PLANNED_TIME, new PlannedTime("nightly", round).toText()),
        new Command.MoveInstance(open, next.version(), List.of(next)),
        new Command.MoveInstance(failed, next.version(), List.of(next)));
    var _ = startAndFail();
    if (level >= 9) {
      rig.reservations = List.of(EngineRig.WORKER.withLease(10_000));
      rig.apply(new Command.CancelInstance(EngineRig.instance(rig.start("f", "{}")), "hangs"));
      rig.reservations = List.of(EngineRig.WORKER);
    }
    if (level >= 6) {
      LogLines.Builder lines = new LogLines.Builder();
      lines.add(rig.now, TaskLog.Level.WARN, "after the end of the instance");
      rig.apply(new Command.CompleteTask(new UUID(round, 1), 1, bytes("{}"), lines.build()));
    }
    if (level >= 6) {
      var early =
          new MessageSignals.RuleSignal("rule", "f", "go", "key", bytes("{}"), 1000, Reach.ONE);
      MessageSignals signals = new MessageSignals(List.of(early), List.of("finance"), 1 << 20);
      rig.apply(message("s" + round, signals.addTo(TaggedFields.NONE)));
    }
    if (level >= 7) {
      rig.apply(
          new Command.PauseWork(new Pause.Target(Pause.Kind.CONNECTION, "c" + round), "why", "ann"),
          new Command.LimitConnection("c" + round, new TaskLimit(5, 1000, 2), 2));
    }
    if (level >= 7) {
      rig.apply(message("w" + round, Field.ID_DAYS, Integer.toString(round)));
    }
    if (level >= 7) {
      start("c" + round, 1, Field.COOLDOWN, "60000");
    }
    useKey(round);
    answerAsBusyPartner(round);
    holdConnection(round);
    if (level >= 8) {
      Erasure erasure = Erasure.of("e" + round, Erasure.Kind.LABEL, "customer", "c", "k", rig.now);
      var target = new ErasureTarget(ErasureTarget.Kind.MESSAGE, new UUID(rig.now, round));
      rig.apply(new Command.Erase(erasure, List.of(target)));
    }
    if (level >= 7) {
      // One entry cannot cancel so many instances, so the rest is stored.
      String key = "b" + round;
      start(key, 210, Field.STARTS_AT, Long.toString(rig.now + 60_000));
      var cancel =
          MatchedSignals.of(new Matches.Cancel("rule", "f", new Value.Text(key), Map.of()));
      MessageSignals signals = new MessageSignals(List.of(cancel), List.of(), 0);
      rig.apply(message("x" + round, signals.addTo(TaggedFields.NONE)));
    }
  }

  private void useKey(int round) {
    if (level >= 11) {
      String once = "workflow once { key input.id with { once: 1d }  finish done: {} }";
      rig.workflows.put("once", TestWorld.read(once).getFirst());
      rig.start("once", "{\"id\":" + round + "}");
    }
  }

  private void answerAsBusyPartner(int round) {
    if (level >= 12) {
      String call = "workflow call { task a: http.get { url: input.url } }";
      rig.workflows.put("call", TestWorld.read(call).getFirst());
      String input = "{\"url\":\"https://host" + round + ".test\"}";
      for (int i = 0; i < 8; i++) {
        rig.start("call", input);
      }
      rig.apply(EngineRig.completion(only(rig.start("call", input)), "{}"));
    }
  }

  private void holdConnection(int round) {
    if (level >= 13) {
      String name = "ask" + round;
      String ask =
          "workflow NAME { task a: http.get { connection: \"NAME\" } with { retry: { attempts: 3 }"
              + " } }";
      rig.workflows.put(name, TestWorld.read(ask.replace("NAME", name)).getFirst());
      Assignment task = only(rig.start(name, "{}"));
      rig.apply(
          new Command.FailTask(task.task(), 1, "http_4xx", "http_429", "busy", true, 5000, ""));
    }
  }

  /** Starts instances with a business key and another field. */
  private void start(String key, int count, Field field, String value) {
    TaggedFields fields = TaggedFields.NONE.with(Field.BUSINESS_KEY, key).with(field, value);
    Command.Run run = new Command.Run("rule", "f", 1, bytes("{}"), Options.NONE, fields);
    rig.apply(EngineRig.message("client", key, Collections.nCopies(count, run), List.of()));
  }

  private UUID startAndFail() {
    Applied started = rig.start("f", "{}");
    rig.fail(only(started), "no_luck", false);
    return EngineRig.instance(started);
  }

  private static Command message(String id, Field field, String value) {
    return message(id, TaggedFields.NONE.with(field, value));
  }

  private static Command message(String id, TaggedFields fields) {
    Command.Run run = new Command.Run("rule", "f", 1, bytes("{}"), Options.NONE, TaggedFields.NONE);
    return new Command.AcceptMessage(
        "client",
        id,
        1,
        null,
        null,
        EngineRig.START,
        1,
        List.of("rule"),
        bytes("{}"),
        FieldChanges.NONE,
        List.of(run),
        List.of(),
        fields);
  }
}
