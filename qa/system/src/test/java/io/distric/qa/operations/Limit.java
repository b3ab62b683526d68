package io.distric.qa.operations;

import java.util.List;
import java.util.stream.Stream;

/** The limits in docs/reference/nodes.md and memory.md, each with the data that it can delete. */
enum Limit {
  OPEN_INSTANCES("coordinate.openBytesMax", "distric_instances_open"),
  WINDOWS("facts.windowBytesMax", "distric_window_bytes"),
  ACCEPTED_IDS("coordinate.dedupBytesMax", "distric_dedup_bytes"),
  TABLES("facts.tableBytesMax", "distric_table_bytes"),
  COUNTED_IDS("facts.idBytesMax", "distric_window_ids_bytes"),
  DEAD_LETTERS("coordinate.deadLetterBytesMax", "distric_dead_letters"),
  KEPT_SIGNALS("coordinate.keptSignalBytesMax", "distric_signals_kept_bytes"),
  KEPT_MESSAGES("facts.keptBytesMax", "distric_kept_bytes"),

  OPEN_INSTANCE_COUNT("coordinate.openInstancesMax", Kind.NEVER_LOWER, "2000000"),
  ID_AGE("coordinate.dedupWindow", Kind.RETENTION, "24h"),
  JOURNAL_AGE("journal.retention", Kind.RETENTION, "7d"),
  JOURNAL_BYTES("journal.retentionBytes", Kind.RETENTION, "8Gi"),
  DECISION_BYTES("journal.decisionBytes", Kind.RETENTION, "8Gi"),
  HISTORY_AGE("history.retention", Kind.RETENTION, "90d"),
  HISTORY_BYTES("history.retentionBytes", Kind.RETENTION, "100Gi"),
  FREE_SPACE("replica.freeSpaceMin", Kind.NEVER_HIGHER, "256Mi"),

  CATALOG_UPLOADS("catalog.uploadBytesMax"),
  STREAM_QUEUES("events that wait for the clients of event streams"),
  MESSAGES_IN_FLIGHT("ingest.inflightBytesMax"),
  MESSAGE_COUNT_IN_FLIGHT("ingest.inflightMax"),
  REPLAYS("messages of a replay on a node, at most 64 MiB"),
  // These two only decide about new entries. A lower value deletes none.
  STRAY_SIGNALS("coordinate.straySignalBytesMax"),
  DEAD_INPUT("coordinate.deadInputBytesMax"),
  QUEUE_AGE("ingest.queueAgeMax"),
  FOLDER_AWAY("replica.folderAwayMax"),
  JOURNAL_FILES("journal.segmentBytes"),
  LOG_FILES("replica.segmentBytes"),
  LOG_BEFORE_SNAPSHOT("replica.snapshotLogBytes");

  enum Kind {
    /** Limits stored data. Its default depends on the release, the heap and the share. */
    SHARE_OF_HEAP,
    /** Deletes old data. Its stored value replaces a lower default, which must not fall either. */
    RETENTION,
    /** Limits stored data. Its default is the same with each heap and share, and must not fall. */
    NEVER_LOWER,
    /** A higher default would delete stored data. */
    NEVER_HIGHER,
    /** Limits requests, or only decides how data is divided into files. */
    NO_STORED_DATA
  }

  /** The setting, or the text of the manual if there is none. */
  final String setting;

  final Kind kind;

  /** The gauge of the data for a share of the heap, and otherwise the released default. */
  final String detail;

  Limit(String setting) {
    this(setting, Kind.NO_STORED_DATA, "");
  }

  Limit(String setting, String gauge) {
    this(setting, Kind.SHARE_OF_HEAP, gauge);
  }

  Limit(String setting, Kind kind, String detail) {
    this.setting = setting;
    this.kind = kind;
    this.detail = detail;
  }

  static List<Limit> of(Kind... kinds) {
    return Stream.of(values()).filter(limit -> List.of(kinds).contains(limit.kind)).toList();
  }
}
