package io.distric.workflow.state.snapshot;

import io.distric.command.EngineFeature;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sections of a snapshot in their order, one for each {@link StatePart}.
 *
 * <p>The first four have fixed places. Each other one begins with its key and the number of its
 * elements, and is left out if it is empty. So releases can add sections without a new format. A
 * key is twice the number of the section, plus 1 if a release that does not know it must refuse the
 * snapshot. Gaps between the numbers have no meaning.
 */
public enum SnapshotSection {
  HEADER,
  DEFINITIONS,
  INSTANCES,
  DEDUP,
  CLIENTS(2 * 1 + 1, EngineFeature.CLIENT_SHARES),
  READY_TIMES(2 * 75 + 1, EngineFeature.READY_TIMES),
  SCHEDULES(2 * 2 + 1, EngineFeature.TAGGED_FIELDS),
  TASK_LIMITS(2 * 10 + 1, EngineFeature.TAGGED_FIELDS),
  PAUSES(2 * 170 + 1, EngineFeature.PAUSES),
  CONNECTION_LIMITS(2 * 171 + 1, EngineFeature.CONNECTION_LIMITS),
  VALUES(2 * 16 + 1, EngineFeature.TAGGED_FIELDS),
  SOURCES(2 * 24 + 1, EngineFeature.TAGGED_FIELDS),
  REFUSED_RECORDS(2 * 25 + 1, EngineFeature.TAGGED_FIELDS),
  KEPT_SIGNALS(2 * 30 + 1, EngineFeature.RULE_SIGNALS),
  COOLDOWNS(2 * 150 + 1, EngineFeature.COMBINED_STARTS),
  USED_KEYS(2 * 151 + 1, EngineFeature.KEY_OPTIONS),
  BROADCASTS(2 * 140 + 1, EngineFeature.LABELS),
  LASTING_IDS(2 * 109 + 1, EngineFeature.ENDPOINT_IDS),
  LATE_LOGS(2 * 40 + 1, EngineFeature.TASK_LOGS),
  ERASURES(2 * 240 + 1, EngineFeature.ERASURE),
  UNENDED_ATTEMPTS(2 * 41 + 1, EngineFeature.CONFIRMED_ENDS),
  PARTNER_ANSWERS(2 * 172 + 1, EngineFeature.ROOM_FOR_PARTNERS),
  DEAD_LETTERS(2 * 4 + 1, EngineFeature.TAGGED_FIELDS);

  /** The sections that follow the header. The header ends with the numbers of their elements. */
  public static final List<SnapshotSection> COUNTED = List.of(DEFINITIONS, INSTANCES, DEDUP);

  /** The sections of which a snapshot file can have only the changes, see {@link ListCopy}. */
  public static final List<SnapshotSection> LISTS = List.of(INSTANCES, DEDUP, DEAD_LETTERS);

  /** The sections that have a key. */
  public static final List<SnapshotSection> KEYED =
      Stream.of(values()).filter(section -> section.key != 0).toList();

  /** 0 for a section with a fixed place. */
  public final long key;

  /** The lowest engine level whose snapshots can contain this section. */
  public final int levelMin;

  /** An optional section that only newer releases know. The next snapshot contains it again. */
  public record Unknown(long key, List<byte[]> records) {}

  SnapshotSection() {
    this.key = 0;
    this.levelMin = EngineFeature.LEVEL_MIN;
  }

  SnapshotSection(long key, EngineFeature since) {
    this.key = key;
    this.levelMin = since.level();
  }
}
