package io.distric.qa.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Options;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.ReplyBatch;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of one partition, beside a replica of another one that the test brings up to date. */
final class KeyLookupsTest {

  private static final int LEVEL = EngineFeature.LEVEL_MAX;
  private static final int CONNECTION = -1;
  private static final long KEY = new SoughtKey("order", "a", "a", null).hash();
  private static final byte[] SOURCE =
      """
      {"id": "order", "key": {"ref": "input.id"}, "once": "1d",
       "tasks": [{"id": "t", "wait": {"signal": "go"}}]}
      """
          .getBytes(UTF_8);
  private static final List<Entry.Definition> ORDER =
      List.of(new Entry.Definition("order", 1, SOURCE));

  private final Vertx vertx = Vertx.vertx();
  private final PartitionMachine own = machine(0);
  private final PartitionMachine other = machine(1);
  private final ScriptedGroup group = new ScriptedGroup(own);
  private final BlockingQueue<CompletableFuture<Boolean>> rounds = new LinkedBlockingQueue<>();
  private final BlockingQueue<Object> replies = new LinkedBlockingQueue<>();

  @AfterEach
  void stop() {
    vertx.close().await();
    group.close();
  }

  @Test
  void shouldSkipAKeyThatTheReplicaGetsDuringTheConfirmation() throws Exception {
    // given
    lead();
    send(start("m", "a"));
    CompletableFuture<Boolean> round = next(rounds);
    UUID first = startInOther("a");

    // when
    round.complete(true);

    // then
    assertEquals(List.of(first), receipt().instances());
    assertEquals(0, own.gauges().openInstances());
  }

  @Test
  void shouldStartNothingIfTheOtherPartitionDoesNotAnswer() throws Exception {
    // given
    lead();
    send(start("m", "a"));

    // when
    next(rounds).complete(false);

    // then
    assertEquals(503, assertInstanceOf(Problem.class, next(replies)).status());
    assertEquals(0, own.gauges().openInstances());
    answerInOrder(next(rounds));
    send(start("m", "a"));
    next(rounds).complete(true);
    assertEquals(1, receipt().instances().size());
  }

  @Test
  void shouldLetNoMessageWaitWhileTheOtherPartitionStaysSilent() throws Exception {
    // given
    lead();
    send(start("1", "a"));
    next(rounds).complete(false);
    assertInstanceOf(Problem.class, next(replies));
    next(rounds).complete(false);
    var _ = next(rounds);

    // when
    send(start("2", "b"));
    send(TestBatches.of("3", 1, input("none"), List.of()));

    // then
    assertEquals(503, assertInstanceOf(Problem.class, next(replies)).status());
    assertEquals("3", receipt().messageId());
    assertTrue(rounds.isEmpty());
  }

  @Test
  void shouldRepeatTheFirstAnswerIfTheOtherPartitionDoesNotAnswer() throws Exception {
    // given
    lead();
    send(start("m", "a"));
    next(rounds).complete(true);
    Receipt first = receipt();

    // when
    send(start("m", "a"));
    next(rounds).complete(false);

    // then
    Receipt second = receipt();
    assertTrue(second.duplicate());
    assertEquals(first.instances(), second.instances());
  }

  @Test
  void shouldKeepTheOrderAndLetLaterBatchesShareTheNextRound() throws Exception {
    // given
    lead();
    send(start("1", "a"));
    CompletableFuture<Boolean> round = next(rounds);
    send(TestBatches.of("2", 1, input("none"), List.of()));
    send(start("3", "b"));
    send(start("4", "c"));
    awaitDelivery();

    // when
    round.complete(true);
    assertEquals("1", receipt().messageId());
    UUID first = startInOther("c");
    next(rounds).complete(true);

    // then
    assertEquals("2", receipt().messageId());
    assertEquals("3", receipt().messageId());
    assertEquals(List.of(first), receipt().instances());
    assertTrue(rounds.isEmpty());
  }

  @Test
  void shouldLetAMessageOfAnotherConnectionPassAWaitingStart() throws Exception {
    // given
    lead();
    send(start("1", "a"));
    var _ = next(rounds);

    // when
    send(TestBatches.of("2", 1, input("none"), List.of()), CONNECTION - 1);

    // then
    assertEquals("2", receipt().messageId());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, Long.MAX_VALUE})
  void shouldWaitForAKeyThatTheOtherPartitionHasClaimed(long rank) throws Exception {
    // given
    lead();
    applyInOther(List.of(new KeyClaim(1, rank, Set.of(KEY)).toCommand()));
    send(start("m", "a"));
    CompletableFuture<Boolean> round = next(rounds);
    assertTrue(claims(), "the claim is stored before the others are asked");
    round.complete(true);
    round = next(rounds);
    assertEquals(rank > 0, claims());

    // when
    UUID first = startInOther("a");
    round.complete(true);

    // then
    assertEquals(List.of(first), receipt().instances());
    EntriesTest.await(() -> !claims());
  }

  @Test
  void shouldRemoveTheClaimOfAFormerLeader() {
    // given
    lead();

    // when
    Command claim = new KeyClaim(1, 1, Set.of(KEY)).toCommand();
    submit(List.of(), claim);

    // then
    EntriesTest.await(() -> !claims());
  }

  @Test
  void shouldClaimAKeyAgainIfThePartitionHasDroppedTheDefinition() throws Exception {
    // given
    lead();
    send(start("1", "a"));
    next(rounds).complete(true);
    submit(List.of(), new Command.CancelInstance(receipt().instances().getFirst(), "test"));
    List<Entry.Definition> newer =
        LongStream.rangeClosed(2, 2 + EngineLimits.INITIAL.definitionsIdleMax())
            .mapToObj(version -> new Entry.Definition("order", version, SOURCE))
            .toList();
    submit(newer, new Command.Advance());
    assertFalse(own.engine().hasDefinition("order", 1));

    // when
    send(start("2", "b"));
    next(rounds).complete(true);
    next(rounds).complete(true);

    // then
    assertEquals("2", receipt().messageId());
    assertEquals(1, own.gauges().openInstances());
  }

  @Test
  void shouldNotWaitForTheConfirmationAfterLosingTheLeadership() throws Exception {
    // given
    lead();
    send(start("m", "a"));
    var _ = next(rounds);

    // when
    group.lead(false);

    // then
    assertEquals(503, assertInstanceOf(Problem.class, next(replies)).status());
  }

  private static PartitionMachine machine(int partition) {
    PartitionEngine engine = new PartitionEngine(partition, DefinitionReader::read);
    return new PartitionMachine(partition, engine, new NoJournal());
  }

  private void lead() {
    LocalCodec.register(vertx.eventBus());
    vertx.eventBus().<ReplyBatch>localConsumer("ingest", it -> replies.addAll(it.body().replies()));
    MeterRegistry registry = new SimpleMeterRegistry();
    CoordinateVerticle verticle =
        new CoordinateVerticle(
            ConfigLoader.with(Map.of()),
            0,
            own,
            group,
            EntriesTest.catalog(),
            () -> false,
            () -> false,
            () -> LEVEL,
            new ClusterCursors("c1"),
            PartitionChoice.withoutFields(),
            new OtherPartitions(0, List.of(own, other), _ -> beginRound()),
            StandardStrategies.LEAST_LOADED,
            registry,
            Tracing.OFF);
    vertx.deployVerticle(verticle).await();
    group.lead(true);
    EntriesTest.await(() -> own.gauges().level() == LEVEL && verticle.isReady());
  }

  private CompletableFuture<Boolean> beginRound() {
    CompletableFuture<Boolean> round = new CompletableFuture<>();
    rounds.add(round);
    return round;
  }

  /** Confirms a round, so that the leader knows of it before it gets the next batch. */
  private void answerInOrder(CompletableFuture<Boolean> round) {
    awaitDelivery();
    round.complete(true);
  }

  /** Stores a key without a mark, as the entries of an older log do. */
  private UUID startInOther(String key) {
    applyInOther(List.of(new Command.RaiseLevel(EngineFeature.LEVEL_WORKING - 1)));
    Outcome outcome = applyInOther(List.copyOf(start("first", key).messages()));
    return assertInstanceOf(Outcome.Accepted.class, outcome).instances().getFirst();
  }

  private Outcome applyInOther(List<Command> commands) {
    long index = other.gauges().index() + 1;
    Entry entry = new Entry(1, index, List.of(), ORDER, commands);
    return other.engine().apply(index, entry).outcomes().getFirst();
  }

  /** Writes an entry that the leader does not know of. */
  private void submit(List<Entry.Definition> definitions, Command command) {
    Entry entry = new Entry(0, 1, List.of(), definitions, List.of(command));
    group.submit(EntryCodec.encode(entry, EntryCodec.FORMAT_2)).join();
  }

  private boolean claims() {
    return KeyClaim.in(own.engine().values()) != null;
  }

  private static EvaluatedBatch start(String id, String key) {
    Command.Run run = new Command.Run("r", "order", 1, input(key), Options.NONE, TaggedFields.NONE);
    return TestBatches.of(id, 1, input(key), List.of(run));
  }

  private static byte[] input(String key) {
    return ("{\"id\":\"" + key + "\"}").getBytes(UTF_8);
  }

  private void send(EvaluatedBatch batch) {
    send(batch, CONNECTION);
  }

  /** Sends a batch as a node does whose catalog is ahead of the leader's. */
  private void send(EvaluatedBatch batch, int connection) {
    var relayed = new EvaluatedBatch.Relayed(ORDER, new long[] {1}, new int[] {connection});
    vertx
        .eventBus()
        .send(
            Addresses.coordinate(0),
            new EvaluatedBatch(
                "ingest", 0, 1, batch.correlations(), batch.messages(), 0, List.of(), relayed));
  }

  /** The leader answers this request after it has got all earlier batches. */
  private void awaitDelivery() {
    OperatorCommands advance = new OperatorCommands(0, List.of(new Command.Advance()));
    vertx.eventBus().request(Addresses.coordinate(0), advance).await();
  }

  private Receipt receipt() throws InterruptedException {
    return assertInstanceOf(Receipt.class, next(replies));
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(30, TimeUnit.SECONDS), "nothing has arrived");
  }
}
