package io.distric.folder;

import io.distric.backup.RestoredNamespace;
import io.distric.facts.FactsMachine;
import io.distric.replica.IdentityFile;
import io.distric.replica.LocalMember;
import io.distric.storage.journal.JournalCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of one namespace, with the ids and the setup that the check expects.
 *
 * @param data the data folder of the node
 * @param dir the folder of the namespace; the same for {@code default}
 * @param nodeId empty if it is unknown
 * @param clusterId empty if it is unknown
 */
public record CheckedFolder(Path data, Path dir, String nodeId, String clusterId, Setup setup) {

  private static final Pattern ID = Pattern.compile(IdentityCheck.ID);

  /** Whether the configuration names other coordinators. */
  public enum Setup {
    ALONE,
    CLUSTER,
    /** A command has no configuration, so the stored members decide. */
    UNKNOWN
  }

  /** Returns the folder of {@code default}, and then those of the other namespaces. */
  static List<CheckedFolder> allIn(Path data) throws IOException {
    CheckedFolder home = new CheckedFolder(data, data, "", "", Setup.UNKNOWN);
    String node = IdentityCheck.of(home).usable().map(IdentityFile::nodeId).orElse("");
    List<CheckedFolder> all = new ArrayList<>(List.of(home));
    for (Path dir : withIds(data.resolve("namespaces"))) {
      all.add(new CheckedFolder(data, dir, node, String.valueOf(dir.getFileName()), Setup.UNKNOWN));
    }
    for (RestoredNamespace waiting : RestoredNamespace.in(data)) {
      all.add(new CheckedFolder(data, waiting.folder(), node, "", Setup.UNKNOWN));
    }
    return all;
  }

  boolean isDefault() {
    return data.equals(dir);
  }

  Path raft() {
    return dir.resolve("raft");
  }

  LocalMember member(IdentityFile identity, LocalMember.Start start) {
    return LocalMember.in(dir, identity.clusterId(), identity.nodeId(), start, null);
  }

  /** Returns the folders of the journals, by the names of their logs. */
  SortedMap<String, Path> journals() throws IOException {
    SortedMap<String, Path> journals = new TreeMap<>();
    for (Path journal : folders(dir.resolve("journal"), Pattern.compile("tasks-\\d+|decisions"))) {
      String name = String.valueOf(journal.getFileName());
      journals.put(name.equals("decisions") ? FactsMachine.LOG : name, journal);
    }
    return journals;
  }

  /** Returns the last entry of each log that has left events in its journal. */
  SortedMap<String, Long> journalEnds() throws IOException {
    SortedMap<String, Long> ends = new TreeMap<>();
    for (Map.Entry<String, Path> journal : journals().entrySet()) {
      ends.put(journal.getKey(), JournalCheck.lastIndex(journal.getValue()));
    }
    ends.values().removeIf(index -> index <= 0);
    return ends;
  }

  String acceptCommand() {
    return "'distric data accept-loss --data " + data + "'";
  }

  /** Returns the remedy for a loss of which no other coordinator has a copy. */
  String remedyWithoutCopy() {
    return "put the files back, or restore a backup. To go on without the lost data, stop the node"
        + " and run "
        + acceptCommand();
  }

  /** Returns the folders in a folder that have ids as names. */
  static List<Path> withIds(Path parent) throws IOException {
    return folders(parent, ID);
  }

  private static List<Path> folders(Path parent, Pattern name) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(parent)) {
      return all.filter(it -> name.matcher(String.valueOf(it.getFileName())).matches())
          .filter(Files::isDirectory)
          .sorted()
          .toList();
    }
  }
}
