package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.EndpointSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the calls of {@code from_endpoint} and {@code from_role} on which a rule relies. */
final class SenderTests {

  /** The role that each sender of messages has, and that thus guards nothing. */
  static final String CLIENT = "client";

  private static final Set<String> TESTS = Set.of("from_endpoint", "from_role");

  /** Finds rules by the functions and macros that they call, and by the type of their messages. */
  private static final RulesById.Lookup BY_USES =
      new RulesById.Lookup(
          rule -> Stream.concat(Calls.names(rule).stream(), rule.on().stream()).toList());

  /** The tests, and the macros and types of messages that can bring one into a rule. */
  private final Set<String> names = new HashSet<>(TESTS);

  private final Map<String, Expr> macros = new HashMap<>();
  private final Map<String, Expr> matches = new HashMap<>();

  /**
   * For each type of messages: the first rule that stops them unless their sender passes a test.
   */
  private final Map<String, Rule> gates = new HashMap<>();

  SenderTests(Model model) {
    model.macros().forEach(macro -> macros.put(macro.name(), macro.body()));
    model.schemas().forEach(it -> it.match().ifPresent(match -> matches.put(it.name(), match)));
    boolean hasGrown = true;
    while (hasGrown) {
      hasGrown = names.addAll(callers(macros));
    }
    for (Rule rule : candidates(model)) {
      if (rule.on().isPresent()
          && rule.effects().stream().anyMatch(Effect.Stop.class::isInstance)
          && inConditions(rule, false).findAny().isPresent()) {
        gates.merge(rule.on().get(), rule, (a, b) -> a.priority() >= b.priority() ? a : b);
      }
    }
    names.addAll(callers(matches));
    names.addAll(gates.keySet());
  }

  /** Returns the rules that can rely on a test. No other rule does. */
  List<Rule> candidates(Model model) {
    return BY_USES.find(model.rules(), names).toList();
  }

  /** Returns the keys of the expressions that call one of the names. */
  private List<String> callers(Map<String, Expr> bodies) {
    return bodies.entrySet().stream()
        .filter(
            it ->
                Calls.in(it.getValue()).stream().map(Expr.Call::function).anyMatch(names::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Names the first test of a rule. */
  Optional<String> guard(Rule rule) {
    return of(rule).findFirst().map(it -> "%s() for rule '%s'".formatted(it.function(), rule.id()));
  }

  /** Returns the tests in a rule, in the type of its messages, and in a rule that stops them. */
  Stream<Expr.Call> of(Rule rule) {
    Stream<Expr.Call> ofType =
        rule.on().map(matches::get).stream().flatMap(it -> in(it, true, List.of()));
    Stream<Expr.Call> ofGate =
        rule.on().map(gates::get).filter(it -> it.priority() > rule.priority()).stream()
            .flatMap(it -> inConditions(it, false));
    return Stream.of(inConditions(rule, true), ofType, ofGate).flatMap(it -> it);
  }

  private Stream<Expr.Call> inConditions(Rule rule, boolean positive) {
    return Stream.concat(
        rule.when().stream().flatMap(it -> in(it, positive, rule.lets())),
        rule.excepts().stream().flatMap(it -> in(it.when(), !positive, rule.lets())));
  }

  /**
   * Returns the tests that help a condition to hold if they are true, or else if they are false.
   */
  private Stream<Expr.Call> in(Expr expr, boolean positive, List<Expr.Entry> lets) {
    for (int i = 0; i < lets.size(); i++) {
      if (expr instanceof Expr.Path path && path.head().equals(lets.get(i).key())) {
        return in(lets.get(i).value(), positive, lets.subList(0, i));
      }
    }
    return switch (expr) {
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NOT ->
          in(operand, !positive, lets);
      case Expr.Binary both
          when both.operator() == Expr.BinaryOperator.AND
              || both.operator() == Expr.BinaryOperator.OR ->
          both.operands().stream().flatMap(it -> in(it, positive, lets));
      default -> Calls.in(expr).stream().flatMap(it -> inCall(it, positive));
    };
  }

  private Stream<Expr.Call> inCall(Expr.Call call, boolean positive) {
    Expr body = macros.get(call.function());
    if (body != null) {
      return in(body, positive, List.of());
    }
    boolean isTest =
        TESTS.contains(call.function())
            && !EndpointSettings.argument("from_role", call).equals(Optional.of(CLIENT));
    return positive && isTest ? Stream.of(call) : Stream.empty();
  }
}
