package io.distric.config;

import java.time.Duration;

/**
 * The event journal, which stores events and ended workflow instances. Section {@code journal}.
 *
 * @param segmentBytes size of a file of the event journal
 * @param retentionBytes maximum size of the event journal for each partition; the oldest files are
 *     deleted first
 * @param retention age at which files of the event journal are deleted
 * @param messages whether accepted messages are stored too, so that {@code
 *     /api/v1/messages/ID/explain} can show which rules matched them
 * @param listScanMax maximum number of ended instances that are read for one page of a filtered
 *     list; a page can therefore be shorter than requested
 * @param decisionBytes maximum size on disk of the messages that used a window or got a reply, for
 *     each namespace; the oldest are deleted first
 */
public record JournalConfig(
    @Default("64Mi") long segmentBytes,
    @Default("8Gi") long retentionBytes,
    @Default("7d") Duration retention,
    @Default("true") boolean messages,
    @Default("50000") int listScanMax,
    @Default("8Gi") long decisionBytes) {

  /** Creates the section with one size for events and for decisions. */
  public JournalConfig(
      long segmentBytes,
      long retentionBytes,
      Duration retention,
      boolean messages,
      int listScanMax) {
    this(segmentBytes, retentionBytes, retention, messages, listScanMax, retentionBytes);
  }

  public JournalConfig {
    new Constraints()
        .within("segmentBytes", segmentBytes, 64 << 10, 1 << 30)
        .require(
            retentionBytes >= segmentBytes,
            "retentionBytes",
            "must not be less than journal.segmentBytes")
        .positive("retention", retention)
        .positive("listScanMax", listScanMax)
        .require(
            decisionBytes >= 64 << 10,
            "decisionBytes",
            "must be at least 64Ki; to keep no decisions, set facts.keptBytesMax to 0")
        .verify();
  }
}
