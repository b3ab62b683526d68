package io.distric.verticle.cli.hosts;

import io.distric.folder.KeyFile;
import io.distric.replica.IdentityFile;
import io.distric.replica.folder.SoleMember;
import io.distric.replica.folder.StoredLogs;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A single node that becomes a coordinator of a cluster, with the values that its data fixes.
 *
 * @param host the coordinator that it becomes
 * @param data absolute path of its data folder
 * @param key its key with all roles; empty if it has run without one
 */
record SingleNode(Host host, Path data, String id, Optional<String> key, long partitions) {

  /** Reads the data folder of a node, which may run. Changes nothing in it. */
  static SingleNode read(Host host, Path folder) throws CliException, IOException {
    Path data = folder.toAbsolutePath().normalize();
    IdentityFile identity = identity(data);
    if (!identity.isWellFormed()) {
      throw refused(data, "is damaged; see 'distric data check'");
    }
    Path raft = data.resolve("raft");
    List<String> members = SoleMember.lastMembers(raft, "catalog");
    if (members.size() > 1 || identity.membership().equals("REMOVED")) {
      throw refused(
          data,
          "belongs to a cluster, not to a single node; to add a coordinator, see"
              + " docs/operate/cluster.md");
    }
    long partitions = StoredLogs.names(raft).stream().filter(it -> it.startsWith("tasks-")).count();
    if (partitions == 0) {
      throw refused(data, "has no data yet; leave out --from");
    }
    Optional<String> key =
        Files.exists(data.resolve(KeyFile.NAME))
            ? Optional.of(KeyFile.read(data))
            : Optional.empty();
    if (!key.map(ClusterFolder::isKey).orElse(true)) {
      throw refused(
          data,
          "has a key with spaces, quotes or characters outside ASCII; first start the node once"
              + " with another http.key");
    }
    return new SingleNode(host, data, identity.nodeId(), key, partitions);
  }

  private static IdentityFile identity(Path data) throws CliException, IOException {
    try {
      return IdentityFile.read(data);
    } catch (AccessDeniedException _) {
      throw refused(data, "cannot be read by this user; run the command with sudo");
    } catch (NoSuchFileException _) {
      throw refused(
          data,
          "is not the data folder of a node; run the command on the machine of the single node, and"
              + " name its folder with --from");
    }
  }

  /** Refuses another host that would get the id of this node. */
  void requireOwnId(List<Host> hosts) throws CliException {
    for (Host other : hosts) {
      if (!other.equals(host) && other.nodeId(hosts).equals(id)) {
        throw refused(
            data,
            "has the node id '%s', which the host '%s' would get too; name the host of this folder first in --coordinators, and give the others different names"
                .formatted(id, other.name()));
      }
    }
  }

  private static CliException refused(Path data, String why) {
    return CliException.usage("nothing was written, because '%s' %s".formatted(data, why));
  }
}
