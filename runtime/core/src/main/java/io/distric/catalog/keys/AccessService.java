package io.distric.catalog.keys;

import io.distric.access.AccessState;
import io.distric.access.AuditArchive;
import io.distric.access.AuditDetails;
import io.distric.access.AuditText;
import io.distric.access.Client;
import io.distric.access.Logins;
import io.distric.access.ReviewStep;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogApplied;
import io.distric.catalog.log.CatalogEntry;
import io.distric.catalog.log.CatalogEntry.Administer;
import io.distric.catalog.log.CatalogEntry.Review;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogProposer;
import io.distric.catalog.log.LogFreshness;
import io.distric.command.EngineFeature;
import io.distric.replica.ReplicaGroup;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the access keys of clients and writes the audit log. Both are replicated with the
 * catalog. Thread-safe.
 */
public final class AccessService {

  private static final long USE_INTERVAL_MILLIS = Duration.ofHours(1).toMillis();
  private static final long ELECTION_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long RETRY_MILLIS = 50;
  private static final long NAME_INTERVAL_MILLIS = Duration.ofSeconds(10).toMillis();

  private final CatalogMachine machine;
  private final ReplicaGroup group;
  private final CatalogProposer proposer;
  private final InstantSource clock;
  private final LogFreshness freshness;
  private final IntSupplier level;
  private final long auditMillis;
  private final SecureRandom salts = new SecureRandom();
  private final OriginalRecords originals = new OriginalRecords();

  /** Times of uses that were sent to the log, by the ids of keys. */
  private final Map<String, Long> usesSent = new ConcurrentHashMap<>();

  /** Times at which the names of people were sent to the log, by their client names. */
  private final Map<String, Long> namesSent = new ConcurrentHashMap<>();

  public AccessService(
      CatalogMachine machine,
      ReplicaGroup group,
      CatalogProposer proposer,
      InstantSource clock,
      LogFreshness freshness,
      IntSupplier level,
      Duration auditRetention) {
    this.auditMillis = Math.max(1, auditRetention.toMillis());
    this.level = level;
    this.machine = machine;
    this.group = group;
    this.proposer = proposer;
    this.clock = clock;
    this.freshness = freshness;
  }

  /** Whether the partitions have engine level 13, at which stricter rules of access begin. */
  public boolean isUpgraded() {
    return EngineFeature.SAFE_PLANS.isIn(level.getAsInt());
  }

  /** Returns the access keys and the audit log as this node knows them. */
  public AccessState state() {
    return machine.access();
  }

  /** Returns the logs on this node whose records this log copies. */
  public OriginalRecords originals() {
    return originals;
  }

  /** Returns whether this node knows the latest changes of keys. */
  public boolean isCurrent() {
    return freshness.isFresh();
  }

  /** Returns whether this node has known the latest changes at some time since its start. */
  public boolean hasBeenCurrent() {
    return freshness.hasBeenFresh();
  }

  /**
   * Records an action that does not change the catalog. Returns when the record is stored.
   *
   * @param what description of the action in one line
   * @return the error if the record was not stored; empty after a success
   */
  public Optional<Problem> record(Author author, String what) throws InterruptedException {
    return change(author, what, new TokenChange.None());
  }

  /** Does the same for an action with values that can be erased. */
  public Optional<Problem> recordText(Author author, AuditText text) throws InterruptedException {
    if (text.details().isEmpty()) {
      return record(author, text.joined());
    }
    AuditDetails details = AuditDetails.of(text.details(), salts);
    return change(author, text.sealedWith(details), new TokenChange.Detailed(details));
  }

  /**
   * Deletes the details of audit records. Returns when this node has done so.
   *
   * @return the error if the change was not stored or its outcome is unknown; empty after a success
   */
  public Optional<Problem> eraseDetails(List<Long> numbers) throws InterruptedException {
    return write(new Administer(clock.millis(), "", "", "", new TokenChange.EraseDetails(numbers)));
  }

  /**
   * Changes the access keys or the namespaces. Returns when this node uses the change.
   *
   * @param what description of the change in one line
   * @return the error if the change was not stored or its outcome is unknown; empty after a success
   */
  public Optional<Problem> change(Author author, String what, TokenChange change)
      throws InterruptedException {
    AuditArchive archive = state().archive();
    if (isUpgraded() ? archive.retentionMillis() != auditMillis : !archive.open()) {
      // An entry of the log sets up the archive, so that all replicas begin at the same record.
      TokenChange setup =
          isUpgraded() ? new TokenChange.RetainAudit(auditMillis) : new TokenChange.OpenArchive();
      Optional<Problem> problem = write(new Administer(clock.millis(), "", "", "", setup));
      if (problem.isPresent()) {
        return problem;
      }
    }
    return write(new Administer(clock.millis(), author.who(), what, author.from(), change));
  }

  /**
   * Changes how catalog changes are approved, or decides about a proposal. Returns when this node
   * uses the change. Changes of the catalog itself are approved with {@code CatalogService.apply}.
   *
   * @return the error if the step was refused or its outcome is unknown; empty after a success
   */
  public Optional<Problem> review(Author author, ReviewStep step) throws InterruptedException {
    return write(new Review(clock.millis(), author.who(), author.from(), step));
  }

  /**
   * Blocks until this node has all changes that were acknowledged before the call.
   *
   * @return false if the log has no leader
   */
  public boolean catchUp() throws InterruptedException {
    try {
      proposer.awaitEarlierEntries();
      return true;
    } catch (ReplicaGroup.NotLeadingException e) {
      return false;
    }
  }

  /** Returns whether this node leads the log. */
  boolean leads() {
    return group.status().leads();
  }

  /**
   * Ends a login at all coordinators. Returns when this node knows the logout.
   *
   * @return the error if the logout was not stored; empty after a success
   */
  public Optional<Problem> logOut(Logins.Logout logout) throws InterruptedException {
    long now = clock.millis();
    return write(new Administer(now, "", "", "", new TokenChange.EndLogin(logout, now)));
  }

  /**
   * Stores the name of a person, if it is new. The audit log needs it for answers to waits, which
   * have only the client name. Does not block.
   */
  public void noteName(Client person) {
    long now = clock.millis();
    if (person.displayName().equals(state().logins().names().get(person.name()))
        || now - namesSent.getOrDefault(person.name(), 0L) < NAME_INTERVAL_MILLIS) {
      return;
    }
    if (namesSent.size() >= Logins.NAMES_MAX) {
      namesSent.clear();
    }
    namesSent.put(person.name(), now);
    submit(now, new TokenChange.NamePerson(person.name(), person.displayName()));
  }

  private Optional<Problem> write(CatalogEntry entry) throws InterruptedException {
    try {
      return propose(entry) instanceof CatalogApplied.Declined declined
          ? Optional.of(declined.problem())
          : Optional.empty();
    } catch (ReplicaGroup.NotLeadingException e) {
      return Optional.of(
          ProblemCode.CATALOG_UNAVAILABLE.retry(
              "nothing was changed; try again. Reason: " + e.getMessage(), 1));
    } catch (ReplicaGroup.OutcomeUnknownException e) {
      return Optional.of(
          ProblemCode.CATALOG_OUTCOME_UNKNOWN.unknown(
              e.getMessage() + "; read the current state, and repeat the request if necessary", 1));
    }
  }

  /** Writes an entry. Repeats this while the members of the cluster elect a leader. */
  private CatalogApplied propose(CatalogEntry entry) throws InterruptedException {
    long deadline = System.nanoTime() + ELECTION_NANOS_MAX;
    while (true) {
      try {
        return proposer.propose(entry);
      } catch (ReplicaGroup.NotLeadingException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  /**
   * Returns the client that has a key, or null if the key is unknown, revoked or has expired.
   * Returns {@link Client#UNCHECKED} if this node may not know the latest changes of keys.
   */
  public @Nullable Client client(String key) {
    if (!freshness.isFresh()) {
      return Client.UNCHECKED;
    }
    Map<String, Token> tokens = state().tokens();
    return holder(tokens.isEmpty() ? null : tokens.get(Sha256.hex(key)));
  }

  /** Does the same as {@link #client} for the id of a key. */
  public @Nullable Client clientWithKeyId(String id) {
    return freshness.isFresh() ? holder(state().token(id).orElse(null)) : Client.UNCHECKED;
  }

  private @Nullable Client holder(@Nullable Token token) {
    if (token == null || token.expired(clock.millis())) {
      return null;
    }
    used(token);
    return state()
        .namespaceName(token.namespaceId())
        .map(name -> Client.withKey(token, name))
        .orElse(null);
  }

  /** Notes that a key was used. Stores this at most once an hour. Does not block. */
  private void used(Token token) {
    long now = clock.millis();
    long last = Math.max(token.usedAt(), usesSent.getOrDefault(token.id(), 0L));
    if (now - last >= USE_INTERVAL_MILLIS) {
      usesSent.put(token.id(), now);
      submit(now, new TokenChange.Use(token.id(), now));
    }
  }

  private void submit(long now, TokenChange change) {
    CompletableFuture<Object> _ = proposer.submit(new Administer(now, "", "", "", change));
  }
}
