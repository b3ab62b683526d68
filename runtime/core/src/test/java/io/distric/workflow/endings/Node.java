package io.distric.workflow.endings;

import io.distric.api.InstanceRecord;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An engine with its clock and its worker. */
final class Node {

  final Workflows workflows;

  /** Whether the instance has the mark of an upgraded catalog, and thus the rules of endings. */
  final boolean isMarked;

  PartitionEngine engine;
  long now = EngineRig.START;

  boolean hasRestarted;

  private int session;
  private long index;

  Node(Workflows workflows, boolean isMarked) {
    this.workflows = workflows;
    this.isMarked = isMarked;
    this.engine = new PartitionEngine(0, workflows);
    var _ = apply(new Command.RaiseLevel(PartitionEngine.LEVEL_MAX));
  }

  Applied start() {
    List<Entry.Definition> definitions = workflows.definitions(1);
    Map<String, Long> children = new TreeMap<>();
    definitions.stream().skip(1).forEach(it -> children.put(it.workflow(), 1L));
    String versions = children.isEmpty() ? null : ChildWorkflows.of(children).toText();
    TaggedFields fields = TaggedFields.NONE.with(TaggedFields.Field.CHILD_WORKFLOWS, versions);
    byte[] input = EngineRig.bytes("{\"at\":\"\"}");
    Command.Run run = new Command.Run("rule", workflows.main.id(), 1, input, Options.NONE, fields);
    return apply(
        EngineRig.message("client", "m", List.of(run.marked(isMarked)), List.of()), definitions);
  }

  Applied apply(Command command) {
    return apply(command, List.of());
  }

  private Applied apply(Command command, List<Entry.Definition> definitions) {
    var slots = new Entry.SlotReservation("w", "s" + session, List.of(), 1000);
    index++;
    return engine.apply(
        index, new Entry(now, index, List.of(slots), definitions, List.of(command)));
  }

  /** Returns the command that loses the worker. Later tasks run on another one. */
  Command loseWorker() {
    return new Command.LoseWorkers(List.of("s" + session++), 0);
  }

  List<InstanceRecord> open() {
    return EngineRig.open(engine);
  }

  /** Replaces the engine by one that has read its snapshot. */
  void restart() {
    hasRestarted = true;
    byte[] snapshot = EngineRig.snapshot(engine);
    engine = new PartitionEngine(0, workflows);
    try {
      engine.restore(new ByteArrayInputStream(snapshot));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
