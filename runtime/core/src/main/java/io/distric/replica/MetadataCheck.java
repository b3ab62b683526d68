package io.distric.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.RaftServer;

/**
 * Notices that Ratis could not write the term or the members of a log. Ratis only logs this and
 * continues: a candidate then never stands again, and a restart would find an empty file.
 */
final class MetadataCheck {

  private MetadataCheck() {}

  /** Stops the log if a write has failed, so that it is repaired and opened again. Can block. */
  static void run(RatisGroup group) {
    RaftServer.Division division = group.division();
    if (division == null || !division.getInfo().isAlive()) {
      return;
    }
    try {
      requireTerm(division, group.machine().term());
      if (isEmpty(membersFile(division.getRaftStorage().getStorageDir().getRoot().toPath()))) {
        throw new IOException("its members were not stored");
      }
    } catch (IOException failed) {
      group.machine().notifyLogFailed(failed, null);
    }
  }

  private static void requireTerm(RaftServer.Division division, TermCopy term) throws IOException {
    if (term.stored() == division.getInfo().getCurrentTerm()) {
      return;
    }
    // Ratis holds this lock from a change of the term until it has written it.
    synchronized (division) {
      if (term.stored() != division.getInfo().getCurrentTerm()) {
        throw new IOException("its term was not stored");
      }
    }
  }

  /**
   * Deletes the file with the members if a failed write has left it empty. The log has the entry
   * with the members, and Ratis writes the file again when it applies this entry.
   *
   * @param group folder of a group that is not open
   */
  static void repairMembers(Path group) throws IOException {
    if (isEmpty(membersFile(group))) {
      Files.delete(membersFile(group));
    }
  }

  private static boolean isEmpty(Path file) throws IOException {
    return Files.exists(file) && Files.size(file) == 0;
  }

  /** The file in which Ratis stores the members of a group. */
  static Path membersFile(Path group) {
    return group.resolve("current").resolve("raft-meta.conf");
  }
}
