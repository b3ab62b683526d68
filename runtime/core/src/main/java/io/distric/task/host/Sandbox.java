package io.distric.task.host;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;

/**
 * A program that limits its own process, and then replaces itself by another program. Arguments:
 * the memory in bytes, the files and folders that stay readable, {@code --}, and the command.
 */
public final class Sandbox {

  /** Ends the list of readable files. */
  public static final String COMMAND = "--";

  /** Follows a folder whose entries can be listed, but not read. */
  public static final String NAMES_ONLY = "/.";

  /** System property: if {@code true}, the program ends where it cannot protect files. */
  public static final String FILES_REQUIRED = "distric.filesRequired";

  /** Exit code after {@link #FILES_REQUIRED} could not be met. */
  public static final int UNPROTECTED = 3;

  /**
   * System property: if {@code true}, this program installs the {@link SystemCallFilter}. {@link
   * TaskHost} installs a stricter one itself.
   */
  public static final String FILTERED = "distric.filtered";

  private static final int OPEN_FILES_MAX = 256;

  private Sandbox() {}

  /** Returns whether this system, which must be Linux, can hide files from a process. */
  public static boolean hidesFiles() {
    return FileAccess.version() >= 1;
  }

  /** Runs the program. */
  public static void main(String[] arguments) throws IOException {
    List<String> all = Arrays.asList(arguments);
    int end = all.indexOf(COMMAND);
    if (!FileAccess.restrict(all.subList(1, end))) {
      System.err.println(
          "This system does not support Landlock (Linux 5.13 or later), so that tasks can read the"
              + " files of the node");
      if (Boolean.getBoolean(FILES_REQUIRED)) {
        System.exit(UNPROTECTED);
      }
    }
    if (Boolean.getBoolean(FILTERED)) {
      SystemCallFilter.install(SystemCallFilter.Replacing.ALLOWED);
    }
    ResourceLimit.CORE.lower(0);
    ResourceLimit.FILE_SIZE.lower(0);
    ResourceLimit.OPEN_FILES.lower(OPEN_FILES_MAX);
    ResourceLimit.MEMORY.lower(Long.parseLong(all.getFirst()));
    replace(all.subList(end + 1, all.size()));
    throw new IllegalStateException("cannot start " + all.get(end + 1));
  }

  /** Replaces the program of this process. Returns only if that fails. */
  private static void replace(List<String> command) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment texts = arena.allocate(JAVA_LONG, command.size() + 1L);
      for (int i = 0; i < command.size(); i++) {
        texts.setAtIndex(JAVA_LONG, i, CFunctions.text(arena, command.get(i)));
      }
      CFunctions.call("execv", texts.getAtIndex(JAVA_LONG, 0), texts.address());
    }
  }
}
