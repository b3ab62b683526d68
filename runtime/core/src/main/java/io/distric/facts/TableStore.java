package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.dsl.window.RangeKeys;
import io.distric.facts.FactsOutcome.OpenLoad;
import io.distric.facts.TableCommand.ChangeIf;
import io.distric.facts.TableCommand.Delete;
import io.distric.facts.TableCommand.FinishLoad;
import io.distric.facts.TableCommand.LoadPart;
import io.distric.facts.TableCommand.Put;
import io.distric.facts.TableCommand.RowChange;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** The live tables, and the loads that will replace their rows. A part of {@link FactsState}. */
final class TableStore {

  /** A load without a new part for this time is dropped. A finished one is remembered as long. */
  private static final long LOAD_IDLE_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Memory of a load without rows. */
  private static final int LOAD_BYTES = 1024;

  private static final int BLOCK_ROWS = 1024;

  private LiveTables tables = LiveTables.EMPTY;

  /** By the name of the table and the id of the load. */
  private final Map<String, Load> loads = new TreeMap<>();

  /** The time of the leader's last regular command. */
  private long now;

  private long bytes;
  private long checksum;

  /**
   * A load.
   *
   * @param finished the number of rows with which it was finished, or -1
   */
  private record Load(SortedRows rows, long changedAt, int finished) {}

  LiveTables tables() {
    return tables;
  }

  long now() {
    return now;
  }

  long bytes() {
    return bytes;
  }

  long checksum() {
    return checksum;
  }

  FactsOutcome apply(TableCommand command, long bytesMax, int level) {
    return apply(command, now, bytesMax, level);
  }

  /** Adds a part to a load, which does not count the rows that it will replace. */
  FactsOutcome reload(LoadPart part, long bytesMax, int level) {
    long replaced = tables.rows(part.table()).bytes();
    FactsOutcome outcome = add(part, bytesMax + replaced, replaced, level);
    count();
    return outcome;
  }

  private FactsOutcome apply(TableCommand command, long at, long bytesMax, int level) {
    SortedRows rows = tables.rows(command.table());
    FactsOutcome outcome =
        switch (command) {
          case Put put -> put(put, at, bytesMax);
          case Delete(String table, String key) -> replace(table, rows.without(key));
          case ChangeIf(RowCondition condition, long time, RowChange change) ->
              condition
                  .check(
                      Optional.ofNullable(rows.find(change.key())).filter(it -> it.isAliveAt(time)))
                  .orElseGet(() -> apply(change, time, bytesMax, level));
          case LoadPart part -> add(part, bytesMax, 0, level);
          case FinishLoad finish -> finish(finish);
        };
    count();
    return outcome;
  }

  /** A new range replaces the ranges that overlap it and have expired. */
  private FactsOutcome put(Put put, long time, long bytesMax) {
    SortedRows rows = tables.rows(put.table());
    SortedRows next = rows.with(List.of(put.row()));
    LiveRow other = overlapping(put.row(), next);
    while (other != null) {
      if (other.isAliveAt(time)) {
        return new FactsOutcome.Overlap(put.key(), other.key());
      }
      next = next.without(other.key());
      other = overlapping(put.row(), next);
    }
    return fits(rows, next, bytesMax) ? replace(put.table(), next) : full();
  }

  private static @Nullable LiveRow overlapping(LiveRow row, SortedRows rows) {
    if (!RangeKeys.isRange(row.key())) {
      return null;
    }
    String other = RangeKeys.overlapping(row.key(), rows::keyBefore);
    return other == null ? null : rows.find(other);
  }

  private boolean fits(SortedRows before, SortedRows after, long bytesMax) {
    long more = after.bytes() - before.bytes();
    return more <= 0 || bytes + more <= bytesMax;
  }

  private FactsOutcome replace(String table, SortedRows rows) {
    tables = tables.with(table, rows);
    return new FactsOutcome.Rows(rows.size());
  }

  /** The only load of a table fits up to {@code assuredBytes}, also if the memory is full. */
  private FactsOutcome add(LoadPart part, long bytesMax, long assuredBytes, int level) {
    String name = name(part.table(), part.load());
    Load load = loads.getOrDefault(name, new Load(SortedRows.EMPTY, now, -1));
    if (load.finished >= 0) {
      return new FactsOutcome.LoadFinished();
    }
    SortedRows next = load.rows.with(part.rows());
    for (LiveRow row : part.rows()) {
      LiveRow other = overlapping(row, next);
      if (other != null) {
        return new FactsOutcome.Overlap(row.key(), other.key());
      }
    }
    boolean assured = next.bytes() <= assuredBytes;
    if (!fits(load.rows, next, bytesMax) && EngineFeature.LOADS_REPLACE_LOADS.isIn(level)) {
      dropOtherLoads(part, assured ? 0 : bytes + next.bytes() - load.rows.bytes() - bytesMax);
    }
    if (!assured && !fits(load.rows, next, bytesMax)) {
      // Otherwise its rows would block all changes until it is dropped.
      loads.remove(name);
      return full();
    }
    if (next.size() > 0) {
      loads.put(name, new Load(next, now, -1));
    }
    return new FactsOutcome.Rows(next.size());
  }

  /** Drops the other unfinished loads of a table, if this frees enough memory. */
  private void dropOtherLoads(LoadPart part, long missingBytes) {
    List<OpenLoad> others =
        openLoads().stream()
            .filter(it -> it.table().equals(part.table()) && !it.id().equals(part.load()))
            .toList();
    if (others.stream().mapToLong(OpenLoad::bytes).sum() >= missingBytes) {
      others.forEach(other -> loads.remove(name(other.table(), other.id())));
      count();
    }
  }

  private FactsOutcome full() {
    return new FactsOutcome.TablesFull(openLoads());
  }

  private List<OpenLoad> openLoads() {
    List<OpenLoad> open = new ArrayList<>();
    loads.forEach(
        (name, load) -> {
          if (load.finished < 0) {
            String[] parts = name.split("\n", 2);
            long left = Math.max(0, load.changedAt + LOAD_IDLE_MILLIS - now);
            open.add(new OpenLoad(parts[0], parts[1], LOAD_BYTES + load.rows.bytes(), left));
          }
        });
    open.sort(Comparator.comparingLong(OpenLoad::bytes).reversed());
    return open;
  }

  private FactsOutcome finish(FinishLoad finish) {
    String name = name(finish.table(), finish.load());
    Load load = loads.getOrDefault(name, new Load(SortedRows.EMPTY, now, -1));
    if (load.finished >= 0) {
      return load.finished == finish.rows()
          ? new FactsOutcome.Rows(load.finished)
          : new FactsOutcome.LoadFinished();
    }
    if (load.rows.size() != finish.rows()) {
      return new FactsOutcome.LoadDiffers(load.rows.size());
    }
    loads.put(name, new Load(SortedRows.EMPTY, now, finish.rows()));
    return replace(finish.table(), load.rows);
  }

  /** The name of a table has no line break. */
  private static String name(String table, String load) {
    return table + "\n" + load;
  }

  /** Frees expired rows and idle loads. */
  void maintain(long time, int level) {
    long passed = time - now;
    boolean jumped = passed < 0 || passed > FactsLimits.DELAY_MAX.toMillis();
    if (jumped && EngineFeature.FACTS_SURVIVE_WRONG_CLOCKS.isIn(level)) {
      // A load is not idle for the time that the clock has skipped.
      loads.replaceAll((_, load) -> new Load(load.rows, load.changedAt + passed, load.finished));
    }
    now = time;
    tables.byName().forEach((name, rows) -> tables = tables.with(name, rows.aliveAt(time)));
    loads.values().removeIf(load -> time - load.changedAt > LOAD_IDLE_MILLIS);
    count();
  }

  private void count() {
    List<SortedRows> all = new ArrayList<>(tables.byName().values());
    loads.values().forEach(load -> all.add(load.rows));
    bytes = all.stream().mapToLong(SortedRows::bytes).sum() + (long) LOAD_BYTES * loads.size();
    checksum = all.stream().mapToLong(SortedRows::checksum).sum();
  }

  LogMachine.Snapshot copy() {
    Map<String, SortedRows> live = new TreeMap<>(tables.byName());
    Map<String, Load> open = new TreeMap<>(loads);
    long time = now;
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeLong(time);
      out.writeInt(live.size());
      for (Map.Entry<String, SortedRows> table : live.entrySet()) {
        writeName(out, table.getKey());
        write(out, table.getValue());
      }
      out.writeInt(open.size());
      for (Map.Entry<String, Load> load : open.entrySet()) {
        writeName(out, load.getKey());
        write(out, load.getValue().rows);
        out.writeLong(load.getValue().changedAt);
        out.writeInt(load.getValue().finished);
      }
    };
  }

  private static void writeName(DataOutputStream out, String name) throws IOException {
    WireWriter block = new WireWriter(64);
    block.text(name);
    writeBlock(out, block);
  }

  /** Writes blocks of rows, and an empty block. */
  private static void write(DataOutputStream out, SortedRows rows) throws IOException {
    Iterator<List<LiveRow>> blocks =
        rows.after("").gather(Gatherers.windowFixed(BLOCK_ROWS)).iterator();
    while (blocks.hasNext()) {
      WireWriter block = new WireWriter(1 << 16);
      blocks.next().forEach(row -> row.write(block));
      writeBlock(out, block);
    }
    out.writeInt(0);
  }

  private static void writeBlock(DataOutputStream out, WireWriter block) throws IOException {
    out.writeInt(block.size());
    out.write(block.toByteArray());
  }

  void restore(DataInputStream in) throws IOException {
    now = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      tables = tables.with(readBlock(in).text(), readRows(in));
    }
    for (int left = in.readInt(); left > 0; left--) {
      loads.put(readBlock(in).text(), new Load(readRows(in), in.readLong(), in.readInt()));
    }
    count();
  }

  private static SortedRows readRows(DataInputStream in) throws IOException {
    List<LiveRow> rows = new ArrayList<>();
    for (WireReader block = readBlock(in); block.remaining() > 0; block = readBlock(in)) {
      while (block.remaining() > 0) {
        rows.add(LiveRow.read(block));
      }
    }
    return SortedRows.EMPTY.with(rows);
  }

  private static WireReader readBlock(DataInputStream in) throws IOException {
    return new WireReader(in.readNBytes(in.readInt()));
  }
}
