package io.distric.access;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.value.Times;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Limits what the roles of an access key allow. A certificate or a person can have only {@code
 * hidesData}.
 *
 * @param workflows the workflows that it may start, signal, read and operate
 * @param taskTypes the task types that it may run
 * @param tables the live tables that it may read and change
 * @param rate limit for its messages, starts and signals; null: none
 * @param hidesData whether it may not read data, such as inputs, results and error texts
 */
public record KeyScope(
    NamePatterns workflows,
    NamePatterns taskTypes,
    NamePatterns tables,
    @Nullable Rate rate,
    boolean hidesData) {

  /** Limits nothing. */
  public static final KeyScope NONE =
      new KeyScope(NamePatterns.ALL, NamePatterns.ALL, NamePatterns.ALL, null, false);

  private static final Set<Role> WITH_WORKFLOWS = Set.of(Role.CLIENT, Role.VIEWER, Role.OPERATOR);
  private static final Set<Role> WITH_CATALOG = Set.of(Role.AUTHOR, Role.APPROVER);

  /** At most {@code count} messages at once, and as many in each period on average. */
  public record Rate(int count, Duration period) {
    @Override
    public String toString() {
      return count + "/" + Times.spell(period);
    }
  }

  /** Returns whether this limits anything. */
  public boolean isLimited() {
    return !equals(NONE);
  }

  /** Returns the same scope with or without the right to read data. */
  public KeyScope hidingData(boolean hidden) {
    return new KeyScope(workflows, taskTypes, tables, rate, hidden);
  }

  /** Returns why a key with these roles cannot have this scope: it has no effect, or a gap. */
  public Optional<String> conflict(Set<Role> roles) {
    if (hidesData && !Role.WITHOUT_DATA.containsAll(roles)) {
      return Optional.of(
          "only the roles viewer and operator work without data, because the other built-in roles"
              + " get or can obtain it; create a separate key for them");
    }
    if (isLimited() && roles.contains(Role.ADMIN)) {
      return Optional.of(
          "a key with the role admin cannot have a scope, because it can create keys without one");
    }
    if (workflows.isLimited() && roles.contains(Role.ERASER)) {
      return Optional.of(
          "a key with the role data:erase cannot be limited to workflows, because an erasure"
              + " concerns all of them; create a separate key for this role");
    }
    boolean names = workflows.isLimited() || taskTypes.isLimited() || tables.isLimited();
    if (names && !Collections.disjoint(roles, WITH_CATALOG)) {
      return Optional.of(
          "a key with the role author or approver cannot be limited to names, because it decides"
              + " what rules and workflows do; create a separate key for this role");
    }
    if (workflows.isLimited() && Collections.disjoint(roles, WITH_WORKFLOWS)) {
      return withoutEffect("workflows", "client, viewer or operator");
    }
    if (taskTypes.isLimited() && !roles.contains(Role.WORKER)) {
      return withoutEffect("task types", "worker");
    }
    if (tables.isLimited() && !roles.contains(Role.DATA)) {
      return withoutEffect("tables", "data");
    }
    if (rate != null && !roles.contains(Role.CLIENT)) {
      return withoutEffect("a rate", "client");
    }
    if (tables.isLimited()
        && !workflows.isLimited()
        && !Collections.disjoint(roles, Role.READERS)) {
      return Optional.of(
          "the roles viewer and operator see rows of all tables in explanations; limit the key to"
              + " workflows too, or create a separate key for the role data");
    }
    return Optional.empty();
  }

  private static Optional<String> withoutEffect(String part, String role) {
    return Optional.of(
        "a scope with %s needs the role %s; add the role, or leave out this part of the scope"
            .formatted(part, role));
  }

  /** Returns an error if a workflow is outside of this scope, or null. */
  public @Nullable Problem refusalOfWorkflow(String workflow) {
    return workflows.allows(workflow) ? null : refusal("workflow '%s'".formatted(workflow));
  }

  /** Returns an error if a live table is outside of this scope, or null. */
  public @Nullable Problem refusalOfTable(String table) {
    return tables.allows(table) ? null : refusal("table '%s'".formatted(table));
  }

  /** Returns the error for something that this scope does not allow, such as "table 'cards'". */
  public Problem refusal(String subject) {
    return ProblemCode.OUTSIDE_OF_SCOPE.problem(
        "%s is outside of the scope of the key (%s); use another key".formatted(subject, this));
  }

  /** Returns a text such as {@code workflows shop_*; rate 100/1s}. */
  @Override
  public String toString() {
    StringJoiner parts = new StringJoiner("; ");
    if (workflows.isLimited()) {
      parts.add("workflows " + workflows);
    }
    if (taskTypes.isLimited()) {
      parts.add("task types " + taskTypes);
    }
    if (tables.isLimited()) {
      parts.add("tables " + tables);
    }
    if (rate != null) {
      parts.add("rate " + rate);
    }
    if (hidesData) {
      parts.add("data hidden");
    }
    return parts.toString();
  }
}
