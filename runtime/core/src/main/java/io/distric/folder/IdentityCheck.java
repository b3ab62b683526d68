package io.distric.folder;

import io.distric.backup.LineageFiles;
import io.distric.facts.FactsMachine;
import io.distric.replica.IdentityFile;
import io.distric.replica.LocalMember;
import io.distric.replica.LogDamage.Outcome;
import io.distric.replica.folder.GroupFolders;
import io.distric.replica.folder.SoleMember;
import io.distric.storage.damage.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the file {@code identity} with the logs, whose folder names are hashes of the cluster
 * id, and whose members include the node.
 *
 * @param usable the identity with which the folder opens; it differs from the file after a flaw
 * @param soleMember the id of a node without other members, if the logs can get a new identity
 */
record IdentityCheck(
    Optional<IdentityFile> usable, Optional<Flaw> flaw, Optional<String> soleMember) {

  static final String ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

  private static final IdentityCheck NO_DATA =
      new IdentityCheck(Optional.empty(), Optional.empty(), Optional.empty());

  private static final List<String> LOGS = List.of("catalog", "tasks-0", FactsMachine.LOG);

  static IdentityCheck of(CheckedFolder folder) throws IOException {
    Path file = file(folder);
    boolean exists = Files.exists(file);
    IdentityFile stored = exists ? IdentityFile.read(folder.dir()) : new IdentityFile("", "", "");
    if (stored.isWellFormed() && stored.membership().equals("REMOVED")) {
      return NO_DATA;
    }
    boolean used = Files.exists(folder.raft().resolve("groups")) || !folder.journalEnds().isEmpty();
    if (used && !CheckedFolder.withIds(folder.raft()).isEmpty()) {
      return compare(folder, stored, exists ? "is damaged" : "is missing");
    }
    if (stored.isWellFormed()) {
      return whole(stored);
    }
    String loss =
        (exists ? "is damaged" : "is missing") + ", and the folder has no replicated logs";
    String remedy = "put the files back, restore a backup, or choose another folder with --data";
    return exists || used ? refused(Flaw.refusal(file, loss, remedy), Optional.empty()) : NO_DATA;
  }

  private static IdentityCheck compare(CheckedFolder folder, IdentityFile stored, String state)
      throws IOException {
    if (isRecovering(folder, stored)) {
      return refused(
          Flaw.refusal(
              file(folder),
              "is newer than the logs, because a recovery was interrupted",
              "repeat 'distric cluster recover' or 'distric namespace recover'"),
          Optional.empty());
    }
    Set<String> members = members(folder);
    Optional<String> cluster = cluster(folder, stored);
    Optional<String> node = node(folder, stored, members);
    if (cluster.isEmpty() || node.isEmpty()) {
      return lost(
          folder,
          state + ", so the id of the %s is lost".formatted(cluster.isEmpty() ? "cluster" : "node"),
          members);
    }
    boolean alone =
        members.isEmpty()
            ? folder.setup() == CheckedFolder.Setup.ALONE
            : members.equals(Set.of(node.get()));
    IdentityFile right = new IdentityFile(node.get(), cluster.get(), membership(stored, alone));
    // The first release wrote no membership, and its node can have become the founder of a cluster.
    boolean ofFirstRelease = stored.equals(new IdentityFile(node.get(), cluster.get(), ""));
    if (stored.equals(right) || ofFirstRelease) {
      return whole(stored);
    }
    return new IdentityCheck(
        Optional.of(right),
        Optional.of(
            new Flaw(
                Damage.Kind.FOLDER,
                Outcome.REPAIRS,
                "'" + file(folder) + "' " + state,
                Flaw.MENDED)),
        Optional.empty());
  }

  /** A founder creates missing logs, so a node that may have other members must not become one. */
  private static String membership(IdentityFile stored, boolean alone) {
    if (stored.hasMembership()) {
      return stored.membership();
    }
    return alone ? "FOUNDER" : "JOINED";
  }

  private static boolean isRecovering(CheckedFolder folder, IdentityFile stored)
      throws IOException {
    return new LineageFiles(folder.dir())
        .predecessors(stored.clusterId()).stream().anyMatch(id -> hasLogsOf(folder, id));
  }

  private static boolean hasLogsOf(CheckedFolder folder, String cluster) {
    GroupFolders logs =
        new GroupFolders(folder.member(IdentityFile.founder("", cluster), LocalMember.Start.ALONE));
    return LOGS.stream()
        .anyMatch(log -> Files.exists(folder.raft().resolve(logs.id(log).toString())));
  }

  private static Set<String> members(CheckedFolder folder) {
    Set<String> members = new TreeSet<>();
    for (String log : LOGS) {
      try {
        members.addAll(SoleMember.lastMembers(folder.raft(), log));
      } catch (IOException _) {
        // The check of the logs reports a damaged list.
      }
    }
    return members;
  }

  private static Optional<String> cluster(CheckedFolder folder, IdentityFile stored) {
    Stream<String> inText =
        Pattern.compile(ID).matcher(stored.text()).results().map(MatchResult::group);
    return Stream.concat(Stream.of(stored.clusterId(), folder.clusterId()), inText)
        .filter(id -> hasLogsOf(folder, id))
        .findFirst();
  }

  private static Optional<String> node(
      CheckedFolder folder, IdentityFile stored, Set<String> members) {
    if (members.contains(stored.nodeId())) {
      return Optional.of(stored.nodeId());
    }
    boolean configured = members.contains(folder.nodeId());
    if (!stored.isWellFormed()) {
      return configured || (members.isEmpty() && !folder.nodeId().isEmpty())
          ? Optional.of(folder.nodeId())
          : onlyOne(folder, members);
    }
    // A node that joins, or has just been removed, is not among the members of its own logs.
    if (stored.hasJoined() || onlyOne(folder, members).isEmpty()) {
      return configured ? Optional.empty() : Optional.of(stored.nodeId());
    }
    return onlyOne(folder, members);
  }

  private static Optional<String> onlyOne(CheckedFolder folder, Set<String> members) {
    return members.size() == 1 && folder.setup() != CheckedFolder.Setup.CLUSTER
        ? members.stream().findFirst()
        : Optional.empty();
  }

  private static IdentityCheck lost(CheckedFolder folder, String loss, Set<String> members) {
    String remedy = "put the file back";
    Optional<String> sole = Optional.empty();
    if (members.size() > 1) {
      remedy +=
          (", or set node.id to the id of this node (one of %s), and node.clusterId to the id that"
                  + " 'distric cluster status' shows on another coordinator")
              .formatted(String.join(", ", members));
    } else if (members.size() == 1 && folder.isDefault()) {
      sole = members.stream().findFirst();
      remedy +=
          ", or set node.id and node.clusterId. To keep all data under a new cluster id, run "
              + folder.acceptCommand();
    } else {
      remedy += ", or restore a backup";
    }
    return refused(Flaw.refusal(file(folder), loss, remedy), sole);
  }

  private static IdentityCheck whole(IdentityFile stored) {
    return new IdentityCheck(Optional.of(stored), Optional.empty(), Optional.empty());
  }

  private static IdentityCheck refused(Flaw flaw, Optional<String> soleMember) {
    return new IdentityCheck(Optional.empty(), Optional.of(flaw), soleMember);
  }

  private static Path file(CheckedFolder folder) {
    return folder.dir().resolve(IdentityFile.NAME);
  }
}
