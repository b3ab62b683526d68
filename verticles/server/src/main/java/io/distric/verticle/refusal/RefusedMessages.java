package io.distric.verticle.refusal;

import io.distric.telemetry.MessageLimit;
import io.distric.workflow.plan.Mix;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the messages that a partition had no room for, so that later messages of the same
 * connection do not overtake them. Confined to the partition's context.
 *
 * <p>Refused messages form a line for each connection and subject. A message passes only if it is
 * first in the lines that it awaits. A repetition keeps its place. The lines contain only hashes.
 */
public final class RefusedMessages {

  /** How long a refusal is remembered. It exceeds each {@code Retry-After} of these limits. */
  static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** For this time after a refusal, further messages of its connection can be in flight. */
  static final long FLIGHT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Estimated memory of a place in a line. */
  private static final int PLACE_BYTES = 300;

  private static final Comparator<Refusal> ARRIVAL = Comparator.comparingLong(it -> it.number);

  private final int placesMax;
  private final Map<String, ClientLines> clients = new HashMap<>();
  private int places;
  private long lastNumber;
  private long sweptAt;

  /**
   * A message of a connection.
   *
   * @param bytesHash hash of the bytes as they were sent, by which a repetition is recognized
   */
  public record Message(String client, int connection, long bytesHash, Subjects subjects) {

    /** Starts by name can have the same body for different keys. */
    private long id() {
      long id = Mix.mix(connection, bytesHash);
      for (long subject : subjects.joins()) {
        id = Mix.mix(id, subject);
      }
      return id;
    }
  }

  /**
   * What a message is about, such as the business keys of its starts and signals.
   *
   * @param joins the lines in which it stands after a refusal, each once
   * @param awaits the lines whose earlier messages it must not overtake
   */
  public record Subjects(List<Long> joins, List<Long> awaits) {

    Subjects(Set<Long> joins, Set<Long> awaits) {
      this(List.copyOf(joins), List.copyOf(awaits));
    }
  }

  /** Creates a memory with a maximum number of places in all its lines. */
  public RefusedMessages(int placesMax) {
    this.placesMax = placesMax;
  }

  /** Returns the size for a partition whose open instances may take so many bytes. */
  public static int placesMax(long openBytesMax) {
    return Math.clamp(openBytesMax / 20 / PLACE_BYTES, 8192, 65_536);
  }

  /** Returns whether a message of this client could have to wait for another one. */
  public boolean hasAnyOf(String client, long nanos) {
    if (clients.isEmpty()) {
      return false;
    }
    sweep(nanos);
    return clients.containsKey(client);
  }

  /** Notes that a limit has refused a message. */
  public void refuse(Message message, MessageLimit limit, long nanos) {
    sweep(nanos);
    remember(message, limit, nanos, nanos + KEEP_NANOS);
  }

  /**
   * Decides about a message that no limit refuses.
   *
   * @return the limit that has refused an earlier message, behind which this one must stay; null if
   *     it passes
   */
  public @Nullable MessageLimit pass(Message message, long nanos) {
    ClientLines lines = clients.get(message.client);
    if (lines == null || message.subjects.awaits.isEmpty()) {
      return null;
    }
    Refusal forgotten = lines.forgotten.get(message.connection);
    if (forgotten != null && forgotten.mayHaveFollowers(nanos)) {
      return forgotten.limit;
    }
    Refusal own = lines.find(message.id(), nanos);
    Refusal earlier = lines.before(own, message, nanos);
    if (earlier == null) {
      if (own != null) {
        lines.remove(own);
      }
      return null;
    }
    // With a time of their own, messages that nobody repeats would hold each other up for ever.
    remember(message, earlier.limit, nanos, earlier.until);
    return earlier.limit;
  }

  int places() {
    return places;
  }

  private void remember(Message message, MessageLimit limit, long nanos, long until) {
    if (message.subjects.joins.isEmpty()) {
      return;
    }
    ClientLines lines = clients.computeIfAbsent(message.client, _ -> new ClientLines());
    Refusal refusal = lines.find(message.id(), nanos);
    if (refusal == null) {
      refusal = new Refusal(message, ++lastNumber, limit, until);
      lines.add(refusal);
    }
    refusal.limit = limit;
    refusal.at = nanos;
    refusal.until = until - refusal.until > 0 ? until : refusal.until;
    lines.refusals.putLast(refusal.id, refusal);
    while (places > placesMax) {
      clients.values().stream()
          .max(Comparator.comparingInt(it -> it.ownPlaces))
          .orElseThrow()
          .forgetOldest(nanos);
    }
  }

  private void sweep(long nanos) {
    if (Math.abs(nanos - sweptAt) >= FLIGHT_NANOS) {
      sweptAt = nanos;
      clients.values().forEach(lines -> lines.removeExpired(nanos));
      clients.values().removeIf(lines -> lines.refusals.isEmpty() && lines.forgotten.isEmpty());
    }
  }

  /** A refused message. */
  private static final class Refusal {
    private final long id;
    private final int connection;
    private final long[] lines;

    /** Position in the order of first arrivals. */
    private final long number;

    private MessageLimit limit;
    private long at;
    private long until;

    Refusal(Message message, long number, MessageLimit limit, long until) {
      this.id = message.id();
      this.connection = message.connection;
      this.lines =
          message.subjects.joins.stream().mapToLong(it -> Mix.mix(connection, it)).toArray();
      this.number = number;
      this.limit = limit;
      this.until = until;
    }

    boolean isExpired(long nanos) {
      return nanos - until >= 0;
    }

    boolean mayHaveFollowers(long nanos) {
      return nanos - at < FLIGHT_NANOS;
    }
  }

  /** The lines of all connections of a client. */
  private final class ClientLines {

    /** By their ids, in the order of their last refusals. */
    private final LinkedHashMap<Long, Refusal> refusals = new LinkedHashMap<>();

    private final Map<Long, NavigableSet<Refusal>> lines = new HashMap<>();

    /** For a connection, the last refusal that lost its places with messages still in flight. */
    private final Map<Integer, Refusal> forgotten = new HashMap<>();

    private int ownPlaces;

    @Nullable Refusal find(long id, long nanos) {
      Refusal found = refusals.get(id);
      if (found != null && found.isExpired(nanos)) {
        remove(found);
        return null;
      }
      return found;
    }

    /** Returns a refusal that a message has to await. {@code own} is null if it is new. */
    @Nullable Refusal before(@Nullable Refusal own, Message message, long nanos) {
      for (long subject : message.subjects.awaits) {
        Refusal earlier = before(own, Mix.mix(message.connection, subject), nanos);
        if (earlier != null) {
          return earlier;
        }
      }
      return null;
    }

    private @Nullable Refusal before(@Nullable Refusal own, long name, long nanos) {
      for (NavigableSet<Refusal> line = lines.get(name); line != null; line = lines.get(name)) {
        Refusal earlier = own == null ? line.last() : line.lower(own);
        if (earlier == null || !earlier.isExpired(nanos)) {
          return earlier;
        }
        remove(earlier);
      }
      return null;
    }

    void add(Refusal refusal) {
      for (long name : refusal.lines) {
        lines.computeIfAbsent(name, _ -> new TreeSet<>(ARRIVAL)).add(refusal);
      }
      ownPlaces += refusal.lines.length;
      places += refusal.lines.length;
    }

    void remove(Refusal refusal) {
      refusals.remove(refusal.id);
      for (long name : refusal.lines) {
        lines.computeIfPresent(
            name, (_, line) -> line.remove(refusal) && line.isEmpty() ? null : line);
      }
      ownPlaces -= refusal.lines.length;
      places -= refusal.lines.length;
    }

    void forgetOldest(long nanos) {
      Refusal oldest = refusals.firstEntry().getValue();
      remove(oldest);
      if (oldest.mayHaveFollowers(nanos)) {
        forgotten.put(oldest.connection, oldest);
      }
    }

    void removeExpired(long nanos) {
      while (!refusals.isEmpty() && refusals.firstEntry().getValue().isExpired(nanos)) {
        remove(refusals.firstEntry().getValue());
      }
      forgotten.values().removeIf(it -> !it.mayHaveFollowers(nanos));
    }
  }
}
