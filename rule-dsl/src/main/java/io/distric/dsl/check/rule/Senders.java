package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Builtin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the rules that let unchecked messages reach a workflow with {@code steps}. */
public final class Senders {

  private final Model model;
  private final Map<String, Workflow> ordered = new HashMap<>();
  private final Map<String, Schema> schemas = new LinkedHashMap<>();

  /** Null until a rule needs them, because reading all rules is slow. */
  private @Nullable List<Rule> guards;

  /** Takes a model with its workflows as they were written. */
  public Senders(Model model) {
    this.model = model;
    model.workflows().stream().filter(Workflow::isOrdered).forEach(it -> ordered.put(it.id(), it));
    model.schemas().forEach(it -> schemas.put(it.name(), it));
  }

  /** Returns whether a rule keeps all invalid messages away from the rules after it. */
  public static boolean isGuard(Rule rule) {
    return rule.when().filter(Senders::holdsIfInvalid).isPresent()
        && rule.enabled()
        && !rule.shadow()
        && rule.excepts().isEmpty()
        && rule.effects().stream().anyMatch(Effect.Stop.class::isInstance);
  }

  /** Returns those of some rules that need a {@link #check}, with their macros expanded. */
  public List<Rule> concerned(List<Rule> rules) {
    List<Rule> found =
        ordered.isEmpty()
            ? List.of()
            : rules.stream()
                .filter(it -> it.on().map(schemas::get).filter(Schema::isMessage).isEmpty())
                .filter(it -> action(it).isPresent())
                .toList();
    return found.isEmpty()
        ? found
        : Expansion.of(model.withRules(found).withLists(List.of())).rules();
  }

  /**
   * Checks a {@link #concerned} rule.
   *
   * @param fields the paths with which it reads the message
   */
  public Optional<Fault> check(Rule rule, List<Expr.Path> fields) {
    Schema schema = rule.on().map(schemas::get).orElse(null);
    if (schema != null && (testsValidity(rule) || isGuarded(rule))) {
      return Optional.empty();
    }
    String hint =
        schema == null
            ? new MessageProposal(rule, fields, ordered).hint(schemas)
            : "write 'message %s' in place of 'schema %1$s', or begin the condition with is_valid()"
                .formatted(schema.name());
    return action(rule)
        .map(
            it ->
                new Fault(
                    DiagnosticCode.MESSAGE_UNCHECKED,
                    it.span(),
                    "rule '%s' can pass an invalid message to workflow '%s', which has 'steps'"
                        .formatted(rule.id(), target(it)),
                    hint));
  }

  private Optional<Effect> action(Rule rule) {
    return Effect.parts(rule.effects()).stream()
        .filter(it -> ordered.containsKey(target(it)))
        .findFirst();
  }

  /** Returns the workflow of an action, or an empty text. */
  static String target(Effect effect) {
    return switch (effect) {
      case Effect.Run run -> run.workflow();
      case Effect.Signal signal -> signal.workflow();
      case Effect.Cancel cancel -> cancel.workflow();
      default -> "";
    };
  }

  private boolean isGuarded(Rule rule) {
    if (guards == null) {
      Set<String> chained = new HashSet<>();
      model
          .chains()
          .forEach(
              chain -> chain.edges().forEach(it -> chained.addAll(List.of(it.from(), it.to()))));
      guards =
          model.rules().stream().filter(it -> isGuard(it) && !chained.contains(it.id())).toList();
    }
    return guards.stream()
        .anyMatch(it -> it.canSeeSameMessageAs(rule) && Rule.ORDER.compare(it, rule) < 0);
  }

  private static boolean testsValidity(Rule rule) {
    Set<String> lets = new HashSet<>();
    for (Expr.Entry let : rule.lets()) {
      if (tells(let.value(), true, lets) || tells(let.value(), false, lets)) {
        lets.add(let.key());
      }
    }
    return rule.when().filter(it -> tells(it, true, lets)).isPresent()
        || rule.excepts().stream().anyMatch(it -> tells(it.when(), false, lets));
  }

  /** Returns whether a condition cannot have a truth value without a test of the validity. */
  private static boolean tells(Expr condition, boolean truth, Set<String> lets) {
    return switch (condition) {
      case Expr.Unary(_, var operand, _) -> tells(operand, !truth, lets);
      case Expr.Path path -> lets.contains(path.head());
      case Expr.Binary binary ->
          binary.operator() == (truth ? BinaryOperator.OR : BinaryOperator.AND)
              ? binary.operands().stream().allMatch(it -> tells(it, truth, lets))
              : binary.operands().stream().anyMatch(it -> tells(it, truth, lets));
      default -> isValidity(condition);
    };
  }

  private static boolean holdsIfInvalid(Expr condition) {
    return switch (condition) {
      case Expr.Unary(_, var operand, _) -> isValidity(operand);
      case Expr.Binary binary ->
          binary.operator() == BinaryOperator.OR && holdsIfInvalid(binary.operands().getFirst());
      default -> false;
    };
  }

  private static boolean isValidity(Expr expr) {
    return expr instanceof Expr.Call call
        && Builtin.named(call.function()).equals(Optional.of(Builtin.IS_VALID));
  }
}
