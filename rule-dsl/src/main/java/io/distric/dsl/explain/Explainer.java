package io.distric.dsl.explain;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.RuleTimes;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.explain.Explanation.Outcome;
import io.distric.dsl.input.OptionalFields;
import io.distric.dsl.input.Quotients;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.rule.ChainMembers;
import io.distric.dsl.match.rule.ChainProgress;
import io.distric.dsl.match.rule.CompiledMatcher;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.ValueBudget;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.dsl.window.Facts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why rules matched a message or did not. The compiled matcher determines the matching
 * rules; this class evaluates only the requested rules and those that matched. Create one for each
 * catalog version. Confined to one thread.
 */
public final class Explainer {

  private final Matcher matcher;
  private final List<Rule> order;
  private final Map<String, Rule> rules = new HashMap<>();
  private final Map<String, Schema> schemas = new HashMap<>();
  private final ChainProgress chains;
  private final boolean mvel;
  private final FactReads reads;
  private final DmnFailures failures;
  private final Map<String, Decision> decisions = new HashMap<>();
  private final Map<String, TrainedModel> models = new HashMap<>();
  private final Map<String, Value> shared = new HashMap<>();
  private Sender sender = Sender.UNKNOWN;
  private List<String> excused = List.of();

  /**
   * Creates an explainer for a model.
   *
   * @param model a model without errors
   * @param matcher the compiled model
   * @param dialects the dialects with which the model was compiled
   */
  public Explainer(Model model, Matcher matcher, Dialects dialects) {
    this.mvel = dialects.mvel();
    Model expanded = Expansion.of(isUpgraded(matcher) ? Quotients.settled(model) : model);
    this.matcher = matcher;
    this.chains = new ChainProgress(ChainMembers.of(expanded));
    this.reads = new FactReads(model);
    RuleTimes times = new RuleTimes(model);
    model.schemas().forEach(schema -> schemas.put(schema.name(), schema));
    UnaryOperator<Rule> resolve = rule -> reads.resolved(times.rule(withOptionalFields(rule)));
    this.failures = new DmnFailures(model, resolve);
    this.order = expanded.rules().stream().map(resolve).sorted(Rule.ORDER).toList();
    order.forEach(rule -> rules.put(rule.id(), rule));
    expanded.decisions().stream()
        .flatMap(it -> it.tables().stream())
        .forEach(it -> decisions.put(FactNames.ofDecision(it.name()), it));
    model.models().forEach(it -> models.put(FactNames.ofDecision(it.name()), it));
    Fields nothing = new Fields(new LinkedHashMap<>());
    Evaluator before =
        new Evaluator(new RuleVariables(shared, nothing, Value.Missing.MISSING, true, false));
    // The evaluator reads this map too, so a constant can use the tables and constants before it.
    model.tables().forEach(table -> shared.put(table.name(), TableRows.of(table)));
    expanded.constants().forEach(e -> shared.put(e.key(), before.value(e.value())));
    expanded.lists().forEach(e -> shared.put(e.key(), before.value(e.value())));
  }

  private static boolean isUpgraded(Matcher matcher) {
    return !(matcher instanceof CompiledMatcher compiled) || compiled.isUpgraded();
  }

  private Rule withOptionalFields(Rule rule) {
    Schema schema = rule.on().map(schemas::get).orElse(null);
    return schema != null && isUpgraded(matcher)
        ? new OptionalFields(schema.fields()).rule(rule)
        : rule;
  }

  /**
   * Sets the endpoint for which {@code from_endpoint} is true in the following explanations.
   *
   * @param name null for messages of other senders
   */
  public void setEndpoint(@Nullable String name) {
    setSender(Sender.ofEndpoint(name));
  }

  /** Sets the sender of the messages in the following explanations. */
  public void setSender(Sender from) {
    sender = from;
  }

  /** Applies {@link MessageView#excuse} to the messages in the following explanations. */
  public void excuse(List<String> pointers) {
    excused = List.copyOf(pointers);
  }

  public boolean contains(String ruleId) {
    return rules.containsKey(ruleId);
  }

  /**
   * Explains all rules, in the order of evaluation.
   *
   * @param json the message
   * @param now time of the message in milliseconds since the epoch
   * @param type declared type of the message, or null
   * @throws MalformedMessage says why the message cannot be read
   */
  public List<Explanation> all(byte[] json, long now, @Nullable String type)
      throws MalformedMessage {
    return all(json, now, type, Facts.NONE);
  }

  /** Explains all rules with the values of windows and the rows of live tables. */
  public List<Explanation> all(byte[] json, long now, @Nullable String type, Facts facts)
      throws MalformedMessage {
    return explain(json, now, type, facts, Set.of(), (_, _) -> {});
  }

  /** Explains one rule, which must exist. See {@link #all}. */
  public Explanation one(String ruleId, byte[] json, long now, @Nullable String type)
      throws MalformedMessage {
    return one(ruleId, json, now, type, Facts.NONE);
  }

  /** Explains one rule with the values of windows and the rows of live tables. */
  public Explanation one(String ruleId, byte[] json, long now, @Nullable String type, Facts facts)
      throws MalformedMessage {
    return explain(json, now, type, facts, Set.of(ruleId), (_, _) -> {}).getFirst();
  }

  /**
   * Returns the details of explained rules by their ids. The rules must exist. Clauses have values
   * only if their explanation has counted a condition. See {@link #all} for the other parameters.
   */
  public Map<String, RuleDetails> details(
      List<Explanation> explained, byte[] json, long now, @Nullable String type, Facts facts)
      throws MalformedMessage {
    Set<String> evaluated =
        explained.stream()
            .filter(it -> it.held() + it.failed() > 0)
            .map(Explanation::ruleId)
            .collect(Collectors.toSet());
    Map<String, RuleVariables> seen = new HashMap<>();
    if (!evaluated.isEmpty()) {
      explain(json, now, type, facts, evaluated, seen::put);
    }
    Map<String, RuleDetails> details = new HashMap<>();
    for (Explanation each : explained) {
      Rule rule = Objects.requireNonNull(rules.get(each.ruleId()), each.ruleId());
      List<RuleDetails.Clause> clauses = clauses(rule, seen.get(rule.id()), json.length);
      details.put(rule.id(), new RuleDetails(rule.title(), rule.shadow(), clauses));
    }
    return details;
  }

  /** Returns the details of a rule, which must exist, without its clauses. */
  public RuleDetails heading(String ruleId) {
    Rule rule = Objects.requireNonNull(rules.get(ruleId), ruleId);
    return new RuleDetails(rule.title(), rule.shadow(), null);
  }

  private List<RuleDetails.Clause> clauses(
      Rule rule, @Nullable RuleVariables names, int messageBytes) {
    if (names == null) {
      return ClauseWriter.of(rule, _ -> null);
    }
    try {
      return ValueBudget.call(
          2 * ValueBudget.bytesMax(messageBytes),
          () -> ClauseWriter.of(rule, lets -> new Evaluator(inRule(rule.withLets(lets), names))));
    } catch (ValueTooLargeException _) {
      // Clauses also compute the operands that the rule has skipped.
      return ClauseWriter.of(rule, _ -> null);
    }
  }

  /** Returns the rules that a single condition prevented from matching, the closest first. */
  public static List<Explanation> nearMisses(List<Explanation> all) {
    // If one condition failed in each of two rules, the rule with more true conditions is closer.
    return all.stream()
        .filter(Explanation::nearMiss)
        .sorted(Comparator.comparingInt(Explanation::held).reversed())
        .toList();
  }

  /**
   * Returns the near misses, and then the rules that hold in part but lack a value. One missing
   * field can fail several conditions, for example as the key of a window.
   */
  public static List<Explanation> closest(List<Explanation> all) {
    List<Explanation> closest = new ArrayList<>(nearMisses(all));
    all.stream()
        .filter(
            it -> it.outcome() == Explanation.Outcome.CONDITION && it.held() > 0 && it.failed() > 1)
        .filter(it -> it.values().stream().anyMatch(seen -> seen.value() instanceof Value.Missing))
        .forEach(closest::add);
    return closest;
  }

  /** Gives {@code observer} the id of each explained rule, and the names that the rule sees. */
  private List<Explanation> explain(
      byte[] json,
      long now,
      @Nullable String type,
      Facts facts,
      Set<String> requested,
      BiConsumer<String, RuleVariables> observer)
      throws MalformedMessage {
    MessageView view = matcher.newView();
    view.readData(json, 0, json.length, now, type);
    view.setSender(sender);
    view.excuse(excused);
    view.setFacts(facts);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    Fields message = withFacts(CompiledMatcher.beforeRules(view), facts);
    Value time = new Value.Time(Instant.ofEpochMilli(now));
    RuleVariables names =
        new RuleVariables(shared, message, time, view.violations().isEmpty(), mvel)
            .from(sender)
            .withDecisions(decisions, models);
    // An explanation computes some values several times.
    long bytesMax = 2 * ValueBudget.bytesMax(json.length);
    for (String score : matches.scores().keySet()) {
      names = names.withScore(score, Scores.START);
    }
    chains.begin();
    Set<String> matched =
        IntStream.range(0, matches.size()).mapToObj(matches::ruleId).collect(Collectors.toSet());
    List<Explanation> explained = new ArrayList<>();
    List<Rule> stopping = new ArrayList<>();
    for (Rule rule : requested.isEmpty() ? order : matchedAnd(requested, matched)) {
      if (requested.isEmpty() || requested.contains(rule.id())) {
        RuleVariables seen = names;
        observer.accept(rule.id(), seen);
        explained.add(
            stopping.stream()
                .filter(it -> stops(it, rule, view))
                .findFirst()
                .map(it -> stopped(rule, it))
                .orElseGet(() -> ValueBudget.call(bytesMax, () -> explain(rule, seen, view))));
      }
      if (matched.contains(rule.id())) {
        RuleVariables own = inRule(rule, names);
        names = ValueBudget.call(bytesMax, () -> own.after(rule.effects()));
        chains.recordMatch(rule.id());
        if (rule.effects().stream().anyMatch(Effect.Stop.class::isInstance)) {
          stopping.add(rule);
        }
      }
    }
    return explained;
  }

  static boolean stops(Rule earlier, Rule later, MessageView view) {
    return !view.isSecondary(earlier.on().orElse(null)) || earlier.on().equals(later.on());
  }

  /** Rules read windows like fields of the message, and live tables like other tables. */
  private Fields withFacts(Fields message, Facts facts) {
    reads.liveTables().stream()
        .map(reads::factName)
        .forEach(name -> shared.put(name, facts.value(name)));
    return withWindows(message, facts);
  }

  static Fields withWindows(Fields message, Facts facts) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>(message.fields());
    facts.windows().fields().forEach((name, it) -> fields.put(FactNames.ofWindow(name), it));
    return new Fields(fields);
  }

  /** Returns the rules that matched and the requested ones, in the order of evaluation. */
  private List<Rule> matchedAnd(Set<String> requested, Set<String> matched) {
    List<Rule> some = new ArrayList<>();
    Set<String> ids = new HashSet<>(requested);
    ids.addAll(matched);
    ids.forEach(id -> some.add(rules.get(id)));
    some.sort(Rule.ORDER);
    return some;
  }

  private RuleVariables inRule(Rule rule, RuleVariables names) {
    return names.with(rule.lets(), rule.on().map(schemas::get));
  }

  private Explanation explain(Rule rule, RuleVariables names, MessageView view) {
    if (!rule.enabled()) {
      return explanation(rule, Outcome.DISABLED, "the rule is disabled");
    }
    if (view.isRefused()) {
      String fault = view.violations().getFirst().sentence();
      return explanation(rule, Outcome.SCHEMA, "the message is refused: " + fault);
    }
    if (rule.on().isPresent() && !view.schemas().contains(rule.on().get())) {
      String schema = view.schema();
      String has = schema == null ? "has no schema" : "has the schema '" + schema + "'";
      return explanation(
          rule,
          Outcome.SCHEMA,
          "the message " + has + ", but the rule is on '" + rule.on().get() + "'");
    }
    if (!chains.admits(rule.id())) {
      return explanation(rule, Outcome.CHAIN, chains.why(rule.id()));
    }
    return explainConditions(rule, names);
  }

  private Explanation explainConditions(Rule rule, RuleVariables names) {
    Evaluator evaluator = new Evaluator(inRule(rule, names));
    ReasonText wording = new ReasonText(evaluator, rule.lets());
    int held = 0;
    List<Expr> failed = new ArrayList<>();
    for (Expr condition :
        rule.when().map(when -> when.operands(BinaryOperator.AND)).orElse(List.of())) {
      if (evaluator.truth(condition) == Truth.TRUE) {
        held++;
      } else {
        failed.add(condition);
      }
    }
    List<Rule.Except> hit =
        rule.excepts().stream().filter(e -> evaluator.truth(e.when()) == Truth.TRUE).toList();
    if (failed.isEmpty() && hit.isEmpty()) {
      String reason = held == 0 ? "the rule has no condition" : "all conditions hold";
      FactValues facts = new FactValues(rule, evaluator);
      reason += facts.text();
      reason += failures.text(rule, evaluator.names(), !rule.shadow());
      reason += DecisionRows.text(rule, inRule(rule, names), !rule.shadow());
      reason +=
          rule.shadow()
              ? "; it is a shadow rule, so its actions do not run"
              : results(rule, inRule(rule, names));
      List<Explanation.Seen> values =
          facts.after(rule.when().map(wording::values).orElse(List.of()));
      List<Explanation.Share> shares =
          rule.shadow() ? List.of() : shares(rule, inRule(rule, names));
      reason += shares.stream().map(share -> "; " + share.sentence()).collect(Collectors.joining());
      return new Explanation(
          rule.id(), Outcome.MATCHED, "", reason, values, held, 0, rule.span(), shares);
    }
    boolean isExcept = failed.isEmpty();
    Expr decisive = isExcept ? hit.getFirst().when() : failed.getFirst();
    return new Explanation(
        rule.id(),
        isExcept ? Outcome.EXCEPT : Outcome.CONDITION,
        ReasonText.shown(decisive),
        (isExcept ? holds(hit.getFirst()) : wording.whyNot(decisive))
            + failures.text(rule, evaluator.names(), false)
            + DecisionRows.text(rule, evaluator.names(), false),
        new FactValues(rule, evaluator).after(wording.values(decisive)),
        held,
        failed.size() + hit.size(),
        decisive.span());
  }

  private static List<Explanation.Share> shares(Rule rule, RuleVariables before) {
    List<Explanation.Share> shares = new ArrayList<>();
    RuleVariables names = before;
    for (Effect effect : rule.effects()) {
      RuleVariables after = names.after(List.of(effect));
      if (effect instanceof Effect.Add(var score, var points, _)) {
        shares.add(
            new Explanation.Share(score, new Evaluator(names).value(points), after.score(score)));
      }
      names = after;
    }
    return shares;
  }

  /** Names the receivers of signals, and the fields that a rule sets to a missing value. */
  private static String results(Rule rule, RuleVariables before) {
    StringBuilder text = new StringBuilder();
    RuleVariables names = before;
    for (Effect effect : rule.effects()) {
      Evaluator evaluator = new Evaluator(names);
      if (effect instanceof Effect.SetField(var path, var value, _)
          && evaluator.value(value) instanceof Value.Missing) {
        boolean existed = !(evaluator.value(path) instanceof Value.Missing);
        text.append(existed ? "; removed " : "; did not set ")
            .append(ReasonText.shown(path))
            .append(", because ")
            .append(new ReasonText(evaluator, rule.lets()).whyMissing(value));
      }
      if (effect instanceof Effect.Uncount(String window, _) && !rule.shadow()) {
        text.append("; uncounts ").append(window);
      }
      text.append(new ReceiverText(evaluator, new ReasonText(evaluator, rule.lets())).of(effect));
      names = names.after(List.of(effect));
    }
    return text.toString();
  }

  private static String holds(Rule.Except except) {
    String name =
        except.reason().isEmpty() ? "an exception" : "the exception '" + except.reason() + "'";
    return name + " applies: " + ReasonText.shown(except.when());
  }

  private static Explanation stopped(Rule rule, Rule by) {
    return explanation(
        rule,
        Outcome.STOPPED,
        "rule '%s' (priority %d) matched first and stopped the evaluation"
            .formatted(by.id(), by.priority()));
  }

  private static Explanation explanation(Rule rule, Outcome outcome, String reason) {
    return new Explanation(rule.id(), outcome, "", reason, List.of(), 0, 0, rule.span());
  }
}
