package io.distric.verticle.data;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.message.Xxh64;
import io.distric.storage.DurableFile;
import io.distric.storage.damage.Damage;
import io.distric.storage.damage.Periods;
import io.distric.storage.damage.UnstoredDecisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Only the job of the {@link DiskWatch} changes it, until {@link #close}; any thread can read it.
 * The history that a namespace has lost on this node without any damage: to a full disk, or because
 * it could not be stored. The file {@code journal/losses} keeps the periods until their data would
 * have expired.
 */
public final class Losses {

  private static final Logger LOG = LoggerFactory.getLogger(Losses.class);

  /** Decisions are reported after this wait. The file is never this far behind them. */
  private static final Duration OVERDUE = Duration.ofSeconds(2);

  private final Path file;
  private final InstantSource clock;
  private final UnstoredDecisions decisions;
  private volatile Map<Cause, Periods> noted = Map.of();
  private Map<Cause, Periods> saved = Map.of();
  private boolean failing;

  /** The file has the periods of the causes in this order. */
  enum Cause {
    DELETED_DECISIONS,
    DELETED_EVENTS,
    UNSTORED,
    /** Decisions wait in memory, and are lost if the process ends. */
    WAITING,
    /** The file itself was found damaged. */
    UNREADABLE
  }

  /** Reads the file in the folder of a namespace's journals, if there is one. */
  Losses(Path journals, UnstoredDecisions decisions, InstantSource clock) {
    this.file = journals.resolve("losses");
    this.decisions = decisions;
    this.clock = clock;
    try {
      if (Files.exists(file)) {
        read(Files.readAllBytes(file));
      }
    } catch (IOException unreadable) {
      LOG.warn("{} cannot be read, so earlier losses are unknown: {}", file, unreadable.toString());
      note(Cause.UNREADABLE);
    }
    saved = noted.containsKey(Cause.UNREADABLE) ? Map.of() : noted;
    for (Periods.Period period : of(Cause.WAITING).all()) {
      addUnstored(Periods.of(period.from(), period.until() + OVERDUE.toMillis()));
    }
    set(Cause.WAITING, Periods.NONE);
  }

  private void read(byte[] bytes) throws IOException {
    int length = bytes.length - Long.BYTES;
    if (length <= 0
        || new WireReader(bytes, length, Long.BYTES).i64() != Xxh64.hash(bytes, 0, length)) {
      throw new IOException("its checksum is wrong");
    }
    WireReader in = new WireReader(bytes, 0, length);
    for (Cause cause : Cause.values()) {
      set(cause, Periods.read(in.bytes()));
    }
  }

  /** Returns the times of receipt of the decisions that this node will never store. */
  public Periods unstored() {
    return of(Cause.UNSTORED);
  }

  /** Returns the same for the decisions that it should have stored by now, and still may. */
  public Periods overdue() {
    return decisions.waiting(OVERDUE);
  }

  /** Notes a loss at the present time. {@link #save} must follow. */
  void note(Cause cause) {
    long now = clock.millis();
    set(cause, of(cause).with(Periods.of(now, now)));
  }

  /**
   * Takes the notes of the evaluators, and forgets the losses before a time. Call it each second.
   */
  void update(long expiredBefore) {
    addUnstored(decisions.dropped().since(expiredBefore));
    set(Cause.WAITING, overdue());
    noted.forEach((cause, periods) -> set(cause, periods.since(expiredBefore)));
    save();
  }

  /** Notes the decisions that still wait as lost. Call it when the evaluators have stopped. */
  void close() {
    addUnstored(decisions.dropped().with(decisions.waiting(Duration.ZERO)));
    set(Cause.WAITING, Periods.NONE);
    save();
  }

  private void addUnstored(Periods more) {
    Periods old = unstored();
    set(Cause.UNSTORED, old.with(more));
    for (Periods.Period period : unstored().all()) {
      if (old.within(period.from(), period.until()).isEmpty()) {
        LOG.warn(
            "Decisions that were made {} could not be stored. Their replies were sent; 'distric"
                + " doctor' shows the whole gap",
            period.text());
      }
    }
  }

  private Periods of(Cause cause) {
    return noted.getOrDefault(cause, Periods.NONE);
  }

  private void set(Cause cause, Periods periods) {
    Map<Cause, Periods> next = new EnumMap<>(Cause.class);
    next.putAll(noted);
    next.put(cause, periods);
    next.values().removeIf(Periods::isEmpty);
    noted = next;
  }

  /** Writes the file if it is out of date. After a failure, the next call tries again. */
  void save() {
    if (noted.equals(saved)) {
      return;
    }
    try {
      if (noted.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        WireWriter out = new WireWriter(128);
        Arrays.stream(Cause.values()).forEach(cause -> out.bytes(of(cause).toBytes()));
        out.i64(Xxh64.hash(out.buffer(), 0, out.size()));
        DurableFile.replace(file, out.toByteArray());
      }
      saved = noted;
      failing = false;
    } catch (IOException failed) {
      if (!failing) {
        LOG.warn("Writing {} failed, so a restart may forget a loss: {}", file, failed.toString());
      }
      failing = true;
    }
  }

  /** Returns an entry for each cause, with all its periods. */
  List<Damage> damage() {
    return noted.entrySet().stream().map(it -> describe(it.getKey(), it.getValue())).toList();
  }

  private Damage describe(Cause cause, Periods periods) {
    boolean recent = clock.millis() - periods.until() < Periods.RECENT.toMillis();
    String deleted =
        " were deleted early %s, because the disk was nearly full".formatted(periods.text());
    String room = "enlarge the disk, or lower the limits; see docs/operate/disk.md";
    return switch (cause) {
      case DELETED_DECISIONS ->
          new Damage(Damage.Kind.DECISIONS, recent, "the oldest decisions" + deleted, room);
      case DELETED_EVENTS ->
          new Damage(
              Damage.Kind.EVENTS, recent, "the oldest events and ended instances" + deleted, room);
      case UNSTORED ->
          new Damage(
              Damage.Kind.DECISIONS,
              recent,
              "decisions that were made %s could not be stored".formatted(periods.text()),
              "they cannot be brought back. The disk was full, the log 'facts' had no leader or was"
                  + " too slow, or a message was too large; see"
                  + " docs/reference/stored-decisions.md");
      case WAITING ->
          new Damage(
              Damage.Kind.DECISIONS,
              false,
              "decisions that were made %s are only in memory".formatted(periods.text()),
              "a restart loses them. Check that the disk has space, and that the log 'facts' has a"
                  + " leader");
      case UNREADABLE ->
          new Damage(
              Damage.Kind.FOLDER,
              false,
              "'%s' was damaged %s, so earlier losses of history are unknown"
                  .formatted(file, periods.text()),
              "check the disk; the node has replaced the file");
    };
  }
}
