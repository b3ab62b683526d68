package io.distric.dsl.explain;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.match.rule.MessageEdits;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of the names in a rule: first its {@code let} variables, then constants, lists
 * and tables, then fields of the message.
 *
 * @param shared constants, lists and tables
 * @param lets variables that were already computed
 * @param message the message with the changes of earlier rules
 * @param fields schema of the rule's messages
 * @param now time of the message
 * @param valid whether the message has the types of its schema
 * @param sender the sender of the message
 * @param mvel whether MVEL expressions are allowed; otherwise they are missing
 * @param scores the totals of the scores so far
 * @param decisions the decision tables, by the names of their functions
 * @param models the trained models, by the names of their functions
 */
record RuleVariables(
    Map<String, Value> shared,
    Map<String, Value> lets,
    Fields message,
    Optional<Schema> fields,
    Value now,
    Value valid,
    Sender sender,
    boolean mvel,
    Map<String, Value> scores,
    Map<String, Decision> decisions,
    Map<String, TrainedModel> models) {

  /** The names outside of rules. */
  RuleVariables(Map<String, Value> shared, Fields message, Value now, boolean valid, boolean mvel) {
    this(
        shared,
        Map.of(),
        message,
        Optional.empty(),
        now,
        Value.Bool.of(valid),
        Sender.UNKNOWN,
        mvel,
        Map.of(),
        Map.of(),
        Map.of());
  }

  /** Returns the names for a message of a sender. */
  RuleVariables from(Sender other) {
    return new RuleVariables(
        shared, lets, message, fields, now, valid, other, mvel, scores, decisions, models);
  }

  /** Returns the names in a rule. Each of its variables can use those above it. */
  RuleVariables with(List<Expr.Entry> added, Optional<Schema> schema) {
    Map<String, Value> computed = new HashMap<>();
    RuleVariables names =
        new RuleVariables(
            shared, computed, message, schema, now, valid, sender, mvel, scores, decisions, models);
    added.forEach(let -> computed.put(let.key(), new Evaluator(names).value(let.value())));
    return names;
  }

  /** Returns the names after the actions of a rule, which can change the message. */
  RuleVariables after(List<Effect> effects) {
    RuleVariables names = this;
    for (Effect effect : effects) {
      names =
          switch (effect) {
            case Effect.SetField(var path, var value, _) ->
                names.edited(path, new Evaluator(names).value(value));
            case Effect.RemoveField(var path, _) -> names.edited(path, Value.Missing.MISSING);
            case Effect.Add(var score, var points, _) ->
                names.withScore(
                    score, Scores.plus(names.score(score), new Evaluator(names).value(points)));
            case Effect.Run _,
                Effect.Emit _,
                Effect.Signal _,
                Effect.StartingSignal _,
                Effect.Cancel _,
                Effect.Reply _,
                Effect.Uncount _,
                Effect.Stop _ ->
                names;
          };
    }
    return names;
  }

  RuleVariables withScore(String score, Value total) {
    Map<String, Value> totals = new HashMap<>(scores);
    totals.put(score, total);
    return new RuleVariables(
        shared, lets, message, fields, now, valid, sender, mvel, totals, decisions, models);
  }

  RuleVariables withDecisions(Map<String, Decision> all, Map<String, TrainedModel> trained) {
    return new RuleVariables(
        shared, lets, message, fields, now, valid, sender, mvel, scores, all, trained);
  }

  Value score(String name) {
    return scores.getOrDefault(name, Scores.START);
  }

  private RuleVariables edited(Expr.Path path, Value value) {
    Fields changed = MessageEdits.applied(message, Effect.target(path), value);
    return new RuleVariables(
        shared, lets, changed, fields, now, valid, sender, mvel, scores, decisions, models);
  }

  /** The value of a path without {@code [*]}. */
  Value value(Expr.Path path) {
    Value named = named(path);
    List<Segment> rest = rest(path);
    if (named != null) {
      return access(named, rest);
    }
    // A rule can read fields of the message, but not the message itself.
    return rest.isEmpty() ? Value.Missing.MISSING : converted(path, access(message, rest));
  }

  private static Value access(Value from, List<Segment> steps) {
    Value value = from;
    for (Segment segment : steps) {
      value =
          switch (segment) {
            case Segment.Name(var name) -> Paths.field(value, name);
            case Segment.Index(var position) -> Paths.element(value, position);
            case Segment.Any _ ->
                throw new IllegalArgumentException(
                    "internal error: a path with [*] has many values");
          };
    }
    return value;
  }

  /** Returns all values of a path with {@code [*]}. */
  Value[] all(Expr.Path path) {
    Value named = named(path);
    return Paths.all(named == null ? message : named, FieldPaths.steps(rest(path)));
  }

  /** Whether a path starts with a constant, a list or a table. */
  boolean isShared(Expr.Path path) {
    return !lets.containsKey(path.head()) && shared.containsKey(path.head());
  }

  /** Whether a path names a field of the message. */
  boolean isField(Expr.Path path) {
    return named(path) == null && !FactNames.isFact(path.head());
  }

  static boolean isMany(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().contains(Segment.Any.ANY);
  }

  private @Nullable Value named(Expr.Path path) {
    String head = path.head();
    Value let = lets.get(head);
    return let == null ? shared.getOrDefault(head, scores.get(head)) : let;
  }

  /** The part of a path after a variable, constant, list or table, or after {@code msg}. */
  private List<Segment> rest(Expr.Path path) {
    return named(path) == null ? path.field() : path.segments().subList(1, path.segments().size());
  }

  /** Converts texts to times if the schema declares a timestamp or duration. */
  private Value converted(Expr.Path path, Value value) {
    Schema.Type type =
        fields.flatMap(schema -> FieldPaths.type(schema.fields(), path.field())).orElse(null);
    if (type == Schema.Type.Scalar.TIMESTAMP) {
      return Functions.timestampOrSame(value);
    }
    return type == Schema.Type.Scalar.DURATION ? Functions.durationOrSame(value) : value;
  }
}
