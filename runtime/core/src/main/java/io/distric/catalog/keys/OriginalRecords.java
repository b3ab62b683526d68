package io.distric.catalog.keys;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The audit logs of the namespaces that this node holds. The cluster's copy of a record stores no
 * free text, but shows that of its original. So an erasure stays inside its namespace. Thread-safe.
 */
public final class OriginalRecords {

  private final Map<String, Supplier<AccessState>> logs = new ConcurrentHashMap<>();

  OriginalRecords() {}

  /** Adds the log of a namespace, and returns the action that removes it. */
  Runnable add(String namespace, Supplier<AccessState> log) {
    logs.put(namespace, log);
    return () -> logs.remove(namespace, log);
  }

  /** Returns a function that gives each copy its free text. Use it for one read, on one thread. */
  public UnaryOperator<AuditRecord> withFreeTexts() {
    Map<String, Map<String, AuditDetails>> read = new HashMap<>();
    return record -> {
      if (!record.isOfNamespace()) {
        return record;
      }
      AuditDetails details =
          read.computeIfAbsent(record.namespace(), this::detailsByHash).get(record.root());
      return details != null && record.with(details).hasFreeText() ? record.with(details) : record;
    };
  }

  private Map<String, AuditDetails> detailsByHash(String namespace) {
    return logs.getOrDefault(namespace, () -> AccessState.EMPTY)
        .get()
        .auditWithArchive()
        .filter(it -> !it.details().isEmpty())
        .collect(Collectors.toMap(AuditRecord::hash, AuditRecord::details));
  }
}
