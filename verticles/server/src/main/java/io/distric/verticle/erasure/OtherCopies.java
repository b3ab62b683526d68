package io.distric.verticle.erasure;

import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.erasure.FoundIds;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.ErasureHints;
import io.distric.erasure.copies.FactsErasure;
import io.distric.erasure.copies.Mentions;
import io.distric.erasure.copies.SubjectSearch;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsMachine;
import io.distric.facts.Forget;
import io.distric.storage.block.ErasedDecisions;
import io.distric.verticle.facts.FactsSubject;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;

/**
 * Erases the copies outside of the partitions: in the log {@code facts}, in audit records, in
 * stored bulk actions, and among the messages without a match. Thread-safe; the methods block, and
 * throw a {@link RefusedException} if a log has no leader.
 */
final class OtherCopies {

  /** A coordinator sends a message to the log {@code facts} shortly after its reply. */
  private static final long KEPT_DELAY_MILLIS = 300;

  private final RunningNamespace namespace;
  private final FactsSubject facts;
  private final UnmatchedMessages unmatched;

  OtherCopies(RunningNamespace namespace, FactsSubject facts, UnmatchedMessages unmatched) {
    this.namespace = namespace;
    this.facts = facts;
    this.unmatched = unmatched;
  }

  /** Adds the hints for its value to a new erasure. */
  Erasure withHints(Erasure erasure, String value) {
    facts.reads().catchUp();
    return erasure.withHints(
        ErasureHints.of(
                erasure.kind(), value, namespace.activeCatalog(), facts.log().machine(), now())
            .toText());
  }

  /** Returns whether the namespace can store messages and values that belong to no instance. */
  boolean hasFacts() {
    return facts.log().isInUse();
  }

  /** Finds the copies, and erases them unless this is a dry run. Can be repeated. */
  CopyReport erase(Erasure erasure, Erased erased, boolean dryRun)
      throws IOException, InterruptedException {
    CopyReport report = new CopyReport();
    FactsMachine current = currentFacts(dryRun ? erasure.time() : now());
    // Each erasure begins with a dry run.
    if (dryRun && current.erased().size() > ErasedDecisions.HASHES_MAX) {
      throw new IOException(
          "waits for the end of earlier erasures, which have found many decisions");
    }
    List<FactsCommand> commands =
        FactsErasure.commands(erasure, erased, namespace.activeCatalog(), current, report);
    for (FactsCommand command : dryRun ? List.<FactsCommand>of() : commands) {
      facts.submit(command);
    }
    eraseMentions(new Mentions(erasure, erased), dryRun, report);
    return report;
  }

  /** Erases the copies of data that was found later. Keys of windows and live rows stay. */
  void eraseRest(Erasure erasure, Erased erased) throws IOException, InterruptedException {
    for (FactsCommand command :
        FactsErasure.messageCommands(
            erasure, erased, namespace.activeCatalog(), currentFacts(now()))) {
      facts.submit(command);
    }
    eraseMentions(new Mentions(erasure, erased), false, new CopyReport());
  }

  /**
   * Returns the commands for decisions on this node's disk that the leader's search has not found.
   */
  List<FactsCommand> remainingDecisions(Erasure erasure) throws IOException, InterruptedException {
    FactsMachine current = currentFacts(erasure.time());
    return namespace.partitions.decisions().files().isEmpty()
        ? List.of()
        : FactsErasure.messageCommands(erasure, Erased.NOTHING, namespace.activeCatalog(), current);
  }

  void submit(FactsCommand command) throws InterruptedException {
    facts.submit(command);
  }

  /**
   * Waits until this node has applied the commands that other coordinators have sent for decisions.
   */
  void catchUp() {
    facts.reads().catchUp();
  }

  /** Returns the bulk actions of an erasure. In a backup, they can have selected nothing yet. */
  FoundIds bulkActions(Erasure erasure, Erased erased) throws IOException {
    FoundIds.Builder ids = new FoundIds.Builder(erasure);
    texts(new Mentions(erasure, erased))
        .bulkActions()
        .forEach(id -> ids.add(FoundIds.Kind.BULK_ACTION, List.of(id)));
    return ids.build();
  }

  /** Returns the kept messages of a subject. The catalog of a backup can lack their schema. */
  FoundIds messagesOfSubject(Erasure erasure) throws IOException, InterruptedException {
    FoundIds.Builder ids = new FoundIds.Builder(erasure);
    if (erasure.kind() == Erasure.Kind.SUBJECT) {
      FactsMachine current = currentFacts(erasure.time());
      for (FactsCommand command :
          FactsErasure.messageCommands(
              erasure, Erased.NOTHING, namespace.activeCatalog(), current)) {
        if (command instanceof Forget forget) {
          forget
              .messages()
              .forEach(it -> ids.add(FoundIds.Kind.MESSAGE, List.of(it.client(), it.id())));
        }
      }
    }
    return ids.build();
  }

  /** Returns a state that has the messages up to a time. */
  private FactsMachine currentFacts(long time) throws InterruptedException {
    FactsLog log = facts.log();
    if (log.isInUse()) {
      Thread.sleep(Math.clamp(KEPT_DELAY_MILLIS - (now() - time), 0, KEPT_DELAY_MILLIS));
      facts.reads().catchUp();
    }
    return log.machine();
  }

  private static long now() {
    return InstantSource.system().millis();
  }

  private void eraseMentions(Mentions mentions, boolean dryRun, CopyReport report)
      throws IOException, InterruptedException {
    AccessService access = namespace.access().own();
    for (int partition = 0; partition < namespace.gateway.partitions() && !dryRun; partition++) {
      SortedMap<String, byte[]> values = namespace.partitions.machine(partition).engine().values();
      if (PendingAuditEntry.oldest(values, Integer.MAX_VALUE).stream()
          .anyMatch(it -> mentions.hasInstance(it.what()))) {
        throw unavailable("the audit log does not have all answers yet");
      }
    }
    if (!access.catchUp()) {
      throw unavailable("the audit log has no leader");
    }
    TextErasure texts = texts(mentions);
    List<Long> records = texts.records(access.state(), report);
    List<Command> commands = texts.commands(report);
    if (dryRun) {
      texts.namePauses(report);
      texts.nameUnlinked(access.state(), report);
      return;
    }
    if (!records.isEmpty()) {
      RefusedException.ifPresent(access.eraseDetails(records));
    }
    for (Command change : commands) {
      var _ = namespace.gateway.submit(ClusterTable.PARTITION, change);
    }
  }

  private TextErasure texts(Mentions mentions) throws IOException {
    PartitionEngine first = namespace.partitions.machine(ClusterTable.PARTITION).engine();
    return new TextErasure(first, namespace.queries, mentions);
  }

  private static RefusedException unavailable(String why) {
    return new RefusedException(ProblemCode.CATALOG_UNAVAILABLE.retry(why, 1));
  }

  /** Removes the erased messages among those that this coordinator keeps in memory. */
  void eraseUnmatched(Erasure erasure) {
    unmatched.removeIf(new SubjectSearch(erasure, namespace.activeCatalog())::covers);
  }
}
