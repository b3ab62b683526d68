package io.distric.storage.database;

import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.job.Jobs;
import io.distric.packages.PackageFaults;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryBackend.Found;
import io.distric.storage.HistoryStore;
import io.distric.storage.MessageQuery;
import io.distric.storage.RetentionLimit;
import io.distric.storage.damage.Damage;
import io.distric.storage.journal.FileHistory;
import io.distric.storage.journal.FileJournal;
import io.distric.storage.journal.FinishedInstances;
import io.distric.storage.journal.FinishedInstances.Position;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds finished instances in a database. Those that it does not have yet are read from the event
 * journals. Thread-safe.
 *
 * <p>While the database does not answer, or is far behind, lists have only the instances in the
 * journals, and {@link #missing} gives the reason.
 */
public final class DatabaseHistory implements HistoryStore, AutoCloseable {

  private static final int SCAN_PAGE = 500;

  private final FileHistory files;
  private final List<FileJournal> journals;
  private final int listScanMax;
  private final HistoryBackend backend;
  private final String name;
  private final List<HistoryFollower> followers = new ArrayList<>();
  private final List<Runnable> stops;
  private final HistoryPurge purge;
  private final InstantSource clock;

  /** Why the last list had no instances of the database; empty if it had them. */
  private volatile String listFailure = "";

  /** Why the last search for an id failed; empty if the database has answered since. */
  private volatile String findFailure = "";

  /**
   * Starts to copy finished instances to a database.
   *
   * @param name value of {@code history.store}
   * @param limits returns the limit of the database; while it is empty, nothing is deleted
   * @param backend the database; this object closes it
   * @param journals the journal of each partition
   * @param listScanMax maximum number of instances to read from the journals for a page
   * @param clock clock for the age of instances
   * @param alone whether this node is the only coordinator
   */
  public DatabaseHistory(
      String name,
      Supplier<Optional<RetentionLimit>> limits,
      HistoryBackend backend,
      List<FileJournal> journals,
      int listScanMax,
      InstantSource clock,
      boolean alone,
      Jobs jobs) {
    this.name = name;
    this.backend = backend;
    this.clock = clock;
    this.journals = List.copyOf(journals);
    this.listScanMax = listScanMax;
    files = new FileHistory(journals, listScanMax);
    for (int p = 0; p < journals.size(); p++) {
      followers.add(new HistoryFollower(p, journals.get(p), backend, limits, clock, alone));
    }
    stops = followers.stream().map(follower -> follower.start(jobs)).toList();
    purge = new HistoryPurge(backend, journals, followers, clock, jobs);
  }

  /**
   * Returns the log index up to which the erasures of a partition have left the database, also its
   * files if they are on this node.
   */
  public long erasedUpTo(int partition) {
    return purge.erasedUpTo(partition);
  }

  /** See {@link HistoryBackend#namespaceTables}. */
  public List<String> namespaceTables() throws IOException {
    return backend.namespaceTables();
  }

  /** Begins to delete expired instances, and to remove deleted ones from the files. */
  public void purge() {
    purge.ask();
  }

  /** How far the database is behind the event journal, in seconds. */
  public double lagSeconds() {
    return followers.stream().mapToLong(HistoryFollower::lagNanos).max().orElse(0) / 1e9;
  }

  /** Number of log entries whose finished instances the database will never have. */
  public long entriesLost() {
    return followers.stream()
        .flatMap(follower -> follower.gaps().stream())
        .mapToLong(gap -> gap.to() - gap.from() + 1)
        .sum();
  }

  /** Describes how far the database is behind, in one sentence. */
  public String state() {
    String failure = failure();
    String state = "%s is %.0f s behind".formatted(name, lagSeconds());
    return failure.isEmpty() ? state : state + ": " + failure;
  }

  private String failure() {
    return followers.stream()
        .map(HistoryFollower::failure)
        .filter(failure -> !failure.isEmpty())
        .findFirst()
        .orElse("");
  }

  @Override
  public Optional<InstanceRecord> find(UUID instance) throws IOException {
    Optional<InstanceRecord> recent = files.find(instance);
    if (recent.isPresent() || !isDatabaseUsable()) {
      return recent;
    }
    try {
      Optional<InstanceRecord> stored = backend.find(instance).filter(this::exists);
      findFailure = "";
      return stored;
    } catch (IOException | LinkageError failed) {
      findFailure = PackageFaults.message(failed);
      return Optional.empty();
    }
  }

  @Override
  public Optional<Event.MessageAccepted> message(MessageQuery query) throws IOException {
    return files.message(query);
  }

  @Override
  public Page list(InstanceFilter filter, String cursor, int limit) throws IOException {
    // This only continues lists that newest() has read from the journals.
    return files.list(filter, cursor, limit);
  }

  @Override
  public String end() {
    return files.end();
  }

  @Override
  public Newest newest(InstanceFilter filter, UUID before, String since, int limit)
      throws IOException {
    if (isDatabaseUsable()) {
      // Read the positions first: an instance is in the database before its position is known.
      long[] stored = followers.stream().mapToLong(HistoryFollower::position).toArray();
      try {
        Found found = backend.newest(filter, before, limit);
        findFailure = "";
        NavigableMap<UUID, InstanceRecord> newest = new TreeMap<>();
        found.instances().stream().filter(this::exists).forEach(it -> newest.put(it.id(), it));
        // If hidden instances have filled the page, the list goes on after them.
        boolean shortened = found.instances().size() == limit && newest.size() < limit;
        UUID reached = shortened ? found.instances().getLast().id() : found.reached();
        if (addRecent(filter, before, stored, newest)) {
          listFailure = "";
          return page(newest, reached, limit);
        }
        listFailure = state();
      } catch (IOException | LinkageError failed) {
        listFailure = PackageFaults.message(failed);
      }
    }
    return files.newest(filter, before, since, limit);
  }

  /** Whether an instance of the database is neither erased nor expired. */
  private boolean exists(InstanceRecord instance) {
    return instance.expiresAt() > clock.millis()
        && journals.stream().noneMatch(journal -> journal.hidden().ids().contains(instance.id()));
  }

  /**
   * Returns the first instances.
   *
   * @param reached if the search in the database ended early: instances with lower ids are left
   *     out, because others between them may be missing
   */
  private static Newest page(
      NavigableMap<UUID, InstanceRecord> newest, @Nullable UUID reached, int limit) {
    List<InstanceRecord> page =
        newest.descendingMap().values().stream()
            .filter(instance -> reached == null || instance.id().compareTo(reached) >= 0)
            .limit(limit)
            .toList();
    return new Newest(page, page.size() == limit ? null : reached, "");
  }

  /**
   * Adds the instances that the database does not have yet. Returns false if there are too many.
   */
  private boolean addRecent(
      InstanceFilter filter, UUID before, long[] stored, NavigableMap<UUID, InstanceRecord> newest)
      throws IOException {
    int scanned = 0;
    // A retried instance has several records. The last one comes first.
    NavigableMap<UUID, InstanceRecord> recent = new TreeMap<>();
    for (int p = 0; p < stored.length; p++) {
      FinishedInstances at = new FinishedInstances(journals.get(p), Position.END);
      while (at.next() && at.position().index() > stored[p]) {
        if (++scanned > listScanMax) {
          return false;
        }
        if (at.id().compareTo(before) < 0 && filter.matches(at.current())) {
          recent.putIfAbsent(at.id(), at.current().listed());
        }
      }
    }
    newest.putAll(recent);
    return true;
  }

  @Override
  public void scan(Predicate<InstanceRecord> visitor) throws IOException {
    // The journals come first: an instance leaves them only after it has reached the database.
    files.scan(visitor);
    if (!isDatabaseUsable()) {
      throw new IOException("cannot search the history database: " + state());
    }
    scan(InstanceFilter.ALL, visitor);
  }

  private void scan(InstanceFilter filter, Predicate<InstanceRecord> visitor) throws IOException {
    for (UUID before = new UUID(Long.MAX_VALUE, Long.MAX_VALUE); before != null; ) {
      Found page = backend.newest(filter, before, SCAN_PAGE);
      for (InstanceRecord instance : page.instances()) {
        if (visitor.test(instance)) {
          scan(InstanceFilter.childrenOf(instance.id()), visitor);
        }
      }
      before =
          page.instances().size() == SCAN_PAGE ? page.instances().getLast().id() : page.reached();
    }
  }

  /** Whether queries can use the database. */
  private boolean isDatabaseUsable() {
    return followers.stream().allMatch(HistoryFollower::isUsable);
  }

  @Override
  public String missing() {
    String queryFailure = listFailure.isEmpty() ? findFailure : listFailure;
    String failure = isDatabaseUsable() ? queryFailure : state();
    if (!failure.isEmpty()) {
      return "older instances are missing, because the history database does not answer or is far"
          + " behind: "
          + failure;
    }
    return gaps();
  }

  /** Returns the instances that the database has missed for good. Never blocks. */
  public List<Damage> damage() {
    String gaps = gaps();
    return gaps.isEmpty()
        ? List.of()
        : List.of(
            new Damage(
                Damage.Kind.HISTORY,
                followers.stream().anyMatch(HistoryFollower::hasRecentGap),
                gaps,
                "the journal lost them before they were copied, and they do not come back"));
  }

  private String gaps() {
    String gaps = FileHistory.describe(followers.stream().map(HistoryFollower::gaps).toList());
    return gaps.isEmpty()
        ? ""
        : "the history database does not have the instances that ended in " + gaps;
  }

  @Override
  public void close() {
    purge.stop();
    stops.forEach(Runnable::run);
    backend.close();
  }
}
