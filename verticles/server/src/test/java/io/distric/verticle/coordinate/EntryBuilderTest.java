package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.EngineLimits;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.coordinate.CommandQueue.Slice;
import io.distric.verticle.coordinate.time.EngineClock;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.EngineGauges;
import io.distric.workflow.state.queue.WaitingDemands;
import io.distric.workflow.state.steps.UnendedList;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class EntryBuilderTest {

  private static final int CATALOG_VERSION = 1;
  private static final Entry.Definition MAIN = new Entry.Definition("main", 1, new byte[1]);

  /** With more waiting tasks, an entry has at most 256 more messages than task results. */
  private static final int FEW_TASKS = 4096;

  private final CommandQueue queue = new CommandQueue();
  private final Workers workers = new Workers(100, StandardStrategies.LEAST_LOADED);
  private final EntryBuilder builder =
      new EntryBuilder(
          NodeConfig.defaults().coordinate(),
          1000,
          new CatalogReference(emptyCatalog()),
          queue,
          workers,
          new EngineClock(InstantSource.system(), System::nanoTime, () -> 0, () -> false),
          new SplittableRandom(1));

  @Test
  void shouldTakeFewNewMessagesWhileManyTasksWait() {
    // given
    Work messages = messages(1000);
    Work results = results(100);
    queue.add(messages);
    queue.add(results);

    // when
    List<Slice> first = next(FEW_TASKS + 1);
    List<Slice> second = next(FEW_TASKS + 1);

    // then
    assertEquals(List.of(new Slice(results, 0, 100), new Slice(messages, 0, 356)), first);
    assertEquals(List.of(new Slice(messages, 356, 612)), second);
  }

  @Test
  void shouldTakeAllMessagesWhileFewTasksWait() {
    // given
    Work messages = messages(1000);
    queue.add(messages);

    // then
    assertEquals(List.of(new Slice(messages, 0, 1000)), next(FEW_TASKS));
  }

  @Test
  void shouldSendADefinitionAgainAfterANewEngineLevel() {
    // given
    var _ = builder.next(state(0, 12), false, false, true);
    builder.definitionsApplied(List.of(MAIN));
    queue.add(
        messages(1, new Command.Run("r", "main", 1, new byte[0], Options.NONE, TaggedFields.NONE)));

    // when
    ProposedEntry start = Objects.requireNonNull(builder.next(state(0, 13), false, false, true));

    // then
    assertEquals(1, EntryCodec.decode(ByteBuffer.wrap(start.bytes())).definitions().size());
  }

  @Test
  void shouldTakeFewSignalsWhileInstancesAreOnDisk() {
    // given
    Command signal = new Command.SendSignal(new UUID(1, 1), "answer", new byte[0], "ann");
    Work signals = new Work.LeaderCommands(Collections.nCopies(1000, signal));
    queue.add(signals);

    // when
    ProposedEntry onDisk = builder.next(state(0, PartitionEngine.LEVEL_MAX), false, true, true);

    // then
    assertEquals(List.of(new Slice(signals, 0, 256)), Objects.requireNonNull(onDisk).slices());
    assertEquals(List.of(new Slice(signals, 256, 1000)), next(0));
  }

  @Test
  void shouldStartNoTasksWhileManyResultsWaitAlsoIfFailuresHaveReplacedThem() {
    // given: more results than one entry takes, which fill the memory
    List<WorkerHello.Slots> slots = List.of(new WorkerHello.Slots("core.echo", 10, 0, true));
    var _ = workers.heartbeat(new WorkerHello("w", "w/1", "a", slots, 10, null, Map.of(), null), 0);
    int count = NodeConfig.defaults().coordinate().entryCommandsMax() + 1;
    long bytes = StorageLimits.openBytesMax(NodeConfig.defaults().coordinate());
    Command result = new Command.CompleteTask(new UUID(1, 1), 1, new byte[(int) (bytes / count)]);
    ReportBatch sent = new ReportBatch(0, "w", "w/1", Collections.nCopies(count, result), "");
    Command failure = new Command.FailTask(new UUID(1, 1), 1, "result_too_large", "", false);
    queue.add(new Work.Reports(sent.with(Collections.nCopies(count, failure)), null, sent));
    EngineGauges state = state(10, PartitionEngine.LEVEL_MAX);

    // when
    ProposedEntry first = Objects.requireNonNull(builder.next(state, false, false, true));
    ProposedEntry last = Objects.requireNonNull(builder.next(state, false, false, false));

    // then
    assertEquals(List.of(), first.reservations());
    assertFalse(last.reservations().isEmpty());
    assertEquals(0, queue.receivedBytes());
  }

  /** Returns the commands of the next entry. */
  private List<Slice> next(int waitingTasks) {
    return Objects.requireNonNull(
            builder.next(state(waitingTasks, PartitionEngine.LEVEL_MAX), false, false, true))
        .slices();
  }

  private static Work messages(int size, Command.Run... runs) {
    Command.AcceptMessage message =
        new Command.AcceptMessage(
            "c",
            "m",
            0,
            null,
            null,
            0,
            CATALOG_VERSION,
            List.of(),
            new byte[0],
            FieldChanges.NONE,
            List.of(runs),
            List.of(),
            Command.AcceptMessage.fields("alice", List.of()));
    return new Work.Messages(
        new EvaluatedBatch(
            "ingest",
            0,
            CATALOG_VERSION,
            new long[size],
            Collections.nCopies(size, message),
            0,
            List.of(),
            new EvaluatedBatch.Relayed(List.of(MAIN), new long[size])),
        0);
  }

  /** Returns task results whose worker expects no reply. */
  private static Work results(int size) {
    Command result = new Command.CompleteTask(new UUID(1, 1), 1, new byte[0]);
    ReportBatch batch = new ReportBatch(0, "w", "w/1", Collections.nCopies(size, result), "");
    return new Work.Reports(batch, null, batch);
  }

  private static ActiveCatalog emptyCatalog() {
    return new ActiveCatalog(
        CATALOG_VERSION,
        new MatcherCompiler(DecoderLimits.STANDARD).compile(Model.EMPTY, CATALOG_VERSION),
        Model.EMPTY,
        Map.of(),
        0,
        List.of());
  }

  private static EngineGauges state(int waitingTasks, int level) {
    return new EngineGauges(
        1,
        0,
        waitingTasks,
        0,
        0,
        0,
        waitingTasks,
        0,
        Long.MAX_VALUE,
        0,
        WaitingDemands.NONE,
        UnendedList.EMPTY,
        0,
        Collections.emptySortedMap(),
        Collections.emptySortedSet(),
        Long.MAX_VALUE,
        Collections.emptySortedMap(),
        0,
        0,
        0,
        Long.MAX_VALUE,
        0,
        0,
        0,
        0,
        level,
        EngineLimits.INITIAL,
        1,
        0);
  }
}
