package io.distric.replica.folder;

import io.distric.replica.LocalMember;
import io.distric.replica.LogDamage;
import io.distric.replica.LostStateException;
import io.distric.replica.damage.LogInspection;
import io.distric.replica.damage.LogRepair;
import io.distric.replica.damage.MarkFile;
import io.distric.replica.files.LogSegment;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of the replicated logs. Each group has one, named by its id.
 *
 * <p>A new Ratis server opens all folders that it finds, but without the members of their groups.
 * If the last process was killed before the first entry of a group, this group would never elect a
 * leader. So the server is created without the folder, and the groups are added one by one.
 */
public final class GroupFolders {

  private static final Logger LOG = LoggerFactory.getLogger(GroupFolders.class);
  private static final Pattern LINE = Pattern.compile("[0-9a-f-]{36} .+");

  /** File with the id and the name of each group that is stored in the folder. */
  private static final String KNOWN = "groups";

  private final LocalMember local;
  private final Path dir;
  private final Map<String, LogRepair.Repaired> repaired = new TreeMap<>();
  private int longestEntry;

  public GroupFolders(LocalMember local) {
    this.local = local;
    this.dir = local.dir();
  }

  public static boolean exist(Path dir) {
    return Files.exists(dir.resolve(KNOWN));
  }

  /** Returns the id of a group, which is the same on all members and never changes. */
  public UUID id(String group) {
    byte[] name = (local.clusterId() + "/" + group).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(name);
  }

  Path folder(String group) {
    return dir.resolve(id(group).toString());
  }

  Path list() {
    return dir.resolve(KNOWN);
  }

  /** Reads the files of a closed log. */
  public LogInspection inspect(String group) throws IOException {
    return new LogInspection(local, group, folder(group), known(dir).contains(line(group)));
  }

  /**
   * Inspects all folders, and then repairs them.
   *
   * @throws LostStateException if a log lacks state that no other member can supply
   */
  public void prepare(List<String> groups) throws IOException {
    LogCheck.mendList(local);
    requireSame(known(dir), new TreeSet<>(groups.stream().map(this::line).toList()));
    repair(groups);
  }

  /**
   * Repairs the folder of a group that is added. A crash can have interrupted an earlier attempt.
   */
  public void prepareAdded(String group) throws IOException {
    repair(List.of(group));
  }

  private void repair(List<String> groups) throws IOException {
    List<LogInspection> logs = new ArrayList<>();
    for (String group : groups) {
      logs.add(inspect(group));
    }
    List<LogDamage> refusals =
        logs.stream().filter(LogInspection::refuses).flatMap(it -> it.damages().stream()).toList();
    if (!refusals.isEmpty()) {
      throw new LostStateException(refusals);
    }
    Files.createDirectories(dir);
    for (LogInspection log : logs) {
      expectEntry(log.longestEntry());
      LogRepair.Repaired result = LogRepair.run(log);
      result.damages().forEach(damage -> LOG.warn("The {}. {}", damage.text(), damage.remedy()));
      repaired.put(result.mark().log(), result);
    }
  }

  /** The result of the last repair of a log. */
  public LogRepair.Repaired repaired(String group) {
    return Objects.requireNonNull(repaired.get(group), "a log is opened before its repair");
  }

  /**
   * Size of the longest entry in the logs, which can exceed the current limit. Known after {@link
   * #prepare}.
   */
  public int longestEntry() {
    return longestEntry;
  }

  /** Counts an entry that the leader sends again after the logs were opened again. */
  public void expectEntry(int bytes) {
    longestEntry = Math.max(longestEntry, bytes);
  }

  /**
   * Removes the entries after an index. After a failed write it is unknown which of them are on
   * disk, even if the file shows them; this node has acknowledged none.
   */
  public void cutAfter(String group, long index) throws IOException {
    for (LogSegment segment : LogSegment.of(dir.resolve(id(group).toString()))) {
      if (segment.open()) {
        segment.cutAfter(index);
      }
    }
  }

  /**
   * With other groups than before, the new ones would begin empty, and the work in the old ones
   * would never continue.
   */
  private void requireSame(Set<String> known, Set<String> wanted) throws IOException {
    if (known.isEmpty() || known.equals(wanted)) {
      return;
    }
    throw new IOException(
        ("'%s' contains the replicated logs %s, but the configuration of this node requires %s. The"
                + " partitions of a cluster (coordinate.partitions) and its identity cannot change"
                + " after its creation. Restore the setting")
            .formatted(dir, String.join(", ", known), String.join(", ", wanted)));
  }

  /** Stores which groups this folder has. */
  public void remember(List<String> groups) throws IOException {
    Set<String> known = known(dir);
    if (!known.addAll(groups.stream().map(this::line).toList())) {
      return;
    }
    DurableFile.replace(dir.resolve(KNOWN), String.join("\n", known) + "\n");
  }

  void replaceList(Set<String> groups) throws IOException {
    DurableFile.replace(
        list(), groups.stream().map(it -> line(it) + "\n").sorted().collect(Collectors.joining()));
  }

  /** Returns the folder of each log that is stored in a folder, by the name of the log. */
  public static SortedMap<String, Path> stored(Path dir) throws IOException {
    SortedMap<String, Path> stored = new TreeMap<>();
    for (String line : known(dir)) {
      int space = line.indexOf(' ');
      stored.put(line.substring(space + 1), dir.resolve(line.substring(0, space)));
    }
    return stored;
  }

  /** Whether the stored logs have the ids that they need in the cluster of this member. */
  boolean fit() throws IOException {
    return stored(dir).entrySet().stream()
        .allMatch(log -> log.getValue().endsWith(id(log.getKey()).toString()));
  }

  /**
   * Gives the stored logs the ids that they need in the cluster of this member. {@link SoleMember}
   * explains why they can have others. Call it again if it was interrupted.
   */
  void adopt() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, Path> log : stored(dir).entrySet()) {
      Path folder = dir.resolve(id(log.getKey()).toString());
      if (!Files.exists(folder)) {
        Files.move(log.getValue(), folder, StandardCopyOption.ATOMIC_MOVE);
      }
      new MarkFile(local, log.getValue()).moveTo(new MarkFile(local, folder));
      lines.add(line(log.getKey()));
    }
    DurableFile.replace(dir.resolve(KNOWN), String.join("\n", lines) + "\n");
    DurableFile.force(dir);
  }

  private static Set<String> known(Path dir) throws IOException {
    Path file = dir.resolve(KNOWN);
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    return text.lines()
        .filter(LINE.asMatchPredicate())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String line(String group) {
    return id(group) + " " + group;
  }
}
