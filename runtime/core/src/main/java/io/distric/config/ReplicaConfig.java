package io.distric.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicated logs. Section {@code replica}.
 *
 * @param host address to which the logs are bound
 * @param port port of the logs; 0: any free port
 * @param electionTimeoutMin minimum time without a message from the leader after which a follower
 *     starts an election. The actual time is chosen at random, up to {@code
 *     replica.electionTimeoutMax}
 * @param electionTimeoutMax maximum time without a message from the leader after which a follower
 *     starts an election
 * @param snapshotLogBytes maximum size of the log entries between two snapshots. If the last
 *     snapshot was small, the next one is written sooner, but not before 16 MiB. After a snapshot
 *     of 256 MiB or more, the limit is at least the size of that snapshot. Two snapshots are stored
 *     with all later log entries, so that a log needs up to twice this disk space
 * @param snapshotInterval maximum time between two snapshots if entries were applied
 * @param segmentBytes size of a log file, at most a sixteenth of the heap. Each log keeps the
 *     entries of its two newest files in memory
 * @param freeSpaceMin minimum free disk space; with less, the node rejects messages
 * @param firstElectionTimeoutMin used in place of {@code replica.electionTimeoutMin} for the first
 *     election after a start, if the log has several members
 * @param firstElectionTimeoutMax used in place of {@code replica.electionTimeoutMax} for the first
 *     election after a start, if the log has several members
 * @param entryBytesMax maximum size of a log entry. Must be at least {@code
 *     coordinate.entryBytesMax}, {@code catalog.entryBytesMax}, and twice {@code
 *     ingest.messageBytesMax} and {@code execute.resultBytesMax}
 * @param closeTimeout how long a shutdown waits for the replicated logs to close. After that the
 *     node stops anyway; acknowledged data is not lost
 * @param folderAwayMax how long the data folder can be missing while the node runs, for example
 *     because it was unmounted. After that, the node stops
 * @param skipEntries log entries that are not applied, such as {@code tasks-0:1234}, separated by
 *     commas; {@code fraud/tasks-0:1234} is in the namespace {@code fraud}. Use this only if a node
 *     cannot start because of such an entry
 * @param advertise host name or address under which other coordinators reach the port; empty:
 *     replica.host
 */
public record ReplicaConfig(
    @Default("127.0.0.1") String host,
    @Default("7600") int port,
    @Default("1s") Duration electionTimeoutMin,
    @Default("2s") Duration electionTimeoutMax,
    @Default("256Mi") long snapshotLogBytes,
    @Default("10m") Duration snapshotInterval,
    @Default("32Mi") long segmentBytes,
    @Default("256Mi") long freeSpaceMin,
    @Default("300ms") Duration firstElectionTimeoutMin,
    @Default("600ms") Duration firstElectionTimeoutMax,
    @Default("4Mi") int entryBytesMax,
    @Default("10s") Duration closeTimeout,
    @Default("30s") Duration folderAwayMax,
    @Default("") String skipEntries,
    @Default("") String advertise) {

  private static final String ENTRIES =
      "(|%1$s(,%1$s)*)".formatted("([a-z0-9-]+/)?[a-z0-9-]+:\\d{1,18}");

  public ReplicaConfig {
    new Constraints()
        .filled("host", host)
        .port("port", port)
        .positive("electionTimeoutMin", electionTimeoutMin)
        .require(
            electionTimeoutMax.compareTo(electionTimeoutMin) > 0,
            "electionTimeoutMax",
            "must be longer than replica.electionTimeoutMin")
        .positive("snapshotLogBytes", snapshotLogBytes)
        .positive("snapshotInterval", snapshotInterval)
        .within("segmentBytes", segmentBytes, 64 << 10, 1 << 30)
        .notNegative("freeSpaceMin", freeSpaceMin)
        .positive("firstElectionTimeoutMin", firstElectionTimeoutMin)
        .require(
            firstElectionTimeoutMax.compareTo(firstElectionTimeoutMin) > 0,
            "firstElectionTimeoutMax",
            "must be longer than replica.firstElectionTimeoutMin")
        .within("entryBytesMax", entryBytesMax, 64 << 10, 32 << 20)
        .positive("closeTimeout", closeTimeout)
        .positive("folderAwayMax", folderAwayMax)
        .require(
            skipEntries.matches(ENTRIES),
            "skipEntries",
            "must be GROUP:INDEX, separated by commas, e.g. tasks-0:1234")
        .verify();
  }

  /** Returns {@code skipEntries} for a namespace other than {@code default}. */
  String skipEntriesOf(String namespace) {
    return Arrays.stream(skipEntries.split(","))
        .filter(entry -> entry.startsWith(namespace + "/"))
        .map(entry -> entry.substring(namespace.length() + 1))
        .collect(Collectors.joining(","));
  }

  /** Returns the indexes of the entries of a log that are not applied. */
  public Set<Long> skippedEntries(String group) {
    return Arrays.stream(skipEntries.split(","))
        .filter(entry -> entry.startsWith(group + ":"))
        .map(entry -> Long.valueOf(entry.substring(group.length() + 1)))
        .collect(Collectors.toUnmodifiableSet());
  }
}
