package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.partition.AcceptedIds;
import io.distric.verticle.evaluate.PartitionChooser.SoughtId;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a stage at a message whose id can be on disk, until another thread has loaded it. The stage
 * then reads the message again. Confined to the evaluator's context.
 */
final class IdLoader {

  static final Problem UNREADABLE =
      ProblemCode.NOT_READY.retry(
          "this node cannot read the ids of earlier messages from its disk; this message was not"
              + " accepted, so send it again",
          1);

  private static final Logger LOG = LoggerFactory.getLogger(IdLoader.class);

  private final AcceptedIds accepted;
  private final Context context;
  private final Runnable onLoaded;

  /** The ids of the current message that the disk lacks. */
  private final Set<SoughtId> absent = new HashSet<>();

  private State state = State.READY;

  /** Whether the look-ups of a message can be answered. */
  enum State {
    READY,
    LOADING,
    FAILED
  }

  IdLoader(AcceptedIds accepted, Context context, Runnable onLoaded) {
    this.accepted = accepted;
    this.context = context;
    this.onLoaded = onLoaded;
  }

  boolean isLoading() {
    return state == State.LOADING;
  }

  /** Begins to load those ids of a message that need it. Not while it {@link #isLoading}. */
  State prepare(List<SoughtId> ids) {
    if (state == State.FAILED) {
      state = State.READY;
      absent.clear();
      return State.FAILED;
    }
    List<SoughtId> missing =
        ids.isEmpty() ? ids : ids.stream().filter(this::needsLoad).distinct().toList();
    if (missing.isEmpty()) {
      absent.clear();
      return State.READY;
    }
    state = State.LOADING;
    // A quick load can complete within this call, before the stage has seen that it must wait.
    context
        .executeBlocking(() -> missing.stream().filter(it -> !load(it)).toList(), false)
        .onComplete(result -> context.runOnContext(_ -> endLoad(result)));
    return State.LOADING;
  }

  /**
   * Makes the stage wait for another read from disk. Not while it {@link #isLoading}.
   *
   * @param onRead gets the result, or nothing after a failure
   */
  <T> void read(Callable<T> read, Consumer<Optional<T>> onRead) {
    state = State.LOADING;
    context
        .executeBlocking(read, false)
        .onFailure(cause -> LOG.warn("The windows of a message are unreadable", cause))
        .onComplete(
            result ->
                context.runOnContext(
                    _ -> {
                      onRead.accept(Optional.ofNullable(result.result()));
                      state = State.READY;
                      onLoaded.run();
                    }));
  }

  private void endLoad(AsyncResult<List<SoughtId>> notFound) {
    if (notFound.succeeded()) {
      absent.addAll(notFound.result());
      state = State.READY;
    } else {
      LOG.warn("A message is refused, because its id is unreadable", notFound.cause());
      state = State.FAILED;
    }
    onLoaded.run();
  }

  private boolean needsLoad(SoughtId id) {
    return accepted.needsLoad(id.partition(), id.client(), id.id()) && !absent.contains(id);
  }

  private boolean load(SoughtId id) {
    return accepted.load(id.partition(), id.client(), id.id());
  }
}
