package io.distric.workflow.decide.repair;

import io.distric.command.MoveOptions;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.ExpressionReader;
import io.distric.dsl.read.ReadLimits;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Definitions;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.Probe;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.NestedRuns;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The expressions with which an operator says what the carried values become in a move, see {@link
 * MoveOptions#carry}. They are computed in the old version. Used once.
 */
final class GivenCarries {

  private final Map<String, Expr> given = new TreeMap<>();
  private final Definitions definitions;
  private final Consumer<String> refusals;

  /**
   * Reads the expressions.
   *
   * @param refusals gets each reason for which the move is impossible
   */
  GivenCarries(MoveOptions options, Definitions definitions, Consumer<String> refusals) {
    this.definitions = definitions;
    this.refusals = refusals;
    options.carry().forEach(this::read);
  }

  private void read(String name, String text) {
    Diagnostics problems = new Diagnostics("", 1);
    new ExpressionReader(ReadLimits.STANDARD)
        .read(text, problems)
        .ifPresentOrElse(
            expr -> given.put(name, expr),
            () ->
                refusals.accept(
                    "the expression for "
                        + quoted(name)
                        + " is invalid: "
                        + problems.list().getFirst().message()));
  }

  /** Refuses a given value that no instance of the old version could use. */
  void checkNames(InstanceHeader old, InstanceHeader moved) {
    if (given.isEmpty()) {
      return;
    }
    Set<String> before = names(old);
    Set<String> after = names(moved);
    given.forEach(
        (name, value) -> {
          if (after.contains(name) && before.contains(name)) {
            refusals.accept(
                "both versions carry "
                    + quoted(name)
                    + ", so it keeps its value; do not give it one");
          } else if (!after.contains(name) && !isDrop(value)) {
            refusals.accept(
                "that version does not carry "
                    + quoted(name)
                    + (after.isEmpty() ? "" : "; it carries " + String.join(", ", after)));
          }
        });
  }

  /** Returns the values of all loops of an instance, also of those in its child workflows. */
  private Set<String> names(InstanceHeader header) {
    ChildPlans children = definitions.childrenOf(header.fields);
    Set<String> names = new TreeSet<>();
    Arrays.stream(header.plan.nodes)
        .flatMap(node -> Stream.concat(Stream.of(node), node.inside(children).stream()))
        .forEach(
            node -> {
              if (node.work() instanceof PlanNode.Repeat loop) {
                MovedCarries.names(loop).forEach(name -> names.add(node.id() + "." + name));
              }
            });
    return names;
  }

  /** Returns the value of a name that a loop gets. */
  Value added(InstanceDraft old, PlanNode loop, PlanNode.Carry carry, NestedRuns runs) {
    String name = carry.name();
    String key = loop.id() + "." + name;
    Expr expr = given.get(key);
    if (expr == null) {
      refusals.accept(
          "the loop '"
              + loop.id()
              + "' has begun, and that version adds the carried value '"
              + name
              + "'; say what it becomes, with --carry '"
              + key
              + "="
              + suggestion(old, loop, runs)
              + "'");
      return Value.Null.NULL;
    }
    Inspection.Result result = Probe.ofGiven(old.plan(), loop.id(), expr).inspect(old.scope());
    if (!result.faults().isEmpty() || result.value() == Value.Missing.MISSING) {
      String why =
          result.faults().isEmpty()
              ? "it has no value"
              : ConditionChecks.text(result.faults().getFirst());
      refusals.accept(
          "the expression for "
              + quoted(key)
              + " cannot be computed in the old version: "
              + why
              + "; correct it");
    }
    if (runs.results().get(LastRound.RESULTS) != null) {
      checkFallback(old, loop, key, expr);
    }
    String otherType =
        RoundValues.otherType(
            result.value(), carry.value().evaluate(old.scope()), "its first value");
    if (otherType != null) {
      refusals.accept("the value for " + quoted(key) + " " + otherType);
    }
    return result.value();
  }

  /** A value that the new version drops has probably been renamed. */
  private static String suggestion(InstanceDraft old, PlanNode loop, NestedRuns runs) {
    List<String> kept = MovedCarries.names((PlanNode.Repeat) loop.work());
    List<String> dropped =
        LastRound.carried(runs, old.language()).keySet().stream()
            .filter(it -> !kept.contains(it))
            .toList();
    return dropped.size() == 1 ? loop.id() + "." + dropped.getFirst() : "EXPRESSION";
  }

  /** After a round, {@code ??} would turn a misspelt name into the value of the first round. */
  private void checkFallback(InstanceDraft old, PlanNode loop, String key, Expr expr) {
    List<Expr.Path> reads =
        ReadPaths.of(expr).stream().filter(path -> isOfLoop(old, loop, path.head())).toList();
    if (!reads.isEmpty() && reads.stream().allMatch(path -> isMissing(old, loop, path))) {
      refusals.accept(
          "the expression for "
              + quoted(key)
              + " reads "
              + ExpressionPrinter.shown(reads.getFirst())
              + ", which is missing although the loop has finished rounds; correct the name, or"
              + " give the value itself");
    }
  }

  /** A name that the old version lacks can be a misspelt step of the loop. */
  private static boolean isOfLoop(InstanceDraft old, PlanNode loop, String name) {
    PlanNode named = old.plan().named(name);
    return named == null
        ? old.scope().lookup(name) == Value.Missing.MISSING
        : named.id().equals(loop.id());
  }

  private static boolean isMissing(InstanceDraft old, PlanNode loop, Expr.Path path) {
    return Probe.ofGiven(old.plan(), loop.id(), path).inspect(old.scope()).value()
        == Value.Missing.MISSING;
  }

  /** Refuses to drop a value that the move does not mention. */
  void checkDropped(PlanNode loop, String name) {
    String key = loop.id() + "." + name;
    if (!given.containsKey(key)
        && given.values().stream().noneMatch(expr -> MovedCarries.reads(expr, loop, name))) {
      refusals.accept(
          String.format(
              Locale.ROOT,
              "the loop '%s' has begun, and that version drops the carried value '%s'; pass it on"
                  + " with --carry '%1$s.NEW=%3$s', or drop it with --carry '%3$s=null'",
              loop.id(),
              name,
              key));
    }
  }

  private static boolean isDrop(Expr expr) {
    return expr instanceof Expr.Literal(Value value, _) && value == Value.Null.NULL;
  }

  private static String quoted(String name) {
    return "'" + Failures.shortened(name, 300) + "'";
  }
}
