package io.distric.conformance;

import io.distric.client.model.AccessKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A worker with its proxy, for one case after the other. A label keeps its tasks apart from those
 * of other lanes on the same coordinators. Confined to the thread that runs its cases.
 */
final class Lane implements AutoCloseable {

  static final int SLOTS = 4;
  static final String ZONE = "north";
  static final int GRACE_SECONDS = 5;
  static final String SECRET_IN_FILE = "tangerine-4711-umbrella";
  static final String SECRET_IN_VARIABLE = "quartz/0815 \"lantern\"";

  private final String name;
  private final WorkerProgram program;
  private final Path dir;
  private final Proxy proxy;
  private final AccessKey key;
  private @Nullable ChildProcess process;
  private int starts;
  private int files;

  /** Creates a lane whose worker does not run yet. Its files are in a folder below {@code dir}. */
  Lane(String name, WorkerProgram program, Path dir, Proxy proxy, AccessKey key) {
    this.name = name;
    this.program = program;
    this.dir = dir.resolve(name);
    this.proxy = proxy;
    this.key = key;
    try {
      Files.writeString(
          Files.createDirectories(this.dir.resolve("secrets")).resolve("in_file"),
          SECRET_IN_FILE + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String name() {
    return name;
  }

  WorkerProgram program() {
    return program;
  }

  Proxy proxy() {
    return proxy;
  }

  /** The name of the last worker that was started. */
  String workerName() {
    return name + "-" + starts;
  }

  /** The process of the worker; null if none was started, or if the lane has killed it. */
  @Nullable ChildProcess process() {
    return process;
  }

  /** Returns the path for a new file. */
  Path newFile() {
    return dir.resolve("marks-" + ++files);
  }

  /** Replaces the worker by a new one, which knows the address of only one coordinator. */
  ChildProcess start(Map<String, String> changed) {
    kill();
    starts++;
    return launch(changed);
  }

  /** Starts the usual worker again under its name, as a supervisor does after a crash. */
  ChildProcess restart() {
    kill();
    return launch(Map.of());
  }

  private ChildProcess launch(Map<String, String> changed) {
    Map<String, String> variables = new HashMap<>();
    variables.put("DISTRIC_COORDINATORS", proxy.wires().getFirst().address());
    variables.put("DISTRIC_KEY", key.secret().orElseThrow());
    variables.put("DISTRIC_WORKER_NAME", workerName());
    variables.put("DISTRIC_WORKER_SLOTS", Integer.toString(SLOTS));
    variables.put("DISTRIC_WORKER_LABELS", "lane=" + name + ",disk=ssd");
    variables.put("DISTRIC_WORKER_ZONE", ZONE);
    variables.put("DISTRIC_WORKER_GRACE", Integer.toString(GRACE_SECONDS));
    variables.put("DISTRIC_WORKER_ISOLATION_REQUIRED", "true");
    variables.put("DISTRIC_SECRETS_DIR", dir.resolve("secrets").toString());
    variables.put("DISTRIC_SECRET_IN_VARIABLE", SECRET_IN_VARIABLE);
    variables.putAll(changed);
    Path log = dir.resolve(workerName() + ".log");
    process = new ChildProcess(program.command(), program.variables().apply(variables), log);
    return process;
  }

  void kill() {
    if (process != null) {
      proxy.retire();
      process.close();
      process = null;
      proxy.wires().forEach(Wire::cut);
    }
  }

  @Override
  public void close() {
    kill();
    proxy.close();
  }
}
