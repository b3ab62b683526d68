package io.distric.workflow;

import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A part of a snapshot with data other than open instances, such as schedules. Releases can add
 * sections without a new format.
 *
 * @param key twice the number of the section, plus 1 if a release that does not know it must refuse
 *     the snapshot. Gaps between the numbers have no meaning
 * @param records its content
 */
record SnapshotSection(long key, List<byte[]> records) {

  /** From engine level 5 on: the worker time that clients have used, see {@link ClientUses}. */
  static final long CLIENTS = 2 * 1 + 1;

  /** From engine level 5 on: the last times of schedules, see {@link PlannedTimes}. */
  static final long SCHEDULES = 2 * 2 + 1;

  /** From engine level 5 on: the failed instances that can be retried, see {@link DeadLetters}. */
  static final long DEAD_LETTERS = 2 * 4 + 1;

  /** From engine level 5 on: limits for the tasks of certain types, see {@link TaskLimits}. */
  static final long TASK_LIMITS = 2 * 10 + 1;

  /** From engine level 5 on: webhooks and other {@link ClusterValues}. */
  static final long VALUES = 2 * 16 + 1;

  /** From engine level 5 on: the accepted records of sources, see {@link SourcePositions}. */
  static final long SOURCES = 2 * 24 + 1;

  /** From engine level 5 on: the refused records of sources. */
  static final long REFUSED_RECORDS = 2 * 25 + 1;

  /**
   * Required sections that this release knows, except for {@link #DEAD_LETTERS}, which contains
   * instances.
   */
  static final List<Long> KNOWN =
      List.of(CLIENTS, SCHEDULES, TASK_LIMITS, VALUES, SOURCES, REFUSED_RECORDS);

  /** Returns a record for each element of a map: its key, and then its value. */
  static <V> List<byte[]> records(Map<String, V> elements, BiConsumer<WireWriter, V> writer) {
    List<byte[]> records = new ArrayList<>(elements.size());
    elements.forEach(
        (key, value) -> {
          WireWriter out = new WireWriter(64);
          out.text(key);
          writer.accept(out, value);
          records.add(out.toByteArray());
        });
    return records;
  }
}
