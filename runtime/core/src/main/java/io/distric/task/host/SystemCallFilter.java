package io.distric.task.host;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Denies a process the network or new programs, with seccomp. This part of Linux needs no root
 * rights, and the process cannot remove the filter.
 */
public final class SystemCallFilter {

  /** System property that denies the network if it is {@code true}. */
  public static final String DENY_NETWORK = "distric.denyNetwork";

  /** System property that denies other programs if it is {@code true}. */
  public static final String DENY_PROCESSES = "distric.denyProcesses";

  /**
   * The numbers of the system calls of a processor.
   *
   * @param id the value of {@code AUDIT_ARCH_…}
   * @param forks the calls that only start processes
   * @param execs the calls that replace the program of a process
   */
  private record Processor(
      int id,
      int seccomp,
      int socket,
      int socketPair,
      int cloneCall,
      List<Integer> forks,
      List<Integer> execs) {}

  /** Whether a process that may start no others can still replace its own program. */
  enum Replacing {
    /** A script needs this to start its interpreter. */
    ALLOWED,
    DENIED
  }

  // fork, vfork, execve and execveat. Arm has no fork and vfork.
  private static final Processor X86 =
      new Processor(0xC000003E, 317, 41, 53, 56, List.of(57, 58), List.of(59, 322));
  private static final Processor ARM =
      new Processor(0xC00000B7, 277, 198, 199, 220, List.of(), List.of(221, 281));

  // These calls have the same number on all processors.
  private static final int IO_URING_SETUP = 425;
  private static final int CLONE3 = 435;

  /** From this number on, x86 has a second set of calls, for programs with 32-bit pointers. */
  private static final int X32_CALLS = 0x40000000;

  // Instructions of linux/filter.h.
  private static final int LOAD = 0x20;
  private static final int AND = 0x54;
  private static final int IF_EQUAL = 0x15;
  private static final int IF_AT_LEAST = 0x35;
  private static final int RETURN = 0x06;

  // Positions in struct seccomp_data.
  private static final int NUMBER = 0;
  private static final int PROCESSOR = 4;
  private static final int FIRST_ARGUMENT = 16;
  private static final int SECOND_ARGUMENT = 24;

  // Results of a filter: continue, or fail with EACCES or ENOSYS.
  private static final int ALLOW = 0x7fff0000;
  private static final int DENY = 0x50000 | 13;
  private static final int UNKNOWN_CALL = 0x50000 | 38;

  private static final int CLONE_THREAD = 0x10000;
  private static final int SOCKET_TYPE = 0xf;
  private static final int STREAM_SOCKET = 1;
  private static final int NO_NEW_PRIVILEGES = 38;
  private static final int SET_FILTER = 1;
  private static final int ALL_THREADS = 1;

  /** Each element is a {@code struct sock_filter}. */
  private final List<Long> program = new ArrayList<>();

  private SystemCallFilter() {}

  /** Returns whether this system has such filters. Reads a file. */
  public static boolean isSupported() {
    try {
      return processor() != null
          && Files.readString(Path.of("/proc/self/status")).contains("\nSeccomp:");
    } catch (IOException e) {
      return false;
    }
  }

  private static @Nullable Processor processor() {
    return switch (System.getProperty("os.arch")) {
      case "amd64" -> X86;
      case "aarch64" -> ARM;
      default -> null;
    };
  }

  /**
   * Restricts all threads of this process as the system properties ask.
   *
   * @throws IOException if the system refuses
   */
  static void install(Replacing replacing) throws IOException {
    boolean network = Boolean.getBoolean(DENY_NETWORK);
    boolean processes = Boolean.getBoolean(DENY_PROCESSES);
    if (!network && !processes) {
      return;
    }
    Processor processor = processor();
    if (processor == null || !of(processor, network, processes, replacing).load(processor)) {
      throw new IOException(
          "the system refuses the seccomp filter for the limits 'network' and 'processes'");
    }
  }

  private static SystemCallFilter of(
      Processor processor, boolean network, boolean processes, Replacing replacing) {
    SystemCallFilter filter = new SystemCallFilter();
    // The calls of other processors have other numbers.
    filter.add(LOAD, PROCESSOR);
    filter.jump(IF_EQUAL, processor.id(), 1, 0);
    filter.add(RETURN, UNKNOWN_CALL);
    filter.add(LOAD, NUMBER);
    filter.jump(IF_AT_LEAST, X32_CALLS, 0, 1);
    filter.add(RETURN, UNKNOWN_CALL);
    if (network) {
      filter.answer(processor.socket(), DENY);
      // This interface can open sockets without further system calls.
      filter.answer(IO_URING_SETUP, UNKNOWN_CALL);
      // The JVM needs pairs of stream sockets. Other kinds can send to servers on this machine.
      filter.allowOnly(processor.socketPair(), SECOND_ARGUMENT, SOCKET_TYPE, STREAM_SOCKET);
    }
    if (processes) {
      processor.forks().forEach(call -> filter.answer(call, DENY));
      if (replacing == Replacing.DENIED) {
        processor.execs().forEach(call -> filter.answer(call, DENY));
      }
      // A filter cannot read the flags of clone3. Without it, the C library uses clone.
      filter.answer(CLONE3, UNKNOWN_CALL);
      filter.allowOnly(processor.cloneCall(), FIRST_ARGUMENT, CLONE_THREAD, CLONE_THREAD);
    }
    filter.add(RETURN, ALLOW);
    return filter;
  }

  private void answer(int call, int result) {
    jump(IF_EQUAL, call, 0, 1);
    add(RETURN, result);
  }

  /** Allows a call only if some bits of an argument have a value. */
  private void allowOnly(int call, int argument, int bits, int value) {
    jump(IF_EQUAL, call, 0, 5);
    add(LOAD, argument);
    add(AND, bits);
    jump(IF_EQUAL, value, 0, 1);
    add(RETURN, ALLOW);
    add(RETURN, DENY);
  }

  private void add(int instruction, int operand) {
    jump(instruction, operand, 0, 0);
  }

  /** Adds a comparison, with the numbers of instructions to skip if it is true or false. */
  private void jump(int instruction, int operand, long ifTrue, long ifFalse) {
    program.add(instruction | (ifTrue << 16) | (ifFalse << 24) | ((long) operand << 32));
  }

  private boolean load(Processor processor) {
    try (Arena arena = Arena.ofConfined()) {
      long[] instructions = program.stream().mapToLong(Long::longValue).toArray();
      // struct sock_fprog { length, instructions }
      MemorySegment filter =
          arena.allocateFrom(
              JAVA_LONG,
              instructions.length,
              arena.allocateFrom(JAVA_LONG, instructions).address());
      return CFunctions.call("prctl", NO_NEW_PRIVILEGES, 1) == 0
          && CFunctions.call(
                  "syscall", processor.seccomp(), SET_FILTER, ALL_THREADS, filter.address())
              == 0;
    }
  }
}
