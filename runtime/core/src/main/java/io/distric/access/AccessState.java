package io.distric.access;

import io.distric.api.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The access keys of clients, the audit log and the proposed catalog changes, as replicated to all
 * coordinators. Immutable.
 *
 * @param tokens access keys by their hash
 * @param audit newest records of the audit log, the oldest first; empty until all coordinators can
 *     write it
 * @param approvals approval of catalog changes by a second person
 * @param logins logouts, and the names of people
 * @param archive records that are older than those in {@code audit}
 * @param namespaceList the namespaces; empty in the state of a namespace other than {@code default}
 * @param revocations revoked certificates; also empty there
 */
public record AccessState(
    Map<String, Token> tokens,
    List<AuditRecord> audit,
    Approvals approvals,
    Logins logins,
    AuditArchive archive,
    NamespaceList namespaceList,
    Revocations revocations) {

  /** Number of the newest audit records that never expire. All replicas must have the same. */
  public static final int AUDIT_MAX = 20_000;

  /** No keys and no records. */
  public static final AccessState EMPTY =
      new AccessState(
          Map.of(),
          List.of(),
          Approvals.NONE,
          Logins.NONE,
          AuditArchive.CLOSED,
          NamespaceList.NONE,
          Revocations.NONE);

  public AccessState {
    tokens = Collections.unmodifiableMap(new LinkedHashMap<>(tokens));
    audit = List.copyOf(audit);
  }

  /** Returns the namespaces other than {@code default}, sorted by their names. */
  public Map<String, NamespaceInfo> namespaces() {
    return namespaceList.byName();
  }

  /**
   * Returns the name of a namespace, unless it has been deleted.
   *
   * @param id empty for {@code default}
   */
  public Optional<String> namespaceName(String id) {
    return id.isEmpty()
        ? Optional.of(NamespaceInfo.DEFAULT)
        : namespaceList.withId(id).map(NamespaceInfo::name);
  }

  /** Returns whether there is nothing to store. */
  public boolean isEmpty() {
    return tokens.isEmpty()
        && audit.isEmpty()
        && approvals.equals(Approvals.NONE)
        && logins.equals(Logins.NONE)
        && !archive.open()
        && revocations.isEmpty()
        && !namespaceList.isUsed();
  }

  /** Finds an access key by its id. */
  public Optional<Token> token(String id) {
    return tokens.values().stream().filter(token -> token.id().equals(id)).findFirst();
  }

  /** Returns the hash of the newest audit record; empty if there is none. */
  public String lastHash() {
    return audit.isEmpty() ? "" : audit.getLast().hash();
  }

  /** Returns the number of the next audit record. */
  public long nextNumber() {
    return audit.isEmpty() ? 1 : audit.getLast().number() + 1;
  }

  /** Adds a record to the audit log, and moves the oldest ones to the archive. */
  public AccessState with(AuditRecord record) {
    List<AuditRecord> records = new ArrayList<>(audit);
    records.add(record);
    boolean shared = namespaceList.isUsed();
    AuditArchive older = archive;
    if (archive.retentionMillis() == 0 && records.size() > AUDIT_MAX) {
      older = archive.with(records.removeFirst(), shared);
    } else if (records.size() >= AUDIT_MAX + AuditPage.RECORDS) {
      List<AuditRecord> oldest = records.subList(0, AuditPage.RECORDS);
      older = archive.with(AuditPage.of(oldest));
      oldest.clear();
    }
    older = older.retained(record.when(), shared);
    return new AccessState(tokens, records, approvals, logins, older, namespaceList, revocations);
  }

  /** Returns all stored records of the audit log, the oldest first. */
  public Stream<AuditRecord> auditWithArchive() {
    return auditAfter(0, true);
  }

  /**
   * Returns the audit records after a number, the oldest first. Decompresses one page at a time.
   *
   * @param withChanges whether to begin with the expired changes, which have gaps between them
   */
  public Stream<AuditRecord> auditAfter(long number, boolean withChanges) {
    List<Supplier<List<AuditRecord>>> parts = new ArrayList<>();
    if (withChanges) {
      parts.add(archive::records);
    }
    archive.pages().stream().filter(it -> it.last() > number).forEach(it -> parts.add(it::records));
    parts.add(this::audit);
    return parts.stream().flatMap(it -> it.get().stream()).filter(it -> it.number() > number);
  }

  /** Returns the audit records before a number, the newest first, like {@link #auditAfter}. */
  public Stream<AuditRecord> auditBefore(long number) {
    List<Supplier<List<AuditRecord>>> parts = new ArrayList<>(List.of(archive::records));
    for (AuditPage page : archive.pages()) {
      parts.add(page::records);
      if (page.last() >= number) {
        break;
      }
    }
    parts.add(this::audit);
    return parts.reversed().stream()
        .flatMap(it -> it.get().reversed().stream())
        .filter(it -> it.number() < number);
  }

  /** Returns the audit records that have details and are in no page. */
  public Stream<AuditRecord> unpagedWithDetails() {
    return Stream.concat(archive.records().stream(), audit.stream())
        .filter(it -> !it.details().isEmpty());
  }

  /** Replaces the details of some records, which are given by their numbers. */
  public AccessState withDetails(Map<Long, AuditDetails> details) {
    UnaryOperator<AuditRecord> changed =
        it -> details.containsKey(it.number()) ? it.with(details.get(it.number())) : it;
    AuditArchive older = archive.changed(details.keySet(), changed);
    return new AccessState(
        tokens,
        audit.stream().map(changed).toList(),
        approvals,
        logins,
        older,
        namespaceList,
        revocations);
  }

  /** Replaces the archive. */
  public AccessState with(AuditArchive changed) {
    return new AccessState(tokens, audit, approvals, logins, changed, namespaceList, revocations);
  }

  /** Adds a record of a change that created no catalog version. */
  public AccessState recorded(long when, String who, String what, String from) {
    return recorded("", when, who, what, from);
  }

  private AccessState recorded(String root, long when, String who, String what, String from) {
    String previous = lastHash();
    String hash = AuditRecord.hash(previous, 0, root, when, who, what, from);
    return with(new AuditRecord(nextNumber(), 0, root, when, who, what, from, previous, hash));
  }

  /** Replaces the proposals. */
  public AccessState with(Approvals changed) {
    return new AccessState(tokens, audit, changed, logins, archive, namespaceList, revocations);
  }

  /** Replaces the data about logins. */
  public AccessState with(Logins changed) {
    return new AccessState(tokens, audit, approvals, changed, archive, namespaceList, revocations);
  }

  /** Replaces the namespaces. */
  public AccessState with(NamespaceList changed) {
    return new AccessState(tokens, audit, approvals, logins, archive, changed, revocations);
  }

  /** Adds revoked certificates. */
  public AccessState with(Revocations added) {
    return new AccessState(
        tokens, audit, approvals, logins, archive, namespaceList, revocations.with(added));
  }

  /** Returns why a change is not possible, or null. */
  public @Nullable Problem refusal(TokenChange change) {
    if (change instanceof TokenChange.Create(Token token)
        && namespaceName(token.namespaceId()).isEmpty()) {
      return NamespaceList.deleted();
    }
    if (change instanceof TokenChange.RevokeCertificates(Revocations added)) {
      return revocations.refusal(added);
    }
    return change instanceof TokenChange.OfNamespace each ? namespaceList.refusal(each) : null;
  }

  /** Applies a change that has no {@link #refusal}. */
  public AccessState with(TokenChange change) {
    Map<String, Token> next = new LinkedHashMap<>(tokens);
    switch (change) {
      case TokenChange.None _ -> {
        return this;
      }
      case TokenChange.Detailed(AuditDetails details) -> {
        List<AuditRecord> records = new ArrayList<>(audit);
        records.add(records.removeLast().with(details));
        return new AccessState(
            tokens, records, approvals, logins, archive, namespaceList, revocations);
      }
      case TokenChange.EraseDetails(List<Long> numbers) -> {
        return withDetails(
            numbers.stream()
                .distinct()
                .collect(Collectors.toMap(it -> it, _ -> AuditDetails.NONE)));
      }
      case TokenChange.OpenArchive _ -> {
        return with(archive.withPages(archive.retentionMillis(), archive.pages()));
      }
      case TokenChange.RetainAudit(long millis) -> {
        return with(archive.withPages(millis, archive.pages()));
      }
      case TokenChange.EndLogin end -> {
        return with(logins.with(end.logout(), end.when()));
      }
      case TokenChange.NamePerson person -> {
        return with(logins.withName(person.client(), person.name()));
      }
      case TokenChange.RevokeCertificates(Revocations added) -> {
        return with(added);
      }
      case TokenChange.CopyRecords copy -> {
        return copied(copy);
      }
      case TokenChange.DeleteNamespace delete -> {
        next.values().removeIf(token -> token.namespaceId().equals(delete.id()));
        return new AccessState(
            next, audit, approvals, logins, archive, namespaceList.with(delete), revocations);
      }
      case TokenChange.RestoreNamespace restore -> {
        next.replaceAll(
            (_, token) ->
                token.namespaceId().equals(restore.id()) ? token.in(restore.restoredId()) : token);
        return new AccessState(
            next, audit, approvals, logins, archive, namespaceList.with(restore), revocations);
      }
      case TokenChange.OfNamespace other -> {
        return with(namespaceList.with(other));
      }
      case TokenChange.Create create -> next.put(create.token().hash(), create.token());
      case TokenChange.Revoke revoke ->
          next.values().removeIf(token -> token.id().equals(revoke.id()));
      case TokenChange.Use use ->
          next.replaceAll(
              (hash, token) -> token.id().equals(use.id()) ? token.used(use.when()) : token);
    }
    return new AccessState(next, audit, approvals, logins, archive, namespaceList, revocations);
  }

  private AccessState copied(TokenChange.CopyRecords copy) {
    CopyPosition position = namespaceList.copied().get(copy.id());
    if (position == null || !position.hash().equals(copy.after())) {
      return this;
    }
    String name = position.namespace();
    AccessState all = this;
    if (!copy.remark().isEmpty()) {
      String what = AuditRecord.inNamespace(name, 0, copy.remark());
      all = recorded(copy.records().getFirst().when(), "", what, "");
    }
    for (AuditRecord record : copy.records()) {
      // The change of a key has its own record here.
      if (record.kind() != AuditRecord.Kind.KEYS) {
        String what = AuditRecord.inNamespace(name, record.version(), record.what());
        all = all.recorded(record.hash(), record.when(), record.who(), what, record.from());
      }
    }
    AuditRecord last = copy.records().getLast();
    return all.with(
        namespaceList.with(
            copy.id(), new CopyPosition(name, last.number(), last.hash(), last.when())));
  }
}
