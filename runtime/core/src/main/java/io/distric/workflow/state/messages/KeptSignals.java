package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.ErasureTarget;
import io.distric.command.Spellings;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.steps.Signal;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Signals of rules that have arrived before an instance with their business key. Confined to the
 * apply thread.
 */
public final class KeptSignals implements StatePart<KeptSignals.Change> {

  private final TreeMap<Position, Kept> byKey = new TreeMap<>();
  private final TreeSet<Kept> byExpiry =
      new TreeSet<>(
          Comparator.<Kept>comparingLong(kept -> kept.routed.expiresAt())
              .thenComparing(Kept::position));

  /** The signals whose keys are other spellings of numbers, see {@link #respelt}. */
  private final TreeMap<Position, Kept> byStandardKey = new TreeMap<>();

  private final TreeMap<String, Long> bytesBySender = new TreeMap<>();
  private long bytes;

  /** A change of the kept signals. */
  sealed interface Change {}

  /**
   * A kept signal. As a change, it is added.
   *
   * @param place its index among the signals in the receipt of its message; 0 below level 9
   */
  public record Kept(Position position, RoutedSignal routed, int place) implements Change {

    /** Returns the signal with another expiry, at the same position. */
    public Kept until(long time) {
      return new Kept(position, routed.until(time), place);
    }

    /** Returns its id for {@link Erased}. Snapshots do not keep the position. */
    public UUID id() {
      return ErasureTarget.idOf(
          routed.expiresAt(),
          routed.signal().sender() + '\n' + routed.messageId() + '\n' + routed.key());
    }
  }

  /** Removes the signals with some ids, without an event. */
  public record Erased(List<UUID> ids) implements Change {}

  /** A signal was delivered or has expired. */
  public record Removed(Kept kept) implements Change {}

  /** Sorts the signals by workflow, business key and arrival. */
  record Position(String workflow, String key, long number) implements Comparable<Position> {

    @Override
    public int compareTo(Position other) {
      int order = workflow.compareTo(other.workflow);
      order = order == 0 ? key.compareTo(other.key) : order;
      return order == 0 ? Long.compare(number, other.number) : order;
    }
  }

  public int size() {
    return byKey.size();
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns the engine time at which the next signal expires, or {@link Long#MAX_VALUE}. */
  public long nextExpiry() {
    return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().routed.expiresAt();
  }

  /**
   * Returns the first signal for an instance, or null. Signals with the same spelling of the key
   * keep their order.
   *
   * @param anySpelling see {@code EngineState.findsAnySpelling}
   */
  public @Nullable Kept first(InstanceHeader instance, boolean anySpelling) {
    String key = instance.start.key();
    if (key == null) {
      return null;
    }
    String workflow = instance.plan.workflow;
    var first = of(workflow, key).firstEntry();
    if (first == null
        && anySpelling
        && !byStandardKey.isEmpty()
        && DeclaredKey.isNumber(instance.plan)) {
      Position from = new Position(workflow, key + '\0', 0);
      first =
          byStandardKey
              .subMap(from, true, new Position(workflow, key + '\1', 0), false)
              .firstEntry();
    }
    return first == null ? null : first.getValue();
  }

  /** Returns the signals with {@code start} that wait for a restart, or for a failed child. */
  public List<Signal> withStart(String workflow, String key) {
    return starting(workflow, key).stream().map(it -> it.routed.signal()).toList();
  }

  /** Returns the entries of these signals. */
  public List<Kept> starting(String workflow, String key) {
    return of(workflow, key).values().stream()
        .filter(it -> it.routed.signal().start() != null)
        .toList();
  }

  /** Returns the time until which these signals wait, if there are any. */
  public OptionalLong deadlineOfStarts(String workflow, String key) {
    return of(workflow, key).values().stream()
        .filter(it -> it.routed.signal().start() != null)
        .mapToLong(it -> it.routed.expiresAt())
        .findFirst();
  }

  public boolean contains(Kept kept) {
    return kept.equals(byKey.get(kept.position));
  }

  /** Puts the standard spelling in front of a key that has another one. */
  private static Optional<Position> respelt(Position position) {
    String standard = Spellings.ofNumber(position.key);
    return standard.equals(position.key)
        ? Optional.empty()
        : Optional.of(
            new Position(position.workflow, standard + '\0' + position.key, position.number));
  }

  private NavigableMap<Position, Kept> of(String workflow, String key) {
    return byKey.subMap(
        new Position(workflow, key, 0), true, new Position(workflow, key, Long.MAX_VALUE), true);
  }

  /**
   * Returns why a signal with a key cannot be kept, or null if it can. A sender may use as much
   * memory as stays free, so that one client cannot take all of it.
   *
   * @param more bytes of other signals of this sender that will be added before
   */
  public @Nullable String noRoom(RoutedSignal routed, long more, long bytesMax) {
    String sender = routed.signal().sender();
    long own = bytesBySender.getOrDefault(sender, 0L);
    long added = more + routed.bytes();
    if (isTooLarge(routed, more, bytesMax)) {
      return cannotKeep(routed)
          + "it needs "
          + routed.bytes()
          + " bytes, but a signal can use at most 8 MiB and half of coordinate.keptSignalBytesMax ("
          + bytesMax
          + " bytes)";
    }
    if (own + added > bytesMax - bytes - added) {
      return cannotKeep(routed)
          + "kept signals take "
          + bytes
          + " bytes, those of this client "
          + own
          + ", and coordinate.keptSignalBytesMax allows "
          + bytesMax
          + ", of which a client can use as much as stays free; send the message later";
    }
    List<Signal> same =
        of(routed.workflow(), Objects.requireNonNull(routed.key())).values().stream()
            .map(kept -> kept.routed.signal())
            .filter(signal -> signal.sender().equals(sender))
            .toList();
    long sameBytes = routed.signal().bytes() + same.stream().mapToLong(Signal::bytes).sum();
    return same.size() < Signal.KEPT_MAX && sameBytes <= Signal.KEPT_BYTES_MAX
        ? null
        : cannotKeep(routed)
            + same.size()
            + " signals of this client already wait for this instance; send the message later";
  }

  /** Returns whether a signal does not fit even if no signal of another message is kept. */
  public static boolean isTooLarge(RoutedSignal routed, long more, long bytesMax) {
    return 2 * (more + routed.bytes()) > bytesMax
        || routed.signal().bytes() > Signal.KEPT_BYTES_MAX;
  }

  private static String cannotKeep(RoutedSignal routed) {
    return "cannot keep the signal '"
        + routed.signal().name()
        + "' for workflow '"
        + routed.workflow()
        + "' with the business key '"
        + routed.key()
        + "': ";
  }

  /** Returns the change that keeps a signal with a key. A decision can contain only one. */
  public Kept keeping(RoutedSignal routed, int place) {
    String key = Objects.requireNonNull(routed.key());
    var last = of(routed.workflow(), key).lastEntry();
    long number = last == null ? 0 : last.getKey().number + 1;
    return new Kept(new Position(routed.workflow(), key, number), routed, place);
  }

  /** Returns the first signals whose time has passed, at most {@code max}. */
  public List<Kept> expired(long now, int max) {
    return byExpiry.stream().takeWhile(kept -> kept.routed.expiresAt() <= now).limit(max).toList();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.KEPT_SIGNALS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Kept kept -> {
        byKey.put(kept.position, kept);
        respelt(kept.position).ifPresent(it -> byStandardKey.put(it, kept));
        byExpiry.add(kept);
        count(kept, kept.routed.bytes());
      }
      case Erased(List<UUID> ids) -> ids.forEach(this::erase);
      case Removed(Kept kept) -> {
        byKey.remove(kept.position);
        respelt(kept.position).ifPresent(byStandardKey::remove);
        byExpiry.remove(kept);
        count(kept, -kept.routed.bytes());
      }
    }
  }

  private void erase(UUID id) {
    long expiresAt = id.getMostSignificantBits();
    RoutedSignal first =
        new RoutedSignal(new Signal("", new byte[0], "", List.of()), "", "", "", "", expiresAt);
    byExpiry.tailSet(new Kept(new Position("", "", 0), first, 0)).stream()
        .takeWhile(kept -> kept.routed.expiresAt() == expiresAt)
        .filter(kept -> kept.id().equals(id))
        .toList()
        .forEach(kept -> apply(new Removed(kept)));
  }

  public List<Kept> all() {
    return List.copyOf(byKey.values());
  }

  private void count(Kept kept, long added) {
    bytes += added;
    bytesBySender.merge(
        kept.routed.signal().sender(), added, (old, more) -> old + more == 0 ? null : old + more);
  }

  /** The numbers of the positions are not stored, because only their order matters. */
  @Override
  public Copy copy() {
    List<Kept> all = all();
    return new Copy(
        all.size(), snapshot -> snapshot.records(all.stream().map(KeptSignals::encode).toList()));
  }

  private static byte[] encode(Kept kept) {
    WireWriter out = new WireWriter(128);
    kept.routed.writeTo(out);
    if (kept.place > 0) {
      out.varint(kept.place);
    }
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    RoutedSignal routed = RoutedSignal.readFrom(in);
    if (routed.key() == null) {
      throw in.damaged("a kept signal has no business key");
    }
    apply(keeping(routed, in.remaining() == 0 ? 0 : in.varintIn(1, Integer.MAX_VALUE)));
  }
}
