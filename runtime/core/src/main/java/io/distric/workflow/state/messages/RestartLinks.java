package io.distric.workflow.state.messages;

import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The records in the dedup window that lead from the receiver of a signal to its restart. A restart
 * is each new start for an ended instance, with the same or another input. Its record lasts for
 * {@code coordinate.dedupWindow}. The {@link LastingIds} of endpoints can last longer; their
 * repetitions then stay duplicates, and reach no restart. Thread-safe.
 */
public record RestartLinks(DedupWindow dedup) {

  private static final String RESTART = SentSignal.client("\nrestart");
  private static final String RECEIVER = SentSignal.client("\nreceiver");
  private static final String OUTERMOST = SentSignal.client("\noutermost");
  private static final String AGAIN = SentSignal.client("\nagain");
  private static final String HANDED = SentSignal.client("\nhanded");

  /** Maximum number of deliveries of one signal by operators that a repetition follows. */
  private static final int HANDED_MAX = 100;

  /** Returns the record that leads from an ended instance to its restart. */
  public static DedupRecord toRestart(UUID ended, UUID started, long now) {
    return link(RESTART, ended.toString(), started, now);
  }

  /**
   * Returns the record that leads from the nested receiver of a signal to its outermost instance.
   */
  public static DedupRecord toOutermost(UUID receiver, long signal, UUID outermost, long now) {
    return link(OUTERMOST, receiver + "\n" + signal, outermost, now);
  }

  /** Returns the record that leads from a signal with {@code start} to its latest receiver. */
  public static DedupRecord toReceiver(long signal, int place, UUID receiver, long now) {
    return link(RECEIVER, signal + "\n" + place, receiver, now);
  }

  /** Returns the record that a repetition or an operator has given a signal to an instance. */
  public static DedupRecord toNewReceiver(UUID outermost, long signal, long now) {
    return link(AGAIN, outermost + "\n" + signal, outermost, now);
  }

  /**
   * Returns the record that leads from the holder of an unused signal to the instance to which an
   * operator has delivered it.
   *
   * @param mark tells the signal from the others of its message
   */
  public DedupRecord toHanded(UUID holder, long signal, String mark, UUID receiver, long now) {
    return link(HANDED, handedFrom(holder, signal, mark), receiver, now);
  }

  /** Returns the last instance in the chain of {@link #toHanded}. */
  public Optional<UUID> handedTo(UUID holder, long signal, String mark) {
    Function<UUID, Optional<UUID>> next = it -> follow(HANDED, handedFrom(it, signal, mark));
    return Stream.iterate(next.apply(holder), Optional::isPresent, it -> it.flatMap(next))
        .limit(HANDED_MAX)
        .flatMap(Optional::stream)
        .reduce((_, later) -> later);
  }

  private String handedFrom(UUID holder, long signal, String mark) {
    return outermost(holder, signal) + "\n" + signal + "\n" + mark;
  }

  /** Returns whether there is the record of {@link #toNewReceiver}. */
  public boolean hasGotAgain(UUID outermost, long signal) {
    return follow(AGAIN, outermost + "\n" + signal).isPresent();
  }

  /** Returns the latest receiver of a signal that has passed on. */
  public Optional<UUID> receiver(long signal, int place) {
    return follow(RECEIVER, signal + "\n" + place);
  }

  private static DedupRecord link(String kind, String from, UUID to, long now) {
    return new DedupRecord(
        kind, from, 1, now, new Outcome.Accepted(0, List.of(), List.of(to), 0, 0, false));
  }

  /** Returns the restart of an instance, if it has begun in this partition. */
  public Optional<UUID> restart(UUID ended) {
    return follow(RESTART, ended.toString());
  }

  /** Returns the last one in the chain of the restarts of an instance. */
  public Optional<UUID> lastRestart(UUID ended) {
    return Stream.iterate(restart(ended), Optional::isPresent, it -> it.flatMap(this::restart))
        .flatMap(Optional::stream)
        .reduce((_, later) -> later);
  }

  /** Returns the outermost instance that is or contains the receiver of a signal. */
  public UUID outermost(UUID receiver, long signal) {
    return follow(OUTERMOST, receiver + "\n" + signal).orElse(receiver);
  }

  private Optional<UUID> follow(String kind, String from) {
    return Optional.ofNullable(dedup.find(kind, from))
        .map(it -> it.receipt().instances().getFirst());
  }
}
