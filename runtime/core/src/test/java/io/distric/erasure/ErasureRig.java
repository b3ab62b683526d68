package io.distric.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.Erasure;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.config.JournalConfig;
import io.distric.dsl.ast.Options;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.Assignment;
import io.distric.storage.journal.FileHistory;
import io.distric.storage.journal.FileJournal;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Two partitions with journals. A task returns its input, or fails if its type is {@code bad}.
 * After each entry, an engine that was restored from a snapshot must have the same state.
 */
final class ErasureRig implements AutoCloseable {

  final SearchedData data;
  final List<String> requests = new ArrayList<>();

  /** The partition that gets the next messages. */
  int partition = 1;

  /** Number of commands of erasures that are applied before one fails. */
  int commandsLeft = Integer.MAX_VALUE;

  long now = EngineRig.START;

  private final EngineRig workflows = new EngineRig();
  private final List<FileJournal> journals = new ArrayList<>();
  private long index;
  private int erasures;

  ErasureRig(Path folder, String text) throws IOException {
    TestWorld.read(text).forEach(it -> workflows.workflows.put(it.id(), it));
    JournalConfig config = new JournalConfig(64 << 10, 1L << 40, Duration.ofDays(7), true, 1000);
    List<PartitionMachine> machines = new ArrayList<>();
    for (int p = 0; p < 2; p++) {
      journals.add(
          FileJournal.open(folder.resolve("p" + p), p, config, () -> Instant.ofEpochMilli(now)));
      PartitionEngine engine = new PartitionEngine(p, workflows.language());
      machines.add(new PartitionMachine(p, engine, journals.getLast()));
    }
    data = new SearchedData(machines, List.copyOf(journals), new FileHistory(journals, 1000));
    for (int p = 0; p < 2; p++) {
      var _ = apply(p, new Command.RaiseLevel(PartitionEngine.LEVEL_MAX));
    }
  }

  /** Returns a run. The input has single instead of double quotes. */
  Command.Run run(String workflow, String input) {
    Map<String, Long> children = new TreeMap<>();
    workflows.workflows.keySet().forEach(id -> children.put(id, 1L));
    TaggedFields fields =
        TaggedFields.NONE.with(Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    return new Command.Run("rule", workflow, 1, TestWorld.json(input), Options.NONE, fields);
  }

  UUID start(String id, String workflow, String input) {
    return send(id, TaggedFields.NONE, run(workflow, input)).instances().getFirst();
  }

  Outcome.Accepted send(String id, TaggedFields fields, Command.Run... runs) {
    return send("shop", id, fields, runs);
  }

  Outcome.Accepted send(String client, String id, TaggedFields fields, Command.Run... runs) {
    byte[] payload = runs.length == 0 ? TestWorld.json("{}") : runs[0].input();
    return (Outcome.Accepted)
        apply(
                partition,
                new Command.AcceptMessage(
                    client,
                    id,
                    id.hashCode(),
                    null,
                    null,
                    now,
                    1,
                    List.of("rule"),
                    payload,
                    FieldChanges.NONE,
                    List.of(runs),
                    List.of(),
                    fields))
            .outcomes()
            .getFirst();
  }

  /** Applies a command, and runs tasks until none is left. */
  Applied apply(int to, Command command) {
    PartitionEngine engine = data.machines().get(to).engine();
    List<Entry.Definition> definitions =
        workflows.workflows.keySet().stream()
            .filter(id -> !engine.hasDefinition(id, 1))
            .map(id -> new Entry.Definition(id, 1, EngineRig.bytes("{}")))
            .toList();
    Entry entry =
        new Entry(++now, ++index, List.of(EngineRig.WORKER), definitions, List.of(command));
    byte[] bytes = EntryCodec.encode(entry, EntryCodec.FORMAT_2);
    PartitionEngine restored = restored(to);
    Applied applied = (Applied) data.machines().get(to).apply(index, ByteBuffer.wrap(bytes));
    restored.apply(index, EntryCodec.decode(ByteBuffer.wrap(bytes)));
    assertArrayEquals(EngineRig.snapshot(engine), EngineRig.snapshot(restored));
    applied.assignments().forEach(task -> apply(to, answer(task)));
    return applied;
  }

  private PartitionEngine restored(int of) {
    PartitionEngine restored = new PartitionEngine(of, workflows.language());
    try {
      byte[] snapshot = EngineRig.snapshot(data.machines().get(of).engine());
      restored.restore(new ByteArrayInputStream(snapshot));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return restored;
  }

  private Command answer(Assignment task) {
    requests.add(task.type());
    String input = EngineRig.text(task.input());
    return task.type().equals("bad")
        ? new Command.FailTask(task.task(), task.attempt(), "declined", input, false)
        : EngineRig.completion(task, input);
  }

  Eraser eraser(Erasure.Kind kind, String name, String value) {
    return new Eraser(
        data,
        Erasure.of("e" + erasures++, kind, name, value, "key", now),
        kind == Erasure.Kind.SUBJECT
            ? new ErasureSearch.Subject(
                _ -> false, it -> value.equals(it.text(Field.SUBJECT)), (_, _) -> false)
            : ErasureSearch.Subject.NONE,
        FoundIds.NONE,
        (to, command) -> {
          if (commandsLeft-- == 0) {
            throw new IOException("the leader is gone");
          }
          if (apply(to, command).outcomes().getFirst() instanceof Outcome.Rejection refusal) {
            throw new IOException(refusal.message());
          }
        });
  }

  Findings erase(Erasure.Kind kind, String name, String value)
      throws IOException, InterruptedException {
    Eraser eraser = eraser(kind, name, value);
    Findings found = eraser.search(false);
    assertTrue(found.open().isEmpty());
    eraser.erase(found);
    return found;
  }

  /** Returns whether all partitions hide an instance. */
  boolean hides(UUID instance) {
    return data.machines().stream()
        .allMatch(it -> it.engine().erasures().hidden().contains(instance));
  }

  /** Returns the snapshots of all partitions as a text. */
  String state() {
    StringBuilder all = new StringBuilder();
    for (PartitionMachine machine : data.machines()) {
      all.append(new String(EngineRig.snapshot(machine.engine()), StandardCharsets.ISO_8859_1));
    }
    return all.toString();
  }

  @Override
  public void close() throws IOException {
    for (FileJournal journal : journals) {
      journal.close();
    }
  }
}
