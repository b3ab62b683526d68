package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.protocol.InboundMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The first stage: refuses messages for which the node has no rules, and chooses the version of the
 * rules for the others. New batches wait here until the rules are free to match them, so that they
 * get the latest version, and windows do not count them while the memory is full. Confined to the
 * evaluator's context.
 */
final class AdmitStage {

  private static final Problem UNKNOWN_WORKFLOW =
      ProblemCode.NOT_READY.retry(
          "this node does not know the workflow, but may not have the newest catalog; try again",
          1);

  private static final Problem NO_RULES =
      ProblemCode.NOT_READY.retry(
          "the node has no rules, so the message was not accepted; add them with 'distric apply'"
              + " or in the watched folder, and send the message again",
          1);

  private final BatchQueue queue = new BatchQueue();
  private final Supplier<Readiness> readiness;
  private final Supplier<ActiveCatalog> catalogs;
  private final Outbox outbox;
  private final Consumer<Batch> next;

  /**
   * Creates the stage.
   *
   * @param next gets the admitted batches
   */
  AdmitStage(
      Supplier<Readiness> readiness,
      Supplier<ActiveCatalog> catalogs,
      Outbox outbox,
      Consumer<Batch> next) {
    this.readiness = readiness;
    this.catalogs = catalogs;
    this.outbox = outbox;
    this.next = next;
  }

  void add(Batch batch) {
    queue.add(batch);
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /**
   * Admits or refuses one batch.
   *
   * @param hasRoom whether the following stages take a new batch
   * @return false if there was nothing to do
   */
  boolean advance(boolean hasRoom) {
    Batch batch = queue.poll(hasRoom);
    if (batch == null) {
      return false;
    }
    // In the other order, a node that has just become ready could use its empty catalog.
    Readiness state = readiness.get();
    batch.use(catalogs.get());
    Problem refusal = state.refusal();
    if (refusal == null && !batch.catalog().takesMessages()) {
      // A node with the newest catalog answers the start of an unknown workflow with status 404.
      boolean newest = state == Readiness.READY;
      admit(batch, it -> newest ? it.workflow() != null : startsKnownWorkflow(batch, it), NO_RULES);
    } else if (state == Readiness.BEHIND) {
      admit(batch, it -> it.workflow() == null || startsKnownWorkflow(batch, it), UNKNOWN_WORKFLOW);
    } else if (refusal == null) {
      next.accept(batch);
    } else if (state == Readiness.NOT_LOADED || state == Readiness.NO_PARTITIONS) {
      outbox.refuse(batch, batch.open().messages(), refusal);
    } else {
      // A message that starts an existing workflow by its name needs no rules.
      admit(batch, it -> startsKnownWorkflow(batch, it), refusal);
    }
    return true;
  }

  private static boolean startsKnownWorkflow(Batch batch, InboundMessage message) {
    String workflow = message.workflow();
    return workflow != null && batch.catalog().workflows().containsKey(workflow);
  }

  /** Admits some messages of a batch, and refuses the others. */
  private void admit(Batch batch, Predicate<InboundMessage> admits, Problem refusal) {
    if (batch.open().messages().stream().allMatch(admits)) {
      next.accept(batch);
      return;
    }
    List<InboundMessage> admitted = new ArrayList<>();
    List<InboundMessage> others = new ArrayList<>();
    for (InboundMessage message : batch.open().messages()) {
      (admits.test(message) ? admitted : others).add(message);
    }
    if (!admitted.isEmpty()) {
      batch.retain(admitted);
      next.accept(batch);
    }
    outbox.refuse(batch, others, refusal);
  }

  /** See {@link BatchQueue#removeOlder}. */
  List<Batch> removeOlder(long epochMillis) {
    return queue.removeOlder(epochMillis);
  }

  /** See {@link BatchQueue#remove}. */
  Map<Batch, List<InboundMessage>> remove(Predicate<InboundMessage> selected) {
    return queue.remove(selected);
  }
}
