package io.distric.replica;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file with the first members of a log that several nodes create at once. Ratis stores the
 * members only after the first election. A node that restarts before it must open the log with the
 * same members, or it could elect itself.
 */
public final class FirstMembers {

  private FirstMembers() {}

  /**
   * Returns the first members of a log; empty if one node has created it. A damaged file names no
   * members: a log that has run knows them, and a new one waits for its leader.
   */
  public static Optional<List<Member>> read(Path dir, String log) throws IOException {
    return Member.readAll(file(dir, log));
  }

  /** Stores the members with which a log is created. */
  public static void write(Path dir, String log, List<Member> members) throws IOException {
    Files.createDirectories(dir);
    DurableFile.replace(file(dir, log), Member.text(members));
  }

  private static Path file(Path dir, String log) {
    return dir.resolve(log + ".first-members");
  }
}
