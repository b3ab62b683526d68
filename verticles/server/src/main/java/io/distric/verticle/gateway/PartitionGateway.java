package io.distric.verticle.gateway;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The way from a node to the partitions, for everything except batches of messages and of task
 * results. Sends commands to the leaders, and lets reads wait until this node has a change.
 * Thread-safe. Methods that do not return a future block.
 */
public final class PartitionGateway {

  public static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(5);
  private static final long START_SECONDS_MAX = 20;
  private static final int RETRY_SECONDS = 1;

  private final EventBus bus;
  private final List<PartitionLog> logs;
  private final List<Confirmations> confirmations;
  private final ClusterCursors cursors;
  private final InstantSource clock;

  /**
   * Creates the gateway of a node.
   *
   * @param logs the log of each partition, in order
   * @param cursors writes the positions for clients
   */
  public PartitionGateway(
      EventBus bus,
      List<? extends PartitionLog> logs,
      ClusterCursors cursors,
      InstantSource clock) {
    this.bus = bus;
    this.logs = List.copyOf(logs);
    this.confirmations =
        logs.stream().map(log -> new Confirmations(log::catchUp, CONFIRMATION_TIMEOUT)).toList();
    this.cursors = cursors;
    this.clock = clock;
  }

  /**
   * Work that depends on the state of this node.
   *
   * @param <T> type of the result
   */
  @FunctionalInterface
  public interface Attempt<T> {

    /** Returns the result, or throws a {@link RefusedException} and has no effect. */
    T run() throws IOException;
  }

  /** Returns the clock for the times in commands and their previews. */
  public InstantSource clock() {
    return clock;
  }

  /** Returns the number of partitions. */
  public int partitions() {
    return logs.size();
  }

  /**
   * Sends a command, and waits until the leader and this node have applied it.
   *
   * @return the position after the command, for clients
   * @throws RefusedException if the command was refused, or if its outcome is unknown
   */
  public String submit(int partition, Command command) {
    return cursors.text(List.of(await(partition, send(partition, List.of(command)).join())));
  }

  /**
   * Does the same as {@link #submit} in all partitions. After a refusal, some may have applied it.
   */
  public String submitToAll(Command command) {
    List<CompletableFuture<CommandResult>> sent =
        IntStream.range(0, partitions()).mapToObj(p -> send(p, List.of(command))).toList();
    return cursors.text(
        IntStream.range(0, partitions()).mapToObj(p -> await(p, sent.get(p).join())).toList());
  }

  /** Sends commands to the leader of a partition. The future never fails. */
  public CompletableFuture<CommandResult> send(int partition, List<? extends Command> commands) {
    return request(partition, commands, Delivery.LOCAL);
  }

  /** Does the same as {@link #send}, but refuses the commands if another node leads. */
  public CompletableFuture<CommandResult> sendAsLeader(
      int partition, List<? extends Command> commands) {
    return request(partition, commands, Delivery.RELAYED);
  }

  private CompletableFuture<CommandResult> request(
      int partition, List<? extends Command> commands, DeliveryOptions delivery) {
    OperatorCommands batch = new OperatorCommands(partition, List.copyOf(commands));
    return bus.<CommandResult>request(Addresses.coordinate(partition), batch, delivery)
        .map(Message::body)
        .otherwise(Delivery::withoutReply)
        .map(PartitionGateway::withAdvice)
        .toCompletionStage()
        .toCompletableFuture();
  }

  private static CommandResult withAdvice(CommandResult result) {
    if (result instanceof CommandResult.Refused(Problem problem) && problem.outcomeUnknown()) {
      return new CommandResult.Refused(
          ProblemCode.OUTCOME_UNKNOWN.unknown(
              "it is not certain that the request had an effect ("
                  + problem.detail()
                  + "); read the current state, and repeat the request if necessary",
              RETRY_SECONDS));
    }
    return result;
  }

  /**
   * Waits until this node has applied commands that {@link #send} has sent.
   *
   * @return the position after the commands
   * @throws RefusedException if they were refused, or if this node does not get them in time
   */
  private Position await(int partition, CommandResult result) {
    long index =
        switch (result) {
          case CommandResult.Stored stored -> stored.index();
          case CommandResult.Refused refused -> throw new RefusedException(refused.problem());
        };
    PartitionLog log = logs.get(partition);
    if (log.applied() < index && confirm(partition).join().isPresent()) {
      throw notShown();
    }
    return new Position(partition, index + 1, 0);
  }

  private static RefusedException notShown() {
    return new RefusedException(
        ProblemCode.OUTCOME_UNKNOWN.unknown(
            "the change was made, but this node does not show it yet; read the state again",
            RETRY_SECONDS));
  }

  /**
   * Returns a position after several commands that {@link #send} has sent, and whose results have
   * arrived. Waits until this node has applied them. If a leader does not confirm this, the
   * position has only the changes that this node knows.
   */
  public String latest() {
    var _ = catchUp().join();
    return position();
  }

  /**
   * Returns the index of the last entry of a partition that this node has applied. Does not block.
   */
  public long applied(int partition) {
    return logs.get(partition).applied();
  }

  /** Returns the position up to which this node has applied all partitions. Does not block. */
  public String position() {
    return cursors.text(
        IntStream.range(0, partitions())
            .mapToObj(p -> new Position(p, applied(p) + 1, 0))
            .toList());
  }

  /**
   * Sends one message on the same way as those of clients, and waits until this node has applied
   * it.
   *
   * @param now current time in milliseconds since the epoch
   */
  public Receipt accept(InboundMessage message, long now) {
    return accept(Addresses.EVALUATE, replyTo -> new MessageBatch(replyTo, now, List.of(message)));
  }

  /**
   * Sends a request with one message to a verticle, and waits until this node has applied it.
   *
   * @param request gets the address for the reply
   */
  public Receipt accept(String receiver, Function<String, Object> request) {
    String address = Addresses.replies("gateway-" + UUID.randomUUID());
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    MessageConsumer<ReplyBatch> consumer =
        bus.localConsumer(address, batch -> reply.complete(batch.body().replies().getFirst()));
    try {
      bus.send(receiver, request.apply(address), Delivery.LOCAL);
      Problem silence =
          ProblemCode.OUTCOME_UNKNOWN.unknown(
              "it is unknown whether the workflow was started; repeat the request", RETRY_SECONDS);
      return switch (reply.completeOnTimeout(silence, START_SECONDS_MAX, TimeUnit.SECONDS).join()) {
        case Problem problem -> throw new RefusedException(problem);
        case Receipt receipt when reach(receipt.position()).join().isEmpty() -> receipt;
        case Receipt _ -> throw notShown();
      };
    } finally {
      consumer.unregister();
    }
  }

  /**
   * Runs an attempt. If it is refused because something is missing or in the wrong state, this node
   * may be behind the leaders. The attempt then runs again when they have confirmed that it is not.
   */
  public <T> T confirmed(Attempt<T> attempt) throws IOException {
    try {
      return attempt.run();
    } catch (RefusedException refused) {
      if (!dependsOnState(refused.problem())) {
        throw refused;
      }
    }
    Optional<Problem> unconfirmed = catchUp().join();
    try {
      // A partition without a leader does not matter if another one has the missing object.
      return attempt.run();
    } catch (RefusedException refused) {
      throw dependsOnState(refused.problem())
          ? unconfirmed.map(RefusedException::new).orElse(refused)
          : refused;
    }
  }

  private static boolean dependsOnState(Problem problem) {
    return problem.status() == ProblemCode.INSTANCE_NOT_FOUND.status()
        || problem.status() == ProblemCode.NOT_POSSIBLE.status();
  }

  /**
   * Completes when this node has all changes that any coordinator acknowledged before the call, or
   * with a problem if a leader does not confirm this.
   */
  public CompletableFuture<Optional<Problem>> catchUp() {
    return firstProblem(IntStream.range(0, partitions()).mapToObj(this::confirm).toList());
  }

  /** Does the same as {@link #catchUp} for one partition. */
  public CompletableFuture<Optional<Problem>> confirm(int partition) {
    return confirmations
        .get(partition)
        .confirm()
        .handle(
            (_, failure) -> failure == null ? Optional.empty() : Optional.of(noLeader(partition)));
  }

  /**
   * Completes when this node has the ends of the instances whose results it has given to clients,
   * or with a problem.
   */
  public CompletableFuture<Optional<Problem>> reachAnswers() {
    return firstProblem(
        IntStream.range(0, partitions())
            .filter(partition -> logs.get(partition).lacksAnswers())
            .mapToObj(this::confirm)
            .toList());
  }

  private static Problem noLeader(int partition) {
    return ProblemCode.NOT_READY.retry(
        ("this node may lack recent changes, because no leader of partition %d has confirmed its"
                + " state; try again, or ask another coordinator")
            .formatted(partition),
        RETRY_SECONDS);
  }

  /**
   * Completes when this node has applied everything before a position, or with a problem.
   *
   * @param position from a receipt, from the answer to a command, or the cursor of an event
   */
  public CompletableFuture<Optional<Problem>> reach(String position) {
    Cursor cursor = Cursor.parse(position).orElse(null);
    if (cursor == null
        || cursors.isForeign(cursor)
        || cursor.positions().stream().anyMatch(it -> it.partition() >= partitions())) {
      return CompletableFuture.completedFuture(Optional.of(unknown(position)));
    }
    return firstProblem(cursor.positions().stream().map(it -> reach(it, position)).toList());
  }

  private CompletableFuture<Optional<Problem>> reach(Position position, String text) {
    if (isApplied(position)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return confirm(position.partition())
        .thenApply(
            problem ->
                isApplied(position)
                    ? Optional.empty()
                    : problem.or(() -> Optional.of(unknown(text))));
  }

  private boolean isApplied(Position position) {
    // A position names the next event. No event of its entry is before the ordinal 0.
    long index = position.ordinal() == 0 ? position.index() - 1 : position.index();
    return logs.get(position.partition()).applied() >= index;
  }

  private static Problem unknown(String position) {
    return ProblemCode.BAD_CURSOR.at(
        "'%s' is not a position of this cluster; use the \"position\" of a receipt or an answer"
            .formatted(position),
        "position");
  }

  private static CompletableFuture<Optional<Problem>> firstProblem(
      List<CompletableFuture<Optional<Problem>>> results) {
    return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> results.stream().flatMap(result -> result.join().stream()).findFirst());
  }
}
