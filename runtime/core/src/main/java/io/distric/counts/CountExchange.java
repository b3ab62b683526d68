package io.distric.counts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Copies counts between coordinators. Thread-safe; blocks. A question says which changes of each
 * coordinator its sender has, and an answer has the hours that have changed since.
 */
public final class CountExchange {

  /** An answer ends a measure with the hour that reaches this size, and with the newest hour. */
  private static final int BYTES_MAX = 512 << 10;

  private final Counts counts;

  /** The numbers of changes begin again at each start. */
  private final UUID run = UUID.randomUUID();

  private final Map<String, Position> positions = new ConcurrentHashMap<>();
  private final AtomicLong damagesSeen = new AtomicLong();

  /** The last change of each measure that was copied from one run of a coordinator. */
  private record Position(UUID run, List<Long> changes) {
    void write(WireWriter out) {
      out.uuid(run);
      changes.forEach(out::varint);
    }

    static Position read(WireReader in) {
      return new Position(in.uuid(), Stream.of(Measure.values()).map(_ -> in.varint()).toList());
    }
  }

  public CountExchange(Counts counts) {
    this.counts = counts;
  }

  /** Returns the question for some coordinators, and forgets all others. */
  public byte[] question(List<String> nodes) {
    positions.keySet().retainAll(nodes);
    long found = counts.damagesFound();
    if (damagesSeen.getAndSet(found) != found) {
      // The others send all hours again, the damaged one among them.
      positions.clear();
    }
    List<Position> known = List.copyOf(positions.values());
    WireWriter out = new WireWriter(128);
    out.varint(known.size());
    known.forEach(position -> position.write(out));
    return out.toByteArray();
  }

  /** Answers the question of another coordinator. */
  public byte[] answer(byte[] question) {
    WireReader in = new WireReader(question);
    Position known =
        in.list(1, () -> Position.read(in)).stream()
            .filter(it -> it.run.equals(run))
            .findAny()
            .orElse(null);
    WireWriter out = new WireWriter(256);
    List<Long> reached = new ArrayList<>();
    for (Measure measure : Measure.values()) {
      long after = known == null ? 0 : known.changes.get(reached.size());
      reached.add(writeChanges(out, counts.current(measure), after));
    }
    new Position(run, reached).write(out);
    return out.toByteArray();
  }

  private static long writeChanges(WireWriter out, CountFiles files, long after) {
    List<CountFiles.Change> changes = files.changedAfter(after);
    int end = out.size() + BYTES_MAX;
    long reached = after;
    for (CountFiles.Change change :
        changes.stream().sorted(Comparator.comparingLong(CountFiles.Change::number)).toList()) {
      boolean fits = out.size() < end;
      if (fits || change.equals(changes.getLast())) {
        out.flag(true);
        out.signed(change.hour());
        out.bytes(files.read(change.hour()));
      }
      reached = fits ? change.number() : reached;
    }
    out.flag(false);
    return reached;
  }

  /** Merges the answer of a coordinator. A repeated or late answer does no harm. */
  public void accept(String node, byte[] answer) {
    WireReader in = new WireReader(answer);
    for (Measure measure : Measure.values()) {
      while (in.flag()) {
        long hour = in.signed();
        HourCounts theirs = HourCounts.of(in.bytes());
        counts.files(measure).merge(hour, theirs);
      }
    }
    positions.put(node, Position.read(in));
  }
}
