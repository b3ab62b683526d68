package io.distric.workflow.released;

import static java.lang.invoke.MethodHandleProxies.asInterfaceInstance;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.workflow.PartitionEngine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Applies the entries of a log to an engine, and describes what it decides.
 *
 * <p>{@code scripts/record-logs} runs this source file with the jar of a release. The classes of
 * the engine are in other packages there, so it finds them by reflection.
 */
final class LogReplay {

  private static final int SEGMENT_HEADER_BYTES = 8;
  private static final int CHECKSUM_BYTES = 4;

  private final Method read = method("read", "partition.", "verticle.launch.", "DefinitionReader");
  private final Method decode = method("decode", "command.", "protocol.", "EntryCodec");

  final PartitionEngine engine = newEngine();

  LogReplay() throws ReflectiveOperationException {}

  /**
   * Prints each entry of the first partition, and its results.
   *
   * @param args copies of the folder {@code raft} of one node, the oldest first
   */
  static void main(String[] args) throws Exception {
    LogReplay replay = new LogReplay();
    StringBuilder text = new StringBuilder();
    SortedMap<Long, byte[]> entries = new TreeMap<>();
    for (String raft : args) {
      readLog(Path.of(raft), entries);
    }
    if (entries.size() != entries.lastKey() + 1) {
      throw new IOException("the node has deleted a part of its log; play a shorter story");
    }
    // The entries of Raft itself have no commands.
    entries.values().removeIf(bytes -> bytes.length == 0);
    for (var entry : entries.entrySet()) {
      String bytes = Base64.getEncoder().encodeToString(entry.getValue());
      text.append("entry %d %s\n".formatted(entry.getKey(), bytes));
      replay.apply(entry.getKey(), entry.getValue()).forEach(it -> text.append(it).append('\n'));
    }
    System.out.write(text.toString().getBytes(UTF_8));
    System.out.flush();
  }

  /** Returns a line for each result. Texts for people are left out, because they can change. */
  List<String> apply(long index, byte[] bytes) throws ReflectiveOperationException {
    Object entry = decode.invoke(null, ByteBuffer.wrap(bytes));
    Object applied =
        PartitionEngine.class
            .getMethod("apply", long.class, entry.getClass())
            .invoke(engine, index, entry);
    List<String> lines = new ArrayList<>();
    List<?> commands = list(entry, "commands");
    for (int i = 0; i < commands.size(); i++) {
      Object outcome = list(applied, "outcomes").get(i);
      String reason = name(outcome).equals("Rejection") ? fields(outcome, "reason") : "";
      lines.add("outcome %s %s %s".formatted(name(commands.get(i)), name(outcome), reason).strip());
    }
    for (Object attempt : list(applied, "assignments")) {
      lines.add("attempt " + fields(attempt, "task", "attempt", "step", "idempotencyKey", "input"));
    }
    for (Object task : list(applied, "cancellations")) {
      lines.add("cancel " + task);
    }
    for (Object instance : list(applied, "finished")) {
      Object error = get(instance, "error");
      String code = error == null ? "null" : fields(error, "code");
      lines.add("end %s %s".formatted(fields(instance, "id", "status", "output"), code));
    }
    lines.add("state " + fields(get(engine, "gauges"), "level", "openInstances", "hash"));
    return lines;
  }

  /** Returns an empty engine that reads workflows as a node does. */
  PartitionEngine newEngine() throws ReflectiveOperationException {
    Constructor<?> constructor =
        Arrays.stream(PartitionEngine.class.getConstructors())
            .filter(it -> it.getParameterCount() == 2)
            .findFirst()
            .orElseThrow();
    Class<?> type = constructor.getParameterTypes()[1];
    Optional<Class<?>> firstLanguage = find("workflow.RuleLanguage");
    MethodHandle reader = MethodHandles.lookup().unreflect(read);
    Object language =
        firstLanguage.isEmpty()
            ? asInterfaceInstance(type, reader)
            : firstLanguage
                .get()
                .getConstructor(Function.class)
                .newInstance(asInterfaceInstance(Function.class, reader));
    return (PartitionEngine) constructor.newInstance(0, language);
  }

  private static void readLog(Path raft, SortedMap<Long, byte[]> entries) throws IOException {
    String group =
        Files.readAllLines(raft.resolve("groups")).stream()
            .filter(line -> line.endsWith(" tasks-0"))
            .findFirst()
            .orElseThrow()
            .split(" ", 2)[0];
    try (Stream<Path> files = Files.list(raft.resolve(group).resolve("current"))) {
      for (Path file : files.filter(it -> it.toString().contains("/log_")).toList()) {
        readSegment(file, entries);
      }
    }
  }

  private static void readSegment(Path file, SortedMap<Long, byte[]> entries) throws IOException {
    InputStream in = new ByteArrayInputStream(Files.readAllBytes(file));
    in.skipNBytes(SEGMENT_HEADER_BYTES);
    // The rest of an open segment is filled with zeros, which are read as an empty entry.
    LogEntryProto entry;
    while ((entry = LogEntryProto.parseDelimitedFrom(in)) != null && entry.getTerm() > 0) {
      in.skipNBytes(CHECKSUM_BYTES);
      entries.put(entry.getIndex(), entry.getStateMachineLogEntry().getLogData().toByteArray());
    }
  }

  private static Optional<Class<?>> find(String name) {
    return Optional.ofNullable(
        Class.forName(PartitionEngine.class.getModule(), "io.distric." + name));
  }

  private static Method method(String name, String today, String atFirst, String type) {
    Class<?> owner = find(today + type).or(() -> find(atFirst + type)).orElseThrow();
    Method found =
        Arrays.stream(owner.getDeclaredMethods())
            .filter(it -> it.getName().equals(name) && it.getParameterCount() == 1)
            .filter(it -> !it.getParameterTypes()[0].getSimpleName().equals("WireReader"))
            .findFirst()
            .orElseThrow();
    found.setAccessible(true);
    return found;
  }

  private static String fields(Object owner, String... names) throws ReflectiveOperationException {
    StringJoiner text = new StringJoiner(" ");
    for (String name : names) {
      Object value = get(owner, name);
      text.add(value instanceof byte[] json ? new String(json, UTF_8) : String.valueOf(value));
    }
    return text.toString();
  }

  private static List<?> list(Object owner, String name) throws ReflectiveOperationException {
    return (List<?>) get(owner, name);
  }

  private static Object get(Object owner, String name) throws ReflectiveOperationException {
    return owner.getClass().getMethod(name).invoke(owner);
  }

  private static String name(Object value) {
    return value.getClass().getSimpleName();
  }
}
