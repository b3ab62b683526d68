package io.distric.telemetry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * The health checks of a node. They run when a client requests the health. Checks must not block.
 * Thread-safe.
 */
public final class Health {

  private final Map<String, Supplier<Result>> checks = new ConcurrentSkipListMap<>();
  private final Map<String, Supplier<Result>> vital = new ConcurrentSkipListMap<>();
  private final Supplier<Map<String, Result>> notes;

  public Health() {
    this(Map::of);
  }

  /**
   * Creates the checks of a node that also reports faults which leave it ready.
   *
   * @param notes returns the current faults, by the names of their checks
   */
  public Health(Supplier<Map<String, Result>> notes) {
    this.notes = notes;
  }

  /** Adds a check, or replaces the one with this name. */
  public void register(String name, Supplier<Result> check) {
    checks.put(name, check);
  }

  /**
   * Adds a check that also belongs to the liveness check: if it fails, the node needs a restart.
   */
  public void registerVital(String name, Supplier<Result> check) {
    vital.put(name, check);
    register(name, check);
  }

  /** Runs all checks, sorted by name. A check that throws an exception has failed. */
  public Report report() {
    Map<String, Supplier<Result>> all = new TreeMap<>(checks);
    notes.get().forEach((name, result) -> all.put(name, () -> result));
    return run(all);
  }

  /** Runs one check. It succeeds if there is none with this name. */
  public Result check(String name) {
    return run(checks.getOrDefault(name, Result::ok));
  }

  /** Runs only the checks for liveness. */
  public Report vitalReport() {
    return run(vital);
  }

  private static Report run(Map<String, Supplier<Result>> checks) {
    List<Check> results = new ArrayList<>();
    checks.forEach((name, check) -> results.add(new Check(name, run(check))));
    return new Report(results);
  }

  private static Result run(Supplier<Result> check) {
    try {
      return check.get();
    } catch (RuntimeException e) {
      return Result.down("the health check failed with " + e);
    }
  }

  /**
   * The result of a check.
   *
   * @param up whether the check has succeeded
   * @param detail explanation in one sentence; can be empty if the check has succeeded
   * @param parts the parts of the detail that {@code doctor} shows separately, by their names
   */
  public record Result(boolean up, String detail, Map<String, String> parts) {

    private static final Result UP = new Result(true, "");

    public Result {
      parts = Map.copyOf(parts);
    }

    /** Creates a result whose detail has no parts. */
    public Result(boolean up, String detail) {
      this(up, detail, Map.of());
    }

    /** Returns success. */
    public static Result ok() {
      return UP;
    }

    /** Returns success with an explanation. */
    public static Result ok(String detail) {
      return new Result(true, detail);
    }

    /** Returns a failure with its reason. */
    public static Result down(String reason) {
      return new Result(false, reason);
    }
  }

  /** A check with its result. */
  public record Check(String name, Result result) {}

  /**
   * The results of several checks.
   *
   * @param checks the checks, sorted by name
   */
  public record Report(List<Check> checks) {

    public Report {
      checks = List.copyOf(checks);
    }

    /** Returns whether all checks have succeeded. */
    public boolean up() {
      return checks.stream().allMatch(check -> check.result().up());
    }
  }
}
