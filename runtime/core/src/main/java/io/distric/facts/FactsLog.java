package io.distric.facts;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.time.NodeClock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives access to the log {@code facts}, which the cluster creates when its catalog first needs it.
 * Thread-safe; never blocks.
 *
 * @param machine the state on this node
 * @param group returns the log, or nothing while this node does not have it
 * @param announced whether this node knows that the cluster has the log, or will create it
 * @param clock the time for windows and for the expiry of rows
 */
public record FactsLog(
    FactsMachine machine,
    Supplier<Optional<SupervisedGroup>> group,
    BooleanSupplier announced,
    NodeClock clock) {

  private static final int RETRY_SECONDS = 1;

  /** Returns the access of a node that never gets the log. */
  public static FactsLog absent() {
    return new FactsLog(new FactsMachine(), Optional::empty, () -> false, new NodeClock.Wall());
  }

  /** Whether this node has the log. */
  public boolean exists() {
    return group.get().isPresent();
  }

  /** Whether the log can have data, also if this node has not created its replica yet. */
  public boolean isInUse() {
    return exists() || announced.getAsBoolean();
  }

  /**
   * Sends commands to the leader as one entry. Completes on a thread of the replica when this node
   * has applied them, with an outcome for each. Fails as {@link ReplicaGroup#submit} does.
   */
  public CompletableFuture<List<FactsOutcome>> submit(List<FactsCommand> commands) {
    return submit(commands, log -> log.submitToLeader(FactsCodec.encode(commands)));
  }

  private CompletableFuture<List<FactsOutcome>> submit(
      List<FactsCommand> commands, Function<SupervisedGroup, CompletableFuture<Object>> entry) {
    if (exists() && machine.level() < EngineFeature.LEVEL_WORKING && !raisesLevel(commands)) {
      return CompletableFuture.failedFuture(
          new ReplicaGroup.NotLeadingException("its leader has not raised its engine level yet"));
    }
    return group.get().map(entry).orElseGet(FactsLog::notCreated).thenApply(FactsLog::outcomes);
  }

  private static boolean raisesLevel(List<FactsCommand> commands) {
    return commands.getFirst() instanceof FactsCommand.Maintain maintain
        && maintain.level() >= EngineFeature.LEVEL_WORKING;
  }

  /**
   * Sends commands that count, uncount or keep messages. The leader joins them with those of other
   * nodes, and returns their outcomes. This node then has all earlier changes of live tables.
   *
   * @param buffer working memory that the caller can use again at once
   */
  public CompletableFuture<List<FactsOutcome>> submitShared(
      List<FactsCommand> commands, WireWriter buffer) {
    return submit(commands, log -> log.submitShared(FactsCodec.encode(commands, buffer)));
  }

  /** Whether {@link #machine} lacks commands whose outcomes the leader has returned. */
  public boolean lacksAnswers() {
    return group.get().filter(SupervisedGroup::lacksAnswers).isPresent();
  }

  private static List<FactsOutcome> outcomes(Object result) {
    return ((FactsMachine.Applied) result).outcomes();
  }

  /** Completes when this node has applied all entries that were committed before the call. */
  public CompletableFuture<Void> catchUp() {
    return group.get().map(SupervisedGroup::catchUp).orElseGet(FactsLog::notCreated);
  }

  private static <T> CompletableFuture<T> notCreated() {
    return CompletableFuture.failedFuture(
        new ReplicaGroup.NotLeadingException("the cluster has not created the log 'facts' yet"));
  }

  /** Whether a refused entry can succeed soon: the log is being created, or can elect a leader. */
  public boolean expectsLeader() {
    return group
        .get()
        .map(log -> log.expectsLeader() || (log.status().running() && log.members().size() <= 1))
        .orElse(true);
  }

  /** Returns the answer to a request that needs the state, and was certainly not carried out. */
  public static Problem unreachable(String why) {
    return ProblemCode.FACTS_UNAVAILABLE.retry(
        "the replicated log 'facts' cannot be reached, so nothing was counted or decided: %s; try again"
            .formatted(why),
        RETRY_SECONDS);
  }
}
