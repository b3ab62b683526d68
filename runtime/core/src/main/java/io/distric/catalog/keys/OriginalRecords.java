package io.distric.catalog.keys;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditPage;
import io.distric.access.AuditRecord;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    return new Lookup()::withFreeText;
  }

  /** Reads the details of each part of a log once. Its maps have the hashes of records as keys. */
  private final class Lookup {
    private final Map<String, AccessState> states = new HashMap<>();
    private final Map<String, Map<String, AuditDetails>> unpaged = new HashMap<>();
    private final IdentityHashMap<AuditPage, Map<String, AuditDetails>> paged =
        new IdentityHashMap<>();

    AuditRecord withFreeText(AuditRecord copy) {
      AuditDetails details = copy.isOfNamespace() ? details(copy) : null;
      return details != null && copy.with(details).hasFreeText() ? copy.with(details) : copy;
    }

    private @Nullable AuditDetails details(AuditRecord copy) {
      AccessState log =
          states.computeIfAbsent(
              copy.namespace(), name -> logs.getOrDefault(name, () -> AccessState.EMPTY).get());
      // A copy has the time of its original.
      for (AuditPage page : log.archive().pages()) {
        if (page.oldest() <= copy.when() && copy.when() <= page.newest()) {
          AuditDetails found =
              paged.computeIfAbsent(page, it -> byHash(it.records().stream())).get(copy.root());
          if (found != null) {
            return found;
          }
        }
      }
      return unpaged
          .computeIfAbsent(copy.namespace(), _ -> byHash(log.unpagedWithDetails()))
          .get(copy.root());
    }
  }

  private static Map<String, AuditDetails> byHash(Stream<AuditRecord> records) {
    return records
        .filter(it -> !it.details().isEmpty())
        .collect(Collectors.toMap(AuditRecord::hash, AuditRecord::details));
  }
}
