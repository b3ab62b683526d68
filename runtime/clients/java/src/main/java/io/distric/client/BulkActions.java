package io.distric.client;

import io.distric.client.model.BulkAction;
import io.distric.client.model.Erasure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Starts, follows and stops actions on all instances that match a filter. */
public final class BulkActions {
  private static final long POLL_MILLIS = 200;

  private final Transport transport;

  BulkActions(Transport transport) {
    this.transport = transport;
  }

  /** Starts an action. The cluster runs it, also if this client or a coordinator fails. */
  public BulkAction start(BulkRequest request) {
    return transport.call(request.addTo(Request.post("/bulk-actions"), transport), BulkAction::new);
  }

  /** Starts an erasure, which needs the role {@code admin} or {@code data:erase}. */
  public BulkAction erase(ErasureRequest request) {
    return transport.call(request.addTo(Request.post("/erasures"), transport), BulkAction::new);
  }

  /** Reads the progress of an action. */
  public BulkAction get(String id) {
    return transport.call(Request.state("/bulk-actions/{}", id), BulkAction::new);
  }

  /**
   * Waits until an action has ended. An interrupt ends the wait, but not the action.
   *
   * @param progress gets each state that is read while the action runs
   * @throws IncompleteException if the action was stopped or has failed, or if an instance was
   *     refused, has become a dead letter, or still undoes its tasks. A dry run only has to
   *     complete
   */
  public BulkAction await(String id, Consumer<BulkAction> progress) {
    return await(id, progress, action -> false);
  }

  /** Like {@link #await}, but returns as soon as an erasure has hidden its data. */
  public BulkAction awaitHidden(String id, Consumer<BulkAction> progress) {
    Set<String> hidden = Set.of("purging", "purged");
    return await(
        id,
        progress,
        action -> action.erasure().map(Erasure::stage).filter(hidden::contains).isPresent());
  }

  private BulkAction await(String id, Consumer<BulkAction> progress, Predicate<BulkAction> enough) {
    BulkAction action = get(id);
    while (action.endedAt().isEmpty() && !enough.test(action)) {
      progress.accept(action);
      try {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        throw CallInterruptedException.of(e);
      }
      action = get(id);
    }
    return IncompleteException.check(action);
  }

  /** Lists the running actions and the last ones that have ended, newest first. */
  public List<BulkAction> list() {
    return transport.list(Request.state("/bulk-actions"), "bulk_actions", BulkAction::new);
  }

  /** Stops an action after its current step. The changes that it has made stay. */
  public BulkAction stop(String id) {
    return transport.call(Request.post("/bulk-actions/{}/stop", id).repeatable(), BulkAction::new);
  }
}
