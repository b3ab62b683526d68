package io.distric.storage.postgresql;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryTables;
import io.distric.storage.InstanceCodec;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finished instances in the table {@code distric_instances}. Its other columns are for filters and
 * for the SQL queries of users; {@code record} has the whole instance. Thread-safe.
 */
final class PostgresHistory implements HistoryBackend {

  private static final int DELETED_MAX = 10_000;

  /** Maximum number of instances that a search reads for one page. */
  private static final int SEARCHED_MAX = 2000;

  /** A time in milliseconds after the end of every instance. PostgreSQL can represent it. */
  static final long YEAR_9999 = 253_370_764_800_000L;

  /** The lock prevents an error if several coordinators create the tables at the same time. */
  private static final String CREATE =
      """
      select pg_advisory_xact_lock(4919371603);
      create table if not exists distric_instances (
        id uuid primary key,
        workflow text not null,
        version bigint not null,
        status text not null,
        rule_id text not null,
        message_id text not null,
        error_code text,
        business_key text,
        created_at timestamptz not null,
        completed_at timestamptz not null,
        task_statuses integer not null,
        parent_id uuid,
        loop_part boolean not null,
        record bytea not null);
      create index if not exists distric_instances_workflow on distric_instances (workflow, id);
      create index if not exists distric_instances_rule on distric_instances (rule_id, id);
      create index if not exists distric_instances_message on distric_instances (message_id);
      create index if not exists distric_instances_failed on distric_instances (status, id)
        where status <> 'completed';
      create index if not exists distric_instances_error on distric_instances (error_code, id)
        where error_code is not null;
      create index if not exists distric_instances_parent on distric_instances (parent_id, id)
        where parent_id is not null;
      create index if not exists distric_instances_key on distric_instances (business_key, id)
        where business_key is not null;
      create index if not exists distric_instances_completed on distric_instances (completed_at);
      create table if not exists distric_labels (
        id uuid,
        name text,
        value text not null,
        primary key (id, name));
      create index if not exists distric_labels_value on distric_labels (name, value, id);
      create table if not exists distric_expiries (
        id uuid primary key,
        expires_at timestamptz not null);
      create index if not exists distric_expiries_time on distric_expiries (expires_at);
      create table if not exists distric_history (
        cluster_id text,
        log_partition integer,
        log_index bigint not null default 0,
        instances bigint not null default 0,
        bytes bigint not null default 0,
        primary key (cluster_id, log_partition));
      create table if not exists distric_history_gaps (
        cluster_id text,
        log_partition integer,
        first_index bigint,
        last_index bigint not null,
        primary key (cluster_id, log_partition, first_index))
      """;

  /** Names of the tables and indexes. */
  private static final List<String> RELATIONS =
      Pattern.compile("if not exists (\\w+)")
          .matcher(CREATE)
          .results()
          .map(it -> it.group(1))
          .toList();

  /** Removes the tables. Takes the same lock as their creation. */
  static final String DROP =
      """
      select pg_advisory_xact_lock(4919371603);
      drop table if exists distric_instances, distric_labels, distric_expiries, distric_history,
        distric_history_gaps
      """;

  private static final String INSPECT =
      """
      select current_setting('server_encoding'), count(*)
        from pg_class join pg_namespace on pg_namespace.oid = relnamespace
        where nspname = current_schema() and relname::text = any($1::text[])
      """;

  private static final String TABLES =
      """
      select tablename::text from pg_tables
        where schemaname = current_schema() and tablename::text ~ $1 order by 1
      """;

  private static final String INSTANCES = "instances";

  /**
   * Changes nothing if another coordinator has moved the {@link #position}. The part {@code
   * replaced} reads the old rows, because all parts of a statement see the table as it was before.
   */
  private static final String STORE =
      """
      with current as (
        select 1 from distric_history
          where cluster_id = $1 and log_partition = $2 and log_index = $3 for update),
      stored as (
        insert into distric_instances
          select id, workflow, version, status, rule_id, message_id, error_code, business_key,
              to_timestamp(created / 1000.0), to_timestamp(completed / 1000.0), tasks, parent,
              part, record
            from unnest($5::uuid[], $6::text[], $7::bigint[], $8::text[], $9::text[], $10::text[],
                $11::text[], $12::text[], $13::bigint[], $14::bigint[], $15::integer[],
                $16::uuid[], $17::boolean[], $18::bytea[])
              as new (id, workflow, version, status, rule_id, message_id, error_code, business_key,
                created, completed, tasks, parent, part, record)
            where exists (select 1 from current)
          -- A retried instance ends several times. The last record counts.
          on conflict (id) do update set
              version = excluded.version, status = excluded.status,
              error_code = excluded.error_code, completed_at = excluded.completed_at,
              task_statuses = excluded.task_statuses, record = excluded.record
            where excluded.completed_at > distric_instances.completed_at
          returning id, octet_length(record) as size),
      new_labels as (
          select * from unnest($19::uuid[], $20::text[], $21::text[]) as label (id, name, value)
          where id in (select id from stored)),
        labelled as (
          insert into distric_labels select * from new_labels
          on conflict (id, name) do update set value = excluded.value),
        -- A move of a failed instance can have removed labels.
        unlabelled as (
          delete from distric_labels old using stored
          where old.id = stored.id
            and not exists (select 1 from new_labels where id = old.id and name = old.name)),
        expiring as (
          insert into distric_expiries
            select id, to_timestamp(expiry / 1000.0)
              from unnest($22::uuid[], $23::bigint[]) as new (id, expiry)
              where id in (select id from stored)
          on conflict (id) do update set expires_at = excluded.expires_at),
        -- It can also have removed the retention.
        lasting as (
          delete from distric_expiries old using stored
          where old.id = stored.id and old.id <> all($22::uuid[])),
        replaced as (
        select octet_length(old.record) as size
          from distric_instances old join stored on old.id = stored.id)
      update distric_history
        set log_index = $4,
          instances = instances
            + (select count(*) from stored) - (select count(*) from replaced),
          bytes = bytes + (select coalesce(sum(size), 0) from stored)
            - (select coalesce(sum(size), 0) from replaced)
        where cluster_id = $1 and log_partition = $2 and log_index = $3
      """;

  private static final String MARK_GAP =
      """
      insert into distric_history_gaps
        select cluster_id, log_partition, $3::bigint + 1, $4::bigint from distric_history
          where cluster_id = $1 and log_partition = $2 and log_index = $3
        on conflict do nothing
      """;

  private static final String POSITION =
      "select log_index from distric_history where cluster_id = $1 and log_partition = $2";

  /** Follows a part {@code old}, which selects the ids. */
  private static final String DELETE =
      """
      unexpiring as (
          delete from distric_expiries using old where distric_expiries.id = old.id),
      unlabelled as (
          delete from distric_labels using old where distric_labels.id = old.id),
        deleted as (
        delete from distric_instances using old where distric_instances.id = old.id
          returning octet_length(record) as size)
      update distric_history
        set instances = instances - (select count(*) from deleted),
          bytes = bytes - (select coalesce(sum(size), 0) from deleted)
        where cluster_id = $1 and log_partition = $2
        returning (select count(*) from old)
      """;

  private static final String DELETE_ENDED =
      """
      with old as (
        select id from distric_instances
          where completed_at < to_timestamp($3 / 1000.0)
          order by completed_at limit $4 for update skip locked),
      """
          + DELETE;

  private static final String DELETE_EXPIRED =
      """
      with old as (
        select id from distric_expiries
          where expires_at <= to_timestamp($3 / 1000.0)
          order by expires_at limit $4 for update skip locked),
      """
          + DELETE;

  /** Skips no locked row, because another transaction can fail after this one has ended. */
  private static final String DELETE_ERASED =
      """
      with old as (
        select id from distric_instances where id = any($3::uuid[]) order by id for update),
      """
          + DELETE;

  private final Database database;
  private final String cluster;
  private final Consumer<String> warnings;
  private final AtomicBoolean warned = new AtomicBoolean();

  /** Null until the tables are known to exist. */
  private volatile @Nullable ColumnText text;

  PostgresHistory(Database database, String cluster, Consumer<String> warnings) {
    this.warnings = warnings;
    this.database = database;
    this.cluster = cluster;
  }

  @Override
  public long position(int partition) throws IOException {
    prepare();
    try {
      RowSet<Row> found = database.run(POSITION, Tuple.of(cluster, partition));
      if (found.size() > 0) {
        return found.iterator().next().getLong(0);
      }
      database.run(
          "insert into distric_history (cluster_id, log_partition) values ($1, $2)"
              + " on conflict do nothing",
          Tuple.of(cluster, partition));
      return 0;
    } catch (IOException failed) {
      // Somebody may have replaced the database by an empty one.
      text = null;
      throw failed;
    }
  }

  /** Creates missing tables, and returns the conversion of texts for the database's encoding. */
  private ColumnText prepare() throws IOException {
    ColumnText known = text;
    if (known != null) {
      return known;
    }
    Tuple names =
        Tuple.tuple()
            .addArrayOfString(RELATIONS.stream().map(database::named).toArray(String[]::new));
    Row found = database.run(INSPECT, names).iterator().next();
    // Also for an index that exists, the statement waits for a lock, and blocks all writers.
    if (found.getLong(1) < RELATIONS.size()) {
      database.runAll(CREATE);
    }
    String encoding = found.getString(0);
    known = ColumnText.forEncoding(encoding);
    if (!known.isComplete() && warned.compareAndSet(false, true)) {
      warnings.accept(
          ("the history database has the encoding %s, so that its text columns get escape sequences"
                  + " for missing characters; prefer a database with the encoding UTF8")
              .formatted(encoding));
    }
    text = known;
    return known;
  }

  @Override
  public long store(Batch batch) throws IOException {
    Tuple range = Tuple.of(cluster, batch.partition(), batch.after(), batch.to());
    if (batch.gap()) {
      // If the next statement fails, the same gap is stored again.
      database.run(MARK_GAP, range);
    }
    Columns columns = new Columns(batch.instances(), prepare());
    int moved = database.run(STORE, columns.addTo(range)).rowCount();
    return moved == 1 ? batch.to() : position(batch.partition());
  }

  @Override
  public List<Gap> gaps(int partition) throws IOException {
    List<Gap> gaps = new ArrayList<>();
    String select =
        "select first_index, last_index from distric_history_gaps"
            + " where cluster_id = $1 and log_partition = $2 order by first_index";
    for (Row row : database.run(select, Tuple.of(cluster, partition))) {
      gaps.add(new Gap(row.getLong(0), row.getLong(1)));
    }
    return gaps;
  }

  @Override
  public Optional<InstanceRecord> find(UUID instance) throws IOException {
    return database
        .run("select record from distric_instances where id = $1", Tuple.of(instance))
        .stream()
        .findFirst()
        .map(PostgresHistory::instance);
  }

  @Override
  public Found newest(InstanceFilter filter, UUID before, int limit) throws IOException {
    // Columns answer no search, no filter for the end or for effects, and no type of a label.
    boolean byColumns = filter.search() == null && filter.end().isEmpty() && !filter.stranded();
    int rows = byColumns ? limit : Math.max(limit, SEARCHED_MAX);
    SelectText select = SelectText.of(filter, before, rows, prepare());
    List<InstanceRecord> read =
        database.list(select.text(), select.parameters(), row -> instance(row).listed());
    if (byColumns && filter.labels().isEmpty()) {
      return new Found(read, null);
    }
    List<InstanceRecord> found = read.stream().filter(filter::matches).limit(limit).toList();
    return new Found(
        found, found.size() < limit && read.size() == rows ? read.getLast().id() : null);
  }

  private static InstanceRecord instance(Row row) {
    return InstanceCodec.decode(row.getBuffer(0).getBytes());
  }

  @Override
  public boolean retain(long endedBefore, long bytesMax) throws IOException {
    if (delete(endedBefore, DELETED_MAX) == DELETED_MAX) {
      return true;
    }
    Row size =
        database
            .run(
                "select coalesce(sum(bytes), 0)::bigint, coalesce(sum(instances), 0)::bigint"
                    + " from distric_history",
                Tuple.tuple())
            .iterator()
            .next();
    long surplus = size.getLong(0) - bytesMax;
    if (surplus <= 0) {
      return false;
    }
    // Number of instances that have the size of the surplus on average. The product of instances
    // and bytes can exceed a long.
    long share = (long) ((double) surplus / size.getLong(0) * size.getLong(1)) + 1;
    return delete(YEAR_9999, Math.min(share, DELETED_MAX)) > 0;
  }

  @Override
  public void erase(List<UUID> instances) throws IOException {
    delete(DELETE_ERASED, sizeRow().addArrayOfUUID(instances.toArray(UUID[]::new)));
  }

  @Override
  public List<String> namespaceTables() throws IOException {
    // In the statement, the prefix would be replaced by that of this namespace.
    String names = "^" + HistoryTables.PREFIX + "[a-z0-9_]+_[0-9a-f]{12}_" + INSTANCES + "$";
    List<String> prefixes = new ArrayList<>();
    for (Row row : database.run(TABLES, Tuple.of(names))) {
      String table = row.getString(0);
      prefixes.add(table.substring(0, table.length() - INSTANCES.length()));
    }
    return prefixes;
  }

  @Override
  public boolean expire(long now) throws IOException {
    return delete(DELETE_EXPIRED, sizeRow().addLong(now).addLong((long) DELETED_MAX))
        == DELETED_MAX;
  }

  private long delete(long endedBefore, long instancesMax) throws IOException {
    return delete(DELETE_ENDED, sizeRow().addLong(endedBefore).addLong(instancesMax));
  }

  private long delete(String statement, Tuple parameters) throws IOException {
    prepare();
    RowSet<Row> deleted = database.run(statement, parameters);
    return deleted.size() == 0 ? 0 : deleted.iterator().next().getLong(0);
  }

  /** Only the sum over all partitions is used, so the size is subtracted from partition 0. */
  private Tuple sizeRow() {
    return Tuple.tuple().addString(cluster).addInteger(0);
  }

  @Override
  public void close() {
    database.close();
  }
}
