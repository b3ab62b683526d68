package io.distric.workflow.state;

import io.distric.api.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters: instances that ended as {@code failed}, and were neither retried nor discarded.
 * Confined to the apply thread.
 */
public final class DeadLetters implements StatePart<DeadLetters.Change> {

  private final DefinitionTable definitions;
  private final InstanceTable instances = new InstanceTable();
  private final TreeMap<Age, UUID> byAge =
      new TreeMap<>(Comparator.comparingLong(Age::endedAt).thenComparingLong(Age::sequence));

  private final SortedIds ids = new SortedIds();
  private final NavigableSet<DeadLetter.Creation> byCreation = new TreeSet<>();

  /** The index for lists and counts. No set is empty. */
  private final SortedMap<DeadLetter.Cause, NavigableSet<DeadLetter.Position>> byCause =
      new TreeMap<>(DeadLetter.Cause.ORDER);

  /**
   * The order in which dead letters are removed.
   *
   * @param endedAt when the instance failed
   * @param sequence position of the instance in the order of creation
   */
  private record Age(long endedAt, long sequence) {
    static Age of(InstanceState failed) {
      return new Age(DeadLetter.endedAt(failed), failed.header.sequence);
    }
  }

  /** A change of dead letters that a command asks for. */
  sealed interface Change {}

  /** A dead letter has got another version of its workflow, or the log of an attempt. */
  public record Replaced(InstanceState after) implements Change {}

  /** Dead letters are removed without a retry. */
  public record Discarded(List<UUID> instances) implements Change {}

  DeadLetters(DefinitionTable definitions) {
    this.definitions = definitions;
  }

  /** Returns the oldest dead letters without which the others need at most this much memory. */
  public List<UUID> excess(long bytesMax) {
    List<UUID> oldest = new ArrayList<>();
    Iterator<UUID> all = byAge.values().iterator();
    long left = bytes();
    while (left > bytesMax) {
      oldest.add(all.next());
      left -= Objects.requireNonNull(instances.get(oldest.getLast())).bytes;
    }
    return oldest;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.DEAD_LETTERS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Discarded discarded -> discarded.instances.forEach(this::release);
      case Replaced(InstanceState after) -> {
        release(after.header.id());
        add(after);
      }
    }
  }

  /** Removes a dead letter, which then does not keep its definitions. */
  private void release(UUID instance) {
    InstanceState removed = remove(instance);
    if (removed != null) {
      definitions.closed(removed.header);
    }
  }

  @Override
  public Copy copy() {
    return Copy.of(instances);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    add(snapshot.instance());
  }

  /** Keeps a failed instance and its definitions, so that an operator can retry it. */
  void add(InstanceState failed) {
    definitions.opened(failed.header, 0);
    DeadLetter letter = DeadLetter.of(failed);
    instances.put(failed);
    ids.add(failed.high, failed.low);
    byCreation.add(letter.creation());
    byAge.put(Age.of(failed), letter.instance());
    byCause.computeIfAbsent(letter.cause(), _ -> new TreeSet<>()).add(letter.position());
  }

  public @Nullable InstanceState get(UUID instance) {
    return instances.get(instance);
  }

  /** Removes and returns an instance, or returns null. */
  @Nullable InstanceState remove(UUID instance) {
    InstanceState failed = instances.size() == 0 ? null : instances.get(instance);
    if (failed != null) {
      instances.remove(failed.high, failed.low);
      ids.remove(failed.high, failed.low);
      byAge.remove(Age.of(failed));
      DeadLetter letter = DeadLetter.of(failed);
      byCreation.remove(letter.creation());
      Set<DeadLetter.Position> others = Objects.requireNonNull(byCause.get(letter.cause()));
      others.remove(letter.position());
      if (others.isEmpty()) {
        byCause.remove(letter.cause());
      }
    }
    return failed;
  }

  /** Returns the dead letters that follow a position in a list, the last failure first. */
  public List<DeadLetter> newest(DeadLetterFilter filter, DeadLetter.Position after, int limit) {
    List<Iterator<DeadLetter.Position>> sequences =
        matching(filter).map(all -> all.headSet(after, false).descendingIterator()).toList();
    return SortedMerge.highest(sequences, limit).stream().map(this::at).toList();
  }

  /** Returns the dead letters with the highest ids below one, the highest first. */
  public List<DeadLetter> before(UUID id, int limit) {
    return SortedMerge.highest(List.of(ids.before(id)), limit).stream()
        .map(found -> DeadLetter.of(Objects.requireNonNull(instances.get(found))))
        .toList();
  }

  /** Returns the dead letters that were created next after one, the oldest first. */
  public List<DeadLetter> oldest(DeadLetter.Creation after, int limit) {
    List<DeadLetter> found = new ArrayList<>();
    Iterator<DeadLetter.Creation> all = byCreation.tailSet(after, false).iterator();
    while (found.size() < limit && all.hasNext()) {
      found.add(DeadLetter.of(Objects.requireNonNull(instances.get(all.next().instance()))));
    }
    return found;
  }

  /** Returns the dead letter with an id, if there is one. */
  public Optional<DeadLetter> find(UUID instance) {
    return Optional.ofNullable(instances.get(instance)).map(DeadLetter::of);
  }

  /** Returns one group for each cause that matches. */
  public List<DeadLetterGroup> groups(DeadLetterFilter filter) {
    return matching(filter)
        .map(all -> new DeadLetterGroup(at(all.last()), all.size(), all.first().failedAt()))
        .toList();
  }

  /** Adds the dead letters to the counts of their workflows. */
  public void count(SortedMap<String, InstanceCounts> counts) {
    byCause.forEach(
        (cause, all) ->
            counts.merge(
                cause.workflow(),
                InstanceCounts.of(Status.FAILED, all.size()),
                InstanceCounts::plus));
  }

  private Stream<NavigableSet<DeadLetter.Position>> matching(DeadLetterFilter filter) {
    return byCause.entrySet().stream()
        .filter(entry -> filter.matches(entry.getKey()))
        .map(Map.Entry::getValue);
  }

  private DeadLetter at(DeadLetter.Position position) {
    return DeadLetter.of(Objects.requireNonNull(instances.get(position.instance())));
  }

  int size() {
    return instances.size();
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return instances.bytes();
  }

  /** Returns a copy of the table, see {@link InstanceTable#copy}. */
  InstanceTable.Copy table() {
    return instances.copy();
  }
}
