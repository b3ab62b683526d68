package io.distric.task.host;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Restricts the files that a process can open, with Landlock. This part of Linux needs no root
 * rights. The restriction also forbids signals to other processes, and reading their memory.
 */
final class FileAccess {

  /** Files that programs and libraries need. Other folders of the system can contain keys. */
  private static final List<String> SYSTEM =
      List.of(
          "/usr",
          "/lib",
          "/lib64",
          "/bin",
          "/nix/store",
          "/etc/ld.so.cache",
          "/etc/localtime",
          "/etc/hosts",
          "/etc/resolv.conf",
          "/etc/nsswitch.conf",
          "/etc/ssl/certs",
          "/etc/pki/ca-trust",
          "/etc/pki/java",
          // Debian and Fedora keep the configuration of the JVM there.
          "/etc/java-" + Runtime.version().feature() + "-openjdk",
          "/etc/java",
          "/proc/self",
          "/proc/uptime",
          "/proc/loadavg",
          "/proc/sys/kernel/random/boot_id",
          "/sys/devices/system/cpu",
          "/dev/null",
          "/dev/zero",
          "/dev/random",
          "/dev/urandom");

  // Numbers of the system calls, and constants of linux/landlock.h.
  private static final int CREATE_RULESET = 444;
  private static final int ADD_RULE = 445;
  private static final int RESTRICT_SELF = 446;
  private static final int GET_VERSION = 1;
  private static final int PATH_BENEATH = 1;

  private static final long EXECUTE = 1;
  private static final long WRITE_FILE = 1 << 1;
  private static final long READ_FILE = 1 << 2;
  private static final long READ_FOLDER = 1 << 3;
  private static final long ALL_OF_VERSION_1 = (1 << 13) - 1;
  private static final long TRUNCATE = 1 << 14;
  // The first versions of Landlock that know TRUNCATE and scopes.
  private static final int WITH_TRUNCATE = 3;
  private static final int WITH_SCOPES = 6;

  /** Signals, and sockets that have a name but no file. */
  private static final long ALL_SCOPES = 3;

  private static final int OPEN_PATH = 0x200000;
  private static final int NO_NEW_PRIVILEGES = 38;

  private FileAccess() {}

  static int version() {
    return CFunctions.call("syscall", CREATE_RULESET, 0, 0, GET_VERSION);
  }

  /**
   * Forbids to write to files, and to read others than those of the system and the given ones.
   *
   * @param readable files and folders that stay readable
   * @return false if the system has no Landlock
   */
  static boolean restrict(List<String> readable) {
    int version = version();
    if (version < 1) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      // struct landlock_ruleset_attr { files, network, scopes }
      // It lists what the system forbids, unless a rule allows it.
      MemorySegment handled = arena.allocate(JAVA_LONG, 3);
      handled.setAtIndex(
          JAVA_LONG, 0, ALL_OF_VERSION_1 | (version >= WITH_TRUNCATE ? TRUNCATE : 0));
      handled.setAtIndex(JAVA_LONG, 2, version >= WITH_SCOPES ? ALL_SCOPES : 0);
      int rules =
          CFunctions.call("syscall", CREATE_RULESET, handled.address(), handled.byteSize(), 0);
      SYSTEM.forEach(path -> allow(arena, rules, path));
      readable.forEach(path -> allow(arena, rules, path));
      return rules >= 0
          && CFunctions.call("prctl", NO_NEW_PRIVILEGES, 1) == 0
          && CFunctions.call("syscall", RESTRICT_SELF, rules, 0) == 0;
    }
  }

  private static void allow(Arena arena, int rules, String path) {
    int file = CFunctions.call("open", CFunctions.text(arena, path), OPEN_PATH);
    if (file < 0) {
      return;
    }
    long allowed = EXECUTE | READ_FILE;
    if (path.endsWith(Sandbox.NAMES_ONLY)) {
      allowed = READ_FOLDER;
    } else if (Files.isDirectory(Path.of(path))) {
      allowed |= READ_FOLDER;
    } else if (path.equals("/dev/null")) {
      allowed |= WRITE_FILE;
    }
    // struct landlock_path_beneath_attr { access, file }, without padding
    MemorySegment rule = arena.allocate(JAVA_LONG.byteSize() + JAVA_INT.byteSize(), 8);
    rule.set(JAVA_LONG, 0, allowed);
    rule.set(JAVA_INT, JAVA_LONG.byteSize(), file);
    CFunctions.call("syscall", ADD_RULE, rules, PATH_BENEATH, rule.address(), 0);
    CFunctions.call("close", file);
  }
}
