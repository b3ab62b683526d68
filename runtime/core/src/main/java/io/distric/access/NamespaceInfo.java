package io.distric.access;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A namespace other than {@code default}, as the cluster's list describes it.
 *
 * @param id differs from the ids of earlier namespaces with the same name
 * @param coordinators ids of the nodes that should hold it
 * @param leaving ids of earlier holders that are not removed yet
 * @param memoryPercent its share of the memory of each holder
 * @param ratePerSecond maximum number of messages per second; 0: no limit
 * @param createdAt time of its creation in milliseconds since the epoch
 * @param partitionBy the fields that its first leader stores as {@code coordinate.partitionBy}
 * @param partitions its number of partitions, or {@link #AS_CLUSTER}
 */
public record NamespaceInfo(
    String name,
    String id,
    List<String> coordinators,
    List<String> leaving,
    State state,
    int memoryPercent,
    int ratePerSecond,
    long createdAt,
    List<String> partitionBy,
    int partitions) {

  /** In place of a number of partitions: the namespace has as many as {@code default}. */
  public static final int AS_CLUSTER = 0;

  /** Maximum number of partitions that a request can give a new namespace. */
  public static final int PARTITIONS_MAX = 16;

  /** Name of the namespace that each cluster has. */
  public static final String DEFAULT = "default";

  /** Describes valid names, for error messages. */
  public static final String NAME_FORM =
      "the name of a namespace has 1 to 40 lower-case letters, digits or '-', and begins with a"
          + " letter";

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

  /** The position of the version in a UUID. */
  private static final int VERSION_AT = 14;

  /** The version of UUIDs with a meaning of their own. Random ones have version 4. */
  private static final String TOGETHER = "8";

  /** The progress of a creation or a placement. Stored data has the names of the constants. */
  public enum State {
    CREATING,
    READY,
    MOVING;

    /** Returns the state as clients see it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public NamespaceInfo {
    coordinators = List.copyOf(coordinators);
    leaving = List.copyOf(leaving);
    partitionBy = List.copyOf(partitionBy);
  }

  /** Creates an entry that has the partitions of its cluster, and no partition fields. */
  public NamespaceInfo(
      String name,
      String id,
      List<String> coordinators,
      List<String> leaving,
      State state,
      int memoryPercent,
      int ratePerSecond,
      long createdAt) {
    this(
        name,
        id,
        coordinators,
        leaving,
        state,
        memoryPercent,
        ratePerSecond,
        createdAt,
        List.of(),
        AS_CLUSTER);
  }

  /** Returns its number of partitions in a cluster whose {@code default} has some number. */
  public int partitionsIn(int ofCluster) {
    return partitions == AS_CLUSTER ? ofCluster : partitions;
  }

  /** Returns this entry with a choice of partitions. The number of the cluster is not stored. */
  public NamespaceInfo partitioned(List<String> fields, int count, int ofCluster) {
    int stored = count == ofCluster ? AS_CLUSTER : count;
    return new NamespaceInfo(
        name,
        id,
        coordinators,
        leaving,
        state,
        memoryPercent,
        ratePerSecond,
        createdAt,
        fields,
        stored);
  }

  /** Returns whether a text has the form of a name. */
  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /** Returns the id for a new namespace, see {@link #startsTogether}. */
  public static String newId(boolean together) {
    StringBuilder id = new StringBuilder(UUID.randomUUID().toString());
    return (together ? id.replace(VERSION_AT, VERSION_AT + 1, TOGETHER) : id).toString();
  }

  /**
   * Returns whether all its coordinators are first members of its logs. If not, the first one
   * creates the logs, and adds the others. The id has this mark, so that all coordinators choose
   * the same way, and releases that only know the second way can read the list.
   */
  public boolean startsTogether() {
    return id.startsWith(TOGETHER, VERSION_AT);
  }

  /** Returns the ids of all nodes that can have its data. */
  public List<String> holders() {
    return Stream.concat(coordinators.stream(), leaving.stream()).toList();
  }

  NamespaceInfo placed(List<String> wanted) {
    List<String> others = holders().stream().filter(node -> !wanted.contains(node)).toList();
    return new NamespaceInfo(
        name,
        id,
        wanted,
        others,
        State.MOVING,
        memoryPercent,
        ratePerSecond,
        createdAt,
        partitionBy,
        partitions);
  }

  NamespaceInfo settled() {
    return new NamespaceInfo(
        name,
        id,
        coordinators,
        List.of(),
        State.READY,
        memoryPercent,
        ratePerSecond,
        createdAt,
        partitionBy,
        partitions);
  }

  NamespaceInfo restored(String newId, String node) {
    return new NamespaceInfo(
        name,
        newId,
        List.of(node),
        List.of(),
        State.READY,
        memoryPercent,
        ratePerSecond,
        createdAt,
        partitionBy,
        partitions);
  }

  NamespaceInfo limited(int percent, int rate) {
    return new NamespaceInfo(
        name, id, coordinators, leaving, state, percent, rate, createdAt, partitionBy, partitions);
  }
}
