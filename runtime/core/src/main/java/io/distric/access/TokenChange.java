package io.distric.access;

import java.util.List;

/** A change to the access keys, the logins, the namespaces or the audit log. */
public sealed interface TokenChange {

  /** Returns whether the audit log gets a record. Viewers must not be able to fill the log. */
  default boolean isAudited() {
    return switch (this) {
      case None _, Detailed _, Create _, Revoke _, RevokeCertificates _, OfNamespace _ -> true;
      case Use _,
          EndLogin _,
          NamePerson _,
          OpenArchive _,
          RetainAudit _,
          CopyRecords _,
          EraseDetails _ ->
          false;
    };
  }

  /** No change of the keys. Used for entries that only add a record to the audit log. */
  record None() implements TokenChange {}

  /** The record of the entry gets details. */
  record Detailed(AuditDetails details) implements TokenChange {}

  /** Audit records lose their details. */
  record EraseDetails(List<Long> numbers) implements TokenChange {
    public EraseDetails {
      numbers = List.copyOf(numbers);
    }
  }

  /** The {@link AuditArchive} begins to take records. */
  record OpenArchive() implements TokenChange {}

  /** The {@link AuditArchive} keeps all records for a time, which is positive. */
  record RetainAudit(long millis) implements TokenChange {}

  /** A client gets a new key. Its other keys stay valid. */
  record Create(Token token) implements TokenChange {}

  /** A key becomes invalid. */
  record Revoke(String id) implements TokenChange {}

  /** Certificates of workers become invalid. */
  record RevokeCertificates(Revocations added) implements TokenChange {}

  /**
   * A key was used.
   *
   * @param when time in milliseconds since the epoch
   */
  record Use(String id, long when) implements TokenChange {}

  /**
   * A client logs out.
   *
   * @param when time in milliseconds since the epoch
   */
  record EndLogin(Logins.Logout logout, long when) implements TokenChange {}

  /** A person is new, or has another name. */
  record NamePerson(String client, String name) implements TokenChange {}

  /**
   * The audit log of the cluster gets records of a namespace.
   *
   * @param id id of the namespace
   * @param after hash of the {@link CopyPosition} that the sender has seen; if the position has
   *     moved since, the change has no effect
   * @param records records as the namespace has them, at least one, the oldest first
   * @param remark says which records before them are missing; empty if none are
   */
  record CopyRecords(String id, String after, List<AuditRecord> records, String remark)
      implements TokenChange {
    public CopyRecords {
      records = List.copyOf(records);
    }
  }

  /** A change to the {@link NamespaceList}. */
  sealed interface OfNamespace extends TokenChange {

    /** Returns the id of the namespace. */
    String id();
  }

  /** The cluster gets a namespace. */
  record CreateNamespace(NamespaceInfo info) implements OfNamespace {
    @Override
    public String id() {
      return info.id();
    }
  }

  /** A namespace begins to move to some coordinators. Its other holders are leaving. */
  record PlaceNamespace(String id, List<String> coordinators) implements OfNamespace {
    public PlaceNamespace {
      coordinators = List.copyOf(coordinators);
    }
  }

  /** A namespace is ready on some coordinators. Refused if it should be on others by now. */
  record SettleNamespace(String id, List<String> coordinators) implements OfNamespace {
    public SettleNamespace {
      coordinators = List.copyOf(coordinators);
    }
  }

  /** A namespace gets another budget. */
  record LimitNamespace(String id, int memoryPercent, int ratePerSecond) implements OfNamespace {}

  /**
   * Restored data on one coordinator takes the place of a namespace, which keeps its name, keys and
   * budget.
   *
   * @param restoredId its id from now on
   */
  record RestoreNamespace(String id, String restoredId, String coordinator)
      implements OfNamespace {}

  /** A namespace and its keys are removed. */
  record DeleteNamespace(String id) implements OfNamespace {}
}
