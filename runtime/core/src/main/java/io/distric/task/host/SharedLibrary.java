package io.distric.task.host;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.distric.task.host.TaskReply.Kind;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The task in a shared library. {@code distric_task.h} describes its functions and structs. */
final class SharedLibrary implements HostedTasks {

  private static final String SYMBOL = "distric_task_plugin";

  // Positions of the functions in the exported struct, and their number.
  private static final int GET_NAME = 0;
  private static final int EXECUTE = 1;
  private static final int CLEANUP = 2;
  private static final int VALIDATE = 3;
  private static final int FUNCTIONS = 4;

  /** Number of pointers at the beginning of {@code task_context_t}. */
  private static final int TEXTS = 5;

  private static final long DEADLINE = TEXTS * JAVA_LONG.byteSize();
  private static final long ATTEMPT = DEADLINE + JAVA_LONG.byteSize();
  private static final long STOP = ATTEMPT + JAVA_INT.byteSize();
  private static final long LOG = STOP + JAVA_INT.byteSize();

  private final MemorySegment[] functions = new MemorySegment[FUNCTIONS];

  /** The {@code task_context_t} of the current attempt. {@link #stop} sets one of its fields. */
  private final MemorySegment context = Arena.global().allocate(LOG + JAVA_LONG.byteSize(), 8);

  private final MemorySegment strlen = CFunctions.find("strlen");
  private final MemorySegment fflush = CFunctions.find("fflush");
  private final int outputBytesMax;

  /** Takes the log lines of the current attempt, from any thread of the library. */
  private volatile @Nullable CallReplies log;

  /**
   * Loads a library.
   *
   * @param file absolute path of the library
   * @param outputBytesMax maximum size of an output
   * @throws IOException if it is not the library of a task; the message is for the operator
   */
  @SuppressWarnings("restricted") // the command line of the process allows native access
  SharedLibrary(String file, int outputBytesMax) throws IOException {
    this.outputBytesMax = outputBytesMax;
    // Output to a pipe would otherwise stay in a buffer, and be lost in a crash.
    MemorySegment stdout = CFunctions.find("stdout").reinterpret(JAVA_LONG.byteSize());
    CFunctions.call("setlinebuf", stdout.get(JAVA_LONG, 0));
    try {
      System.load(file);
    } catch (UnsatisfiedLinkError e) {
      throw new IOException(e.getMessage(), e);
    }
    MemorySegment plugin =
        SymbolLookup.loaderLookup()
            .find(SYMBOL)
            .orElseThrow(
                () ->
                    new IOException(
                        "it does not export '" + SYMBOL + "', which distric_task.h declares"))
            .reinterpret(FUNCTIONS * ValueLayout.ADDRESS.byteSize());
    for (int i = 0; i < FUNCTIONS; i++) {
      functions[i] = plugin.getAtIndex(ValueLayout.ADDRESS, i);
    }
    if (isMissing(GET_NAME) || isMissing(EXECUTE)) {
      throw new IOException("'" + SYMBOL + "' needs the functions get_name and execute");
    }
    context.set(JAVA_LONG, LOG, logFunction());
  }

  /** Returns the address of a function in C that calls {@link #log}. */
  @SuppressWarnings("restricted") // see the constructor
  private long logFunction() {
    FunctionDescriptor signature = FunctionDescriptor.ofVoid(JAVA_INT, JAVA_LONG);
    try {
      MethodHandle method =
          MethodHandles.lookup().findVirtual(SharedLibrary.class, "log", signature.toMethodType());
      return Linker.nativeLinker()
          .upcallStub(method.bindTo(this), signature, Arena.global())
          .address();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the method for log lines is missing", e);
    }
  }

  /** The function {@code log} of {@code task_context_t}. */
  void log(int level, long text) {
    CallReplies current = log;
    if (current != null && text != 0) {
      long length = Math.min(length(text), CallReplies.LINE_CHARS_MAX);
      current.log(level, new String(bytes(text, length), StandardCharsets.UTF_8));
    }
  }

  private boolean isMissing(int function) {
    return functions[function].address() == 0;
  }

  @Override
  public List<String> types() throws IOException {
    long name = CFunctions.call(functions[GET_NAME]);
    if (name == 0 || length(name) == 0) {
      throw new IOException("get_name of '" + SYMBOL + "' returns no name");
    }
    return List.of(new String(bytes(name, length(name)), StandardCharsets.UTF_8));
  }

  @Override
  public TaskReply call(TaskCall call, CallReplies lines) {
    log = lines;
    try (Arena arena = Arena.ofConfined()) {
      long json = text(arena, call.json());
      if (call.kind() == TaskCall.Kind.EXECUTE) {
        return execute(call, arena, json);
      }
      boolean checks = call.kind() == TaskCall.Kind.VALIDATE && !isMissing(VALIDATE);
      int fault = checks ? (int) CFunctions.call(functions[VALIDATE], json) : 0;
      return new TaskReply(Kind.RETURNED, fault, new byte[0]);
    } finally {
      CFunctions.call(fflush, 0);
    }
  }

  private TaskReply execute(TaskCall call, Arena arena, long input) {
    List<String> texts = call.texts();
    for (int i = 0; i < TEXTS; i++) {
      // Only the last text, the reference to a span, can be missing.
      boolean absent = i == TEXTS - 1 && texts.get(i).isEmpty();
      context.setAtIndex(JAVA_LONG, i, absent ? 0 : CFunctions.text(arena, texts.get(i)));
    }
    context.set(JAVA_LONG, DEADLINE, call.deadline());
    context.set(JAVA_INT, ATTEMPT, call.attempt());
    MemorySegment output = arena.allocate(JAVA_LONG);
    int result =
        (int) CFunctions.call(functions[EXECUTE], context.address(), input, output.address());
    long address = output.get(JAVA_LONG, 0);
    if (address == 0) {
      return new TaskReply(Kind.RETURNED, result, new byte[0]);
    }
    long length = length(address);
    TaskReply reply =
        length > outputBytesMax
            ? TaskReply.of(Kind.TOO_LARGE, Long.toString(length))
            : new TaskReply(Kind.RETURNED, result, bytes(address, length));
    if (!isMissing(CLEANUP)) {
      CFunctions.call(functions[CLEANUP], address);
    }
    return reply;
  }

  @Override
  public void stop() {
    // Nothing resets this, because the process ends after the attempt.
    context.set(JAVA_INT, STOP, 1);
  }

  private static long text(Arena arena, byte[] bytes) {
    MemorySegment text = arena.allocate(bytes.length + 1L);
    MemorySegment.copy(bytes, 0, text, ValueLayout.JAVA_BYTE, 0, bytes.length);
    return text.address();
  }

  private long length(long address) {
    return CFunctions.call(strlen, address);
  }

  @SuppressWarnings("restricted") // see the constructor
  private static byte[] bytes(long address, long length) {
    return MemorySegment.ofAddress(address).reinterpret(length).toArray(ValueLayout.JAVA_BYTE);
  }
}
