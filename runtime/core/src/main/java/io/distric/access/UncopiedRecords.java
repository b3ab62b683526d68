package io.distric.access;

import java.util.ArrayList;
import java.util.List;

/**
 * The next records of a namespace's audit log that the log of the cluster lacks.
 *
 * @param records consecutive records that fit into one log entry, the oldest first
 * @param restored whether the namespace's log does not contain the last copied record, as after the
 *     restore of a backup
 * @param remark says which records before them are missing; empty if none are
 */
public record UncopiedRecords(List<AuditRecord> records, boolean restored, String remark) {

  private static final int RECORDS_MAX = 50;
  private static final int CHARS_MAX = 64 << 10;

  public UncopiedRecords {
    records = List.copyOf(records);
  }

  /** Finds the records after a position in the state of a namespace. */
  public static UncopiedRecords of(AccessState own, CopyPosition position) {
    boolean restored = isRestored(own, position);
    List<AuditRecord> records =
        batch(
            own.auditAfter(restored ? 0 : position.number(), true)
                .dropWhile(record -> restored && record.when() <= position.when())
                .limit(RECORDS_MAX)
                .toList());
    if (records.isEmpty()) {
      return new UncopiedRecords(records, restored, "");
    }
    long first = records.getFirst().number();
    if (restored) {
      return new UncopiedRecords(
          records,
          true,
          "its audit log was restored from a backup, and continues with record " + first);
    }
    String remark =
        first == position.number() + 1
            ? ""
            : "its audit log dropped the records %d to %d before they were copied"
                .formatted(position.number() + 1, first - 1);
    return new UncopiedRecords(records, false, remark);
  }

  private static boolean isRestored(AccessState own, CopyPosition position) {
    if (position.number() >= own.nextNumber()) {
      return true;
    }
    long index = own.audit().size() - (own.nextNumber() - position.number());
    return index >= 0 && !own.audit().get((int) index).hash().equals(position.hash());
  }

  private static List<AuditRecord> batch(List<AuditRecord> candidates) {
    List<AuditRecord> batch = new ArrayList<>();
    long chars = 0;
    for (AuditRecord record : candidates) {
      chars += record.what().length();
      if (!batch.isEmpty()
          && (chars > CHARS_MAX || record.number() != batch.getLast().number() + 1)) {
        break;
      }
      batch.add(record);
    }
    return batch;
  }
}
