package io.distric.dsl.explain;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.input.KeyPart;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.NumberFields;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.rule.ChainProgress;
import io.distric.dsl.match.rule.Judge;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Follows the evaluation of a message with the interpreter, to find its {@link RuleDoubts}. */
public final class RuleJudge implements Judge {

  private final Map<String, Schema> schemas = new HashMap<>();
  private final Map<String, Decision> decisions = new HashMap<>();
  private final Map<String, TrainedModel> models = new HashMap<>();
  private final Map<String, Value> values;
  private final FactReads reads;
  private final Windows windows;
  private final Set<String> scores;
  private final Function<Rule, Set<NumberField>> numbers;

  /**
   * The windows of a catalog.
   *
   * @param counting a rule for each window
   * @param keys the keys by which rules read the windows
   */
  public record Windows(List<Rule> counting, List<KeyPart> keys) {

    public Windows {
      counting = List.copyOf(counting);
      keys = List.copyOf(keys);
    }
  }

  /**
   * Creates the judge of a catalog.
   *
   * @param shared has the schemas, decisions and models
   * @param values the constants, lists and tables
   */
  public RuleJudge(
      Model shared,
      Map<String, Value> values,
      Set<String> scores,
      FactReads reads,
      Windows windows,
      Function<Rule, Set<NumberField>> numbers) {
    shared.schemas().forEach(it -> schemas.put(it.name(), it));
    shared.decisions().stream()
        .flatMap(it -> it.tables().stream())
        .forEach(it -> decisions.put(FactNames.ofDecision(it.name()), it));
    shared.models().forEach(it -> models.put(FactNames.ofDecision(it.name()), it));
    this.values = Map.copyOf(values);
    this.reads = reads;
    this.windows = windows;
    this.scores = Set.copyOf(scores);
    this.numbers = numbers;
  }

  @Override
  public List<Violation> ofWindows(Received message) {
    return windows.counting().stream()
        .filter(window -> sees(window, message.view().schemas()))
        .flatMap(window -> doubt("window", window, names(message), message, Map.of()).stream())
        .limit(1)
        .toList();
  }

  @Override
  public Set<String> withWrongKey(Received message) {
    return wrongKeys(names(message), message).keySet();
  }

  @Override
  public boolean mayApply(Received message, List<Rule> rules, Set<Expr.Segment> changed) {
    RuleVariables names = names(message);
    List<String> own = message.view().schemas();
    Predicate<Expr.Path> isOpen =
        path ->
            FactNames.isFact(path.head())
                || scores.contains(path.head())
                || path.field().stream().limit(1).anyMatch(changed::contains);
    return rules.stream().anyMatch(rule -> sees(rule, own) && !isExcluded(rule, names, isOpen));
  }

  @Override
  public List<Violation> ofRules(
      Received message, List<Rule> rules, Set<String> matched, ChainProgress chains) {
    RuleVariables names = names(message);
    for (String score : scores) {
      names = names.withScore(score, Scores.START);
    }
    List<String> own = message.view().schemas();
    Map<String, Violation> wrongKeys = wrongKeys(names, message);
    Predicate<Expr.Path> isDoubted = path -> wrongKeys.containsKey(path.head());
    List<Rule> stopping = new ArrayList<>();
    for (Rule rule : rules) {
      if (!sees(rule, own)
          || (!matched.contains(rule.id()) && isExcluded(rule, names, isDoubted))
          || !chains.admits(rule.id())
          || stopping.stream().anyMatch(it -> Explainer.stops(it, rule, message.view()))) {
        continue;
      }
      Optional<Violation> doubt = doubt("rule", rule, names, message, wrongKeys);
      if (doubt.isPresent()) {
        return List.of(doubt.get());
      }
      if (matched.contains(rule.id())) {
        RuleVariables before = names;
        names =
            ValueBudget.call(
                bytesMax(message),
                () -> before.with(rule.lets(), rule.on().map(schemas::get)).after(rule.effects()));
        chains.recordMatch(rule.id());
        if (rule.effects().stream().anyMatch(Effect.Stop.class::isInstance)) {
          stopping.add(rule);
        }
      }
    }
    return List.of();
  }

  private RuleVariables names(Received message) {
    Map<String, Value> shared = new HashMap<>(values);
    reads.liveTables().stream()
        .map(reads::factName)
        .forEach(name -> shared.put(name, message.facts().value(name)));
    Value.Fields fields = Explainer.withWindows(message.fields(), message.facts());
    boolean valid = message.view().violations().isEmpty();
    return new RuleVariables(shared, fields, message.now(), valid, true)
        .from(message.sender())
        .withDecisions(decisions, models);
  }

  /** Returns the fields whose type leaves windows without a key, by the names of their values. */
  private Map<String, Violation> wrongKeys(RuleVariables names, Received message) {
    Map<String, Violation> wrong = new HashMap<>();
    for (KeyPart key : windows.keys()) {
      Map<Value, String> suspects = new LinkedHashMap<>();
      if (key.on().map(message.view().schemas()::contains).orElse(true)) {
        key.fields().forEach(field -> field.collect(message.fields(), suspects));
      }
      if (suspects.isEmpty()) {
        continue;
      }
      Evaluator evaluator = new Evaluator(names.with(List.of(), key.on().map(schemas::get)));
      Optional<Value> nested = ValueBudget.call(bytesMax(message), () -> nested(key, evaluator));
      if (nested.isPresent()) {
        String pointer = suspects.getOrDefault(nested.get(), suspects.values().iterator().next());
        String reason =
            "must not be a list or an object, because window '"
                + key.read()
                + "' uses it as its key";
        wrong.putIfAbsent(FactNames.ofWindow(key.read()), new Violation(pointer, reason));
      }
    }
    return wrong;
  }

  /** Returns the list or object because of which a part of a key has no usable value. */
  private static Optional<Value> nested(KeyPart key, Evaluator evaluator) {
    Value value = evaluator.value(key.value());
    if (!Comparison.isAbsent(value) && !NumberField.Use.KEY.suspects(value)) {
      return Optional.empty();
    }
    Function<Expr.Conditional, List<Expr>> taken =
        it -> List.of(evaluator.truth(it.condition()) == Truth.TRUE ? it.then() : it.otherwise());
    return NumberFields.keySources(key.value(), taken).stream()
        .map(evaluator::value)
        .filter(NumberField.Use.KEY::suspects)
        .findFirst();
  }

  private static boolean sees(Rule rule, List<String> own) {
    return rule.on().map(own::contains).orElse(true);
  }

  /** Skips most rules of a large catalog quickly, such as those for another customer. */
  private static boolean isExcluded(Rule rule, RuleVariables names, Predicate<Expr.Path> doubted) {
    return rule.lets().isEmpty()
        && rule.when().isPresent()
        && failsWithoutDoubt(rule.when().get(), names, doubted);
  }

  private static boolean failsWithoutDoubt(
      Expr condition, RuleVariables names, Predicate<Expr.Path> doubted) {
    if (!(condition instanceof Expr.Binary(var operator, var left, var right, _))) {
      return false;
    }
    if (operator == Expr.BinaryOperator.AND) {
      return failsWithoutDoubt(left, names, doubted) || failsWithoutDoubt(right, names, doubted);
    }
    if (operator != Expr.BinaryOperator.EQUAL
        || !(left instanceof Expr.Path path && !RuleVariables.isMany(path))
        || doubted.test(path)
        || !(right instanceof Expr.Literal(var wanted, _))) {
      return false;
    }
    Value value = new Evaluator(names).value(path);
    boolean sameType =
        (value instanceof Value.Text && wanted instanceof Value.Text)
            || (value instanceof Value.Num && wanted instanceof Value.Num);
    return sameType
        ? !value.equals(wanted)
        : Comparison.isAbsent(value) && !Comparison.isAbsent(wanted);
  }

  private Optional<Violation> doubt(
      String kind,
      Rule rule,
      RuleVariables names,
      Received message,
      Map<String, Violation> wrongKeys) {
    RuleVariables typed = names.with(List.of(), rule.on().map(schemas::get));
    RuleDoubts doubts =
        new RuleDoubts(kind + " '" + rule.id() + "'", numbers.apply(rule), typed, wrongKeys);
    // A message that violates its schema gets this far only if the author or operator handles it.
    List<String> known = message.view().violations().stream().map(Violation::pointer).toList();
    return ValueBudget.call(bytesMax(message), () -> doubts.in(rule))
        .filter(it -> !known.contains(it.pointer()));
  }

  /** Some values are computed several times. */
  private static long bytesMax(Received message) {
    return 4 * ValueBudget.bytesMax(message.bytes());
  }
}
