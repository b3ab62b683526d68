package io.distric.verticle.facts;

import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.RangeKeys;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsOutcome;
import io.distric.facts.FactsOutcome.OpenLoad;
import io.distric.facts.LiveRow;
import io.distric.facts.LiveTables;
import io.distric.facts.RowCondition;
import io.distric.facts.SortedRows;
import io.distric.facts.TableCommand;
import io.distric.facts.TableCommand.RowChange;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.verticle.rows.RowFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Reads and changes the rows of live tables. Thread-safe; the methods block, and throw a {@link
 * RefusedException} if they fail. A change is in force on this node when its method returns.
 */
final class Tables {

  /** A number with an exponent, as a whole key or as one of its columns. */
  private static final Pattern ROUNDED =
      Pattern.compile("(?:^|\")[0-9][.,][0-9]+E\\+[0-9]{2}(?:$|\")");

  private static final Duration LEADER_WAIT = Duration.ofSeconds(10);
  private static final long RETRY_MILLIS = 20;

  private final FactsLog log;
  private final CatalogReference catalogs;
  private final BooleanSupplier diskIsFull;
  private volatile ReadColumns readColumns = new ReadColumns(-1, Model.EMPTY);

  /**
   * A live table.
   *
   * @param key its key columns; none if the table has rows, but the catalog does not declare it
   */
  record Summary(
      String name, List<String> key, KeyMatch by, List<Column> columns, int rows, long bytes) {}

  /**
   * Creates the access to the live tables of a node.
   *
   * @param diskIsFull whether this node has to refuse new rows
   */
  Tables(FactsLog log, CatalogReference catalogs, BooleanSupplier diskIsFull) {
    this.log = log;
    this.catalogs = catalogs;
    this.diskIsFull = diskIsFull;
  }

  /** Lists the tables that are declared or have rows, sorted by their names. */
  List<Summary> list() {
    LiveTables tables = current();
    Map<String, Summary> all = new TreeMap<>();
    tables
        .byName()
        .forEach(
            (name, rows) ->
                all.put(
                    name,
                    new Summary(
                        name, List.of(), KeyMatch.EXACT, List.of(), rows.size(), rows.bytes())));
    for (Table table : declared(catalogs.get())) {
      SortedRows rows = tables.rows(table.name());
      all.put(
          table.name(),
          new Summary(
              table.name(), table.keys(), table.by(), table.columns(), rows.size(), rows.bytes()));
    }
    return List.copyOf(all.values());
  }

  /** Returns the columns of a table that the active rules read. */
  List<String> readColumns(String table) {
    ActiveCatalog catalog = catalogs.get();
    ReadColumns known = readColumns;
    if (known.version != catalog.version()) {
      known = new ReadColumns(catalog.version(), catalog.model());
      readColumns = known;
    }
    return known.of(table);
  }

  /** Returns the rows with greater keys than a text, in their order. */
  List<LiveRow> rows(String table, String after, int limit) {
    LiveTables tables = current();
    requireKnown(table, tables);
    long now = log.clock().millis();
    return tables.rows(table).after(after).filter(it -> it.isAliveAt(now)).limit(limit).toList();
  }

  LiveRow row(String table, Value key) {
    Optional<LiveRow> row = find(table, format(table).key(key));
    if (row.isEmpty()) {
      throw new RefusedException(
          ProblemCode.ROW_NOT_FOUND.problem("table '" + table + "' has no row with this key"));
    }
    return row.get();
  }

  /**
   * Returns the result of {@code table.get}, after all changes that were confirmed before the call.
   */
  byte[] lookUp(String table, Value key) {
    RowFormat format = format(table);
    return format.lookUp(current().at(log.clock().millis()), key);
  }

  /** Another node can have started a workflow with a catalog that this one does not have yet. */
  boolean hasCurrentCatalog() {
    return catalogs.isLoaded() && !catalogs.isBehind();
  }

  private Optional<LiveRow> find(String table, String key) {
    return Optional.ofNullable(current().rows(table).find(key))
        .filter(row -> row.isAliveAt(log.clock().millis()));
  }

  /** Changes a row if it meets a condition. Returns the number of rows in the table. */
  private int changeIf(RowCondition condition, RowChange change) throws InterruptedException {
    // The condition carries the time, at which a range that overlaps may have expired.
    if (condition.equals(RowCondition.NONE) && !RangeKeys.isRange(change.key())) {
      return submit(change);
    }
    awaitLog();
    return submit(new TableCommand.ChangeIf(condition, log.clock().millis(), change));
  }

  /** Waits until a new log has its secret. It gets its engine level with the same command. */
  private void awaitLog() throws InterruptedException {
    if (log.machine().secret().length == 0) {
      new FactsReads(log).catchUp();
    }
    long deadline = System.nanoTime() + LEADER_WAIT.toNanos();
    while (log.isInUse() && log.machine().secret().length == 0) {
      if (System.nanoTime() - deadline > 0) {
        throw new RefusedException(FactsLog.unreachable("the cluster has not created it yet"));
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  /** Adds or replaces a row. */
  LiveRow put(
      String table, Value key, Value.Fields cells, Optional<Duration> ttl, RowCondition condition)
      throws InterruptedException {
    RowFormat format = format(table);
    LiveRow row = format.row(key, cells, RowFormat.expiry(ttl, log.clock().millis()));
    requireDiskSpace();
    var _ = changeIf(condition, new TableCommand.Put(table, row));
    return row;
  }

  /** Deletes a row if it exists. Returns the number of rows in the table. */
  int delete(String table, Value key, RowCondition condition) throws InterruptedException {
    return changeIf(condition, new TableCommand.Delete(table, format(table).key(key)));
  }

  /** Deletes all rows, also of a table that the catalog does not declare. */
  void clear(String table) throws InterruptedException {
    requireKnown(table, current());
    var _ = submit(new TableCommand.FinishLoad(table, UUID.randomUUID().toString(), 0));
  }

  /** Adds rows to a load. Returns the number of its rows. */
  int loadPart(String table, String load, List<Value> rows, Optional<Duration> ttl)
      throws InterruptedException {
    RowFormat format = format(table);
    long expiresAt = RowFormat.expiry(ttl, log.clock().millis());
    List<LiveRow> part = new ArrayList<>(rows.size());
    rows.forEach(row -> part.add(loaded(format, row, expiresAt, "row " + (part.size() + 1))));
    part.forEach(row -> refuseRounded(row.key()));
    if (format.by() == KeyMatch.RANGE) {
      awaitLog();
    }
    requireDiskSpace();
    return submit(new TableCommand.LoadPart(table, load, part));
  }

  /** Returns a row of a load, which can have its own expiry in place of that of the load. */
  private LiveRow loaded(RowFormat format, Value row, long expiresAt, String what) {
    if (!(row instanceof Value.Fields all) || !all.fields().containsKey(LiveRow.EXPIRY_FIELD)) {
      return format.row(row, expiresAt, what);
    }
    LinkedHashMap<String, Value> cells = new LinkedHashMap<>(all.fields());
    Instant latest = log.clock().instant().plus(RowFormat.TTL_MAX);
    Optional<Instant> own =
        cells.remove(LiveRow.EXPIRY_FIELD) instanceof Value.Text(String text)
            ? Times.instant(text).filter(it -> it.toEpochMilli() > 0 && !it.isAfter(latest))
            : Optional.empty();
    if (own.isEmpty()) {
      throw RefusedException.badParameter(
          "%s of %s must be a time such as 2026-01-15T12:00:00Z, at most 3650 days from now"
              .formatted(LiveRow.EXPIRY_FIELD, what),
          "rows");
    }
    return format.row(new Value.Fields(cells), own.get().toEpochMilli(), what);
  }

  /** A load replaces all rows, so keys that have lost their digits would empty a block list. */
  private static void refuseRounded(String key) {
    if (key.indexOf('+') > 0 && ROUNDED.matcher(key).find()) {
      throw RefusedException.badParameter(
          ("a spreadsheet has rounded the key '%s'; format the column as text, enter its cells"
                  + " again, and repeat the load")
              .formatted(key),
          "rows");
    }
  }

  /** Replaces the rows of a table by those of a load, if it has the expected number of them. */
  int finishLoad(String table, String load, int rows) throws InterruptedException {
    return submit(new TableCommand.FinishLoad(format(table).table(), load, rows));
  }

  private void requireKnown(String table, LiveTables tables) {
    if (tables.rows(table).size() == 0) {
      var _ = format(table);
    }
  }

  private RowFormat format(String name) {
    ActiveCatalog catalog = catalogs.get();
    List<Table> live = declared(catalog);
    return live.stream()
        .filter(table -> table.name().equals(name))
        .map(RowFormat::new)
        .findFirst()
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.TABLE_NOT_FOUND.problem(
                        "catalog version %d has no live table '%s'; %s"
                            .formatted(
                                catalog.version(),
                                name,
                                live.isEmpty()
                                    ? "declare one as in: table blocked key card live"
                                    : Suggestion.hint(
                                        name, live.stream().map(Table::name).toList())))));
  }

  private static List<Table> declared(ActiveCatalog catalog) {
    return catalog.model().tables().stream().filter(Table::live).toList();
  }

  private LiveTables current() {
    new FactsReads(log).catchUp();
    return log.machine().tables();
  }

  private void requireDiskSpace() {
    if (diskIsFull.getAsBoolean()) {
      throw new RefusedException(StorageLimits.DISK_FULL);
    }
  }

  private int submit(TableCommand command) throws InterruptedException {
    return rowsAfter(command, FactsWrites.submit(log, command));
  }

  /** Returns the number of rows, or throws the refusal of a command. */
  private int rowsAfter(TableCommand command, FactsOutcome outcome) {
    return switch (outcome) {
      case FactsOutcome.RowDiffers(String state) ->
          throw new RefusedException(
              ProblemCode.ROW_CHANGED.problem(
                  "table '%s' %s, so nothing was changed; read the row again, and repeat the change"
                      .formatted(command.table(), state)));
      case FactsOutcome.Overlap overlap -> throw RowFormat.refusal(command.table(), overlap);
      case FactsOutcome.Rows(int rows) -> rows;
      case FactsOutcome.LoadDiffers(int rows) ->
          throw new RefusedException(
              ProblemCode.BAD_LOAD.problem(
                  "the load has %d rows with different keys, and not the expected number, so the table is unchanged; send the missing parts, or remove repeated keys"
                      .formatted(rows)));
      case FactsOutcome.LoadFinished _ ->
          throw new RefusedException(
              ProblemCode.BAD_LOAD.problem("this load is finished; use a new id for another one"));
      case FactsOutcome.TablesFull(List<OpenLoad> loads) ->
          throw new RefusedException(
              ProblemCode.TABLES_FULL.problem(
                  "live tables would need more than facts.tableBytesMax (%d bytes), so table '%s' is unchanged; %sdelete rows, or raise the limit"
                      .formatted(
                          log.machine().gauges().limits().tableBytes(),
                          command.table(),
                          loads.isEmpty() ? "" : waitFor(loads.getFirst()))));
      case FactsOutcome.Filled _,
          FactsOutcome.FillRefused _,
          FactsOutcome.Done _,
          FactsOutcome.Maintained _,
          FactsOutcome.Counted _,
          FactsOutcome.CountedWithoutValues _ ->
          throw new IllegalStateException("a command for a table has the outcome " + outcome);
    };
  }

  private static String waitFor(OpenLoad load) {
    return "the unfinished load '%s' of table '%s' uses %d bytes, and is dropped in about %d min unless it continues; wait for this, "
        .formatted(load.id(), load.table(), load.bytes(), Math.ceilDiv(load.millisLeft(), 60_000));
  }
}
