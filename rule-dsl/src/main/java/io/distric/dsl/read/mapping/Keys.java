package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Sets of keys that keep their order, so that messages are the same on every machine. */
public final class Keys {

  /** Options whose values are stored as expressions, in {@link Options#more}. */
  static final Set<String> KEPT =
      of("isolation", "limits", "locality", "capacity", "exclusive", "at_most_once");

  /** Options of a task. */
  public static final Set<String> OPTIONS =
      joined(of("timeout", "retry", "priority", "deadline", "affinity", "idempotency_key"), KEPT);

  /** Options that only some task types have. */
  static final Set<String> OF_TASK_TYPES = of("sign", "ok");

  /** Options of an undo task. */
  public static final Set<String> UNDO_OPTIONS = joined(OPTIONS, OF_TASK_TYPES);

  /** Options of a task in a workflow. */
  public static final Set<String> TASK_OPTIONS =
      joined(OPTIONS, of(Options.OPTIONAL), OF_TASK_TYPES);

  public static final Set<String> RUN_OPTIONS = joined(OPTIONS, StartOptions.NAMES);

  public static final Set<String> SCHEDULE_OPTIONS =
      joined(OPTIONS, of(Schedule.OVERLAP, Schedule.MISSED));

  /** All options, wherever they are valid. */
  public static final Set<String> ANY_OPTIONS = joined(RUN_OPTIONS, SCHEDULE_OPTIONS);

  private static final Set<String> KEPT_ANYWHERE =
      joined(KEPT, of(Schedule.OVERLAP, Schedule.MISSED), StartOptions.NAMES, OF_TASK_TYPES);

  /** Keys that the catalog adds to rules and workflows. They are accepted and ignored. */
  private static final Set<String> ADDED_BY_CATALOG =
      of("version", "created_at", "updated_at", "origin", "diagnostics");

  private Keys() {}

  /** All keys of a rule or workflow. */
  static Set<String> declaration(
      String catalogKey, Set<String> clauses, Collection<String> others) {
    return joined(of("id", catalogKey, "title"), clauses, others, ADDED_BY_CATALOG);
  }

  /** Whether the value of an option is stored as an expression, in {@link Options#more}. */
  static boolean isKept(String key) {
    return KEPT_ANYWHERE.contains(key);
  }

  public static Set<String> of(String... keys) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(keys)));
  }

  @SafeVarargs
  public static Set<String> joined(Collection<String>... parts) {
    Set<String> all = new LinkedHashSet<>();
    for (Collection<String> part : parts) {
      all.addAll(part);
    }
    return Collections.unmodifiableSet(all);
  }
}
