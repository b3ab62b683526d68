package io.distric.verticle.erasure;

import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.erasure.Eraser;
import io.distric.erasure.ErasureSearch;
import io.distric.erasure.Findings;
import io.distric.erasure.FoundIds;
import io.distric.erasure.SearchedData;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.SubjectSearch;
import io.distric.facts.FactsCommand;
import io.distric.facts.Forget;
import io.distric.verticle.backup.OldCopies;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.erasure.ErasureProgress.Note;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.state.Erasures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The stores of a namespace on this node, as erasures use them. Thread-safe. */
record ErasureStores(RunningNamespace namespace, OtherCopies copies, OldCopies old) {

  private static final int EXAMPLES_MAX = 20;

  private static final Note OUTSIDE =
      Note.of(
          "outside",
          "earlier backups, and copies outside of the cluster: at receivers of webhooks and"
              + " streams, workers, brokers and collectors of traces");

  private static final Note NEEDS_LABEL =
      Note.of(
          "other_selector",
          "instances whose message has no subject: erase them by their label. Values of windows and"
              + " live tables under other keys, such as an IBAN: erase each key as a subject");

  private static final Note NEEDS_SUBJECT =
      Note.of(
          "other_selector",
          "other messages that only got a reply or counted in a window, and live rows: erase them"
              + " by their subject");

  private static final Note BEHIND_GAP =
      Note.of(
          "other_selector",
          "events whose only link to the selector was in a gap of the journal, unless another"
              + " coordinator has this link. They expire; 'distric doctor' names the gaps");

  /** The numbers and the notes of a result. */
  record Report(Map<String, Long> found, List<Note> notes) {}

  Eraser eraser(Erasure erasure) {
    Partitions partitions = namespace.partitions;
    SearchedData data =
        new SearchedData(
            IntStream.range(0, partitions.size()).mapToObj(partitions::machine).toList(),
            partitions.journals(),
            partitions.history());
    SubjectSearch subject = new SubjectSearch(erasure, namespace.activeCatalog());
    return new Eraser(
        data,
        erasure,
        new ErasureSearch.Subject(subject::selects, subject::selects, subject::isIn),
        FoundIds.NONE,
        (partition, command) -> {
          var _ = namespace.gateway.submit(partition, command);
        });
  }

  /** Says what an erasure finds and leaves. Changes nothing. */
  Report report(Erasure erasure, Findings found) throws IOException, InterruptedException {
    List<Note> notes = new ArrayList<>();
    found
        .remainders()
        .forEach(
            (kind, ids) ->
                notes.add(
                    new Note(
                        kind.word(),
                        kind.description(),
                        ids.size(),
                        ids.stream().limit(EXAMPLES_MAX).toList())));
    found.leftSignals().forEach(it -> notes.add(Note.of("kept_signal", it)));
    CopyReport elsewhere = copies.erase(erasure, erased(found), true);
    elsewhere.notErased().forEach(it -> notes.add(Note.of("copy", it)));
    old.ofErasure().forEach(it -> notes.add(Note.of(it.kind(), "old data in " + it.place())));
    if (erasure.kind() == Erasure.Kind.SUBJECT) {
      notes.add(NEEDS_LABEL);
    } else if (copies.hasFacts()) {
      notes.add(NEEDS_SUBJECT);
    }
    Partitions partitions = namespace.partitions;
    if (IntStream.range(0, partitions.size())
        .anyMatch(p -> partitions.journal(p).repair().lacksRecords())) {
      notes.add(BEHIND_GAP);
    }
    notes.add(OUTSIDE);
    Map<String, Long> counts = new LinkedHashMap<>(found.counts());
    counts.putAll(elsewhere.counts());
    return new Report(counts, notes);
  }

  static Erased erased(Findings found) {
    return new Erased(
        Set.copyOf(found.ids(ErasureTarget.Kind.INSTANCE)),
        found.messages().stream()
            .map(it -> new Forget.Message(it.getFirst(), it.getLast()))
            .collect(Collectors.toSet()),
        found.businessKeys());
  }

  /** Erases the findings. It can be repeated after an interruption. */
  void erase(Erasure erasure, Findings found) throws IOException, InterruptedException {
    storeIds(
        erasure,
        found
            .hashes()
            .with(copies.messagesOfSubject(erasure))
            .with(copies.bulkActions(erasure, erased(found))));
    // The copies come first, because a search does not find hidden data again.
    var _ = copies.erase(erasure, erased(found), false);
    eraser(erasure).erase(found);
  }

  /** Erases what a coordinator has found after the request has returned. */
  void eraseRest(Erasure erasure, Findings rest) throws IOException, InterruptedException {
    storeIds(erasure, rest.hashes().with(copies.bulkActions(erasure, erased(rest))));
    copies.eraseRest(erasure, erased(rest));
    eraser(erasure).erase(rest);
  }

  /**
   * Erases the decisions that the leader lacked, such as those that a full disk has taken from it.
   */
  void eraseRemainingDecisions(Erasure erasure) throws IOException, InterruptedException {
    List<FactsCommand> commands = copies.remainingDecisions(erasure);
    if (commands.isEmpty()) {
      return;
    }
    storeIds(erasure, copies.messagesOfSubject(erasure));
    for (FactsCommand command : commands) {
      copies.submit(command);
    }
    // A further hidden id voids the confirmations of coordinators that have copied these decisions.
    UUID id = ErasureTarget.idOf(namespace.partitions.facts().gauges().index(), erasure.id());
    var _ =
        namespace.gateway.submit(
            ClusterTable.PARTITION,
            new Command.Erase(erasure, List.of(new ErasureTarget(ErasureTarget.Kind.MESSAGE, id))));
  }

  private void storeIds(Erasure erasure, FoundIds found) throws IOException {
    if (ids().of(erasure).isEmpty()) {
      // An erasure that has begun to hide data without its ids must not pass for a complete one.
      if (!erasures().hiddenBy(erasure.id()).isEmpty()) {
        return;
      }
      if (!ids().hasRoom()) {
        throw new IOException("waits for the end of earlier erasures, which have found many ids");
      }
    }
    for (Command page : ids().commandsToAdd(erasure, found)) {
      var _ = namespace.gateway.submit(ClusterTable.PARTITION, page);
    }
  }

  StoredIds ids() {
    return new StoredIds(namespace.table.values());
  }

  /** Returns the index of the last entry with commands that each partition has applied. */
  List<Long> entries() {
    return IntStream.range(0, namespace.partitions.size())
        .mapToObj(p -> namespace.partitions.machine(p).gauges().index())
        .toList();
  }

  /** Returns whether the history has no data that was hidden at some {@link #entries}. */
  boolean isHistoryPurged(List<Long> entries) {
    return IntStream.range(0, entries.size())
        .allMatch(p -> namespace.partitions.historyErasedUpTo(p) >= entries.get(p));
  }

  /** Returns the state of the first partition, which gets each id first. */
  Erasures erasures() {
    return namespace.partitions.machine(0).engine().erasures();
  }

  /** Returns the value of a confirmation. A confirmation is void when further ids are hidden. */
  byte[] confirmation(ErasureOrder order) {
    int ids = erasures().hiddenBy(order.id()).size();
    return Integer.toString(ids).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the current coordinators that have not confirmed an erasure. */
  List<String> unconfirmed(ErasureOrder order) {
    byte[] expected = confirmation(order);
    return namespace.coordinators().members().get().stream()
        .filter(
            node ->
                !Arrays.equals(expected, namespace.table.values().get(order.confirmationKey(node))))
        .sorted()
        .toList();
  }
}
