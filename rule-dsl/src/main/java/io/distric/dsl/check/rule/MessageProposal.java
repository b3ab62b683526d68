package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a {@code message} from the way in which a rule uses its fields. Used once. */
final class MessageProposal {

  private final Rule rule;
  private final List<Expr.Path> fields;
  private final Map<List<Segment>, Schema.Type> types = new HashMap<>();
  private final Set<List<Segment>> optional = new HashSet<>();

  MessageProposal(Rule rule, List<Expr.Path> fields, Map<String, Workflow> workflows) {
    this.rule = rule;
    this.fields = fields;
    for (Effect effect : Effect.parts(rule.effects())) {
      Optional.ofNullable(workflows.get(Senders.target(effect))).ifPresent(it -> learn(effect, it));
    }
    rule.when().ifPresent(it -> learn(it, Schema.Type.Scalar.BOOLEAN));
    SubExpressions.of(rule, _ -> true).forEach(it -> SubExpressions.deep(it).forEach(this::learn));
  }

  /** Returns the advice, which names an existing declaration if one fits. */
  String hint(Map<String, Schema> schemas) {
    List<Expr> tests = rule.when().map(it -> it.operands(BinaryOperator.AND)).orElse(List.of());
    for (Schema schema : schemas.values()) {
      if (schema
          .match()
          .filter(it -> tests.containsAll(it.operands(BinaryOperator.AND)))
          .isPresent()) {
        return "write 'on %s' in the rule".formatted(schema.name())
            + (schema.isMessage() ? "" : ", and test is_valid()");
      }
    }
    Optional<Expr> kind = tests.stream().filter(it -> kindIn(it).isPresent()).findFirst();
    String name =
        rule.on().orElse(name(kind.flatMap(this::kindIn).orElse(rule.id()), schemas.keySet()));
    List<List<Segment>> paths = fields.stream().map(Expr.Path::field).toList();
    Schema message =
        new Schema(
            name,
            true,
            fieldsAt(paths, 0),
            kind.or(() -> fallbackMatch(tests)),
            Optional.empty(),
            Optional.empty(),
            Comments.NONE,
            Span.NONE);
    String text = LanguagePrinter.print(Model.EMPTY.withSchemas(List.of(message)));
    return "write 'on %s' in the rule, and declare: %s"
        .formatted(name, text.strip().lines().map(String::strip).collect(Collectors.joining(" ")));
  }

  /** Returns the text of a test such as {@code type == "placed"}. */
  private Optional<String> kindIn(Expr test) {
    return test
                instanceof
                Expr.Binary(var operator, Expr.Path path, Expr.Literal(Value.Text(var text), _), _)
            && operator == BinaryOperator.EQUAL
            && fields.contains(path)
        ? Optional.of(text)
        : Optional.empty();
  }

  /** Without a {@code match}, the rule would only get the messages whose sender names the type. */
  private Optional<Expr> fallbackMatch(List<Expr> tests) {
    return Stream.concat(
            tests.stream()
                .filter(
                    it -> it instanceof Expr.Call call && call.function().equals("from_endpoint")),
            fields.stream()
                .filter(it -> !optional.contains(it.field()))
                .map(it -> new Expr.Is(it, Expr.Presence.PRESENT, false, Span.NONE)))
        .findFirst();
  }

  private static String name(String text, Set<String> taken) {
    String words =
        Stream.of(text.split("[^A-Za-z]+"))
            .filter(it -> !it.isEmpty())
            .map(it -> it.substring(0, 1).toUpperCase(Locale.ROOT) + it.substring(1))
            .collect(Collectors.joining());
    return words.isEmpty() || taken.contains(words) ? words + "Message" : words;
  }

  private List<Schema.Field> fieldsAt(List<List<Segment>> paths, int depth) {
    Map<String, List<List<Segment>>> byName = new LinkedHashMap<>();
    for (List<Segment> path : paths) {
      if (depth < path.size() && path.get(depth) instanceof Segment.Name(var name)) {
        byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(path);
      }
    }
    List<Schema.Field> found = new ArrayList<>();
    byName.forEach(
        (name, below) -> {
          boolean canLack =
              optional.contains(below.getFirst().subList(0, depth + 1))
                  || optional.containsAll(below);
          found.add(new Schema.Field(name, typeAt(below, depth + 1), canLack, Optional.empty()));
        });
    return found;
  }

  private Schema.Type typeAt(List<List<Segment>> paths, int depth) {
    List<List<Segment>> longer = paths.stream().filter(it -> it.size() > depth).toList();
    if (longer.isEmpty()) {
      return types.getOrDefault(paths.getFirst(), Schema.Type.Scalar.STRING);
    }
    return longer.getFirst().get(depth) instanceof Segment.Name
        ? new Schema.Type.ObjectType(fieldsAt(longer, depth))
        : new Schema.Type.ListType(typeAt(longer, depth + 1));
  }

  private void learn(Effect effect, Workflow workflow) {
    if (effect instanceof Effect.Run run) {
      learn(run.params(), workflow.inputs());
    } else if (effect instanceof Effect.Cancel cancel) {
      cancel.key().ifPresent(it -> learnKey(it, workflow));
    } else if (effect instanceof Effect.Signal signal) {
      signal.key().ifPresent(it -> learnKey(it, workflow));
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Wait wait && wait.signals().contains(signal.name())) {
          learn(signal.payload(), wait.answer().payload());
        }
      }
    }
  }

  private void learn(List<Expr.Entry> passed, List<Schema.Field> declared) {
    for (Expr.Entry entry : passed) {
      for (Schema.Field field : declared) {
        if (field.name().equals(entry.key()) && entry.value() instanceof Expr.Path path) {
          learn(path, field.type());
          if (field.optional() || field.fallback().isPresent()) {
            optional.add(path.field());
          }
        }
      }
    }
  }

  private void learn(Expr part) {
    switch (part) {
      case Expr.Is(Expr.Path path, _, _, _) -> optional.add(path.field());
      case Expr.Unary(var operator, var operand, _) ->
          learn(
              operand,
              operator == Expr.UnaryOperator.NOT
                  ? Schema.Type.Scalar.BOOLEAN
                  : Schema.Type.Scalar.DECIMAL);
      case Expr.Between between ->
          learn(between.operand(), typeOf(between.low()).orElse(Schema.Type.Scalar.DECIMAL));
      case Expr.Call(_, var arguments, _)
          when arguments.size() > 1 && arguments.getLast() instanceof Expr.Lambda ->
          learn(arguments.getFirst(), new Schema.Type.ListType(Schema.Type.Scalar.ANY));
      case Expr.Binary binary -> {
        if (binary.operator() == BinaryOperator.COALESCE
            && binary.left() instanceof Expr.Path path) {
          optional.add(path.field());
        }
        operandType(binary)
            .ifPresent(type -> SubExpressions.of(binary).forEach(it -> learn(it, type)));
      }
      default -> {}
    }
  }

  private void learn(Expr value, Schema.Type type) {
    if (value instanceof Expr.Path path) {
      types.putIfAbsent(path.field(), type);
    }
  }

  private void learnKey(Expr key, Workflow workflow) {
    if (workflow.key().orElse(null) instanceof Expr.Path(var names, _)) {
      FieldPaths.type(workflow.inputs(), names.subList(1, names.size()))
          .ifPresent(it -> learn(key, it));
    }
  }

  private static Optional<Schema.Type> operandType(Expr.Binary binary) {
    Optional<Schema.Type> written = typeOf(binary.left()).or(() -> typeOf(binary.right()));
    return switch (binary.operator()) {
      case AND, OR -> Optional.of(Schema.Type.Scalar.BOOLEAN);
      case EQUAL, NOT_EQUAL, COALESCE, ADD -> written;
      case IN, NOT_IN -> binary.right() instanceof Expr.Path ? Optional.empty() : written;
      case CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> Optional.empty();
      case MULTIPLY, DIVIDE, REMAINDER, POWER -> Optional.of(Schema.Type.Scalar.DECIMAL);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, SUBTRACT ->
          written.or(() -> Optional.of(Schema.Type.Scalar.DECIMAL));
    };
  }

  private static Optional<Schema.Type> typeOf(Expr value) {
    return switch (value) {
      case Expr.Literal(Value.Num _, _) -> Optional.of(Schema.Type.Scalar.DECIMAL);
      case Expr.Literal(Value.Bool _, _) -> Optional.of(Schema.Type.Scalar.BOOLEAN);
      case Expr.Literal(Value.Text _, _) -> Optional.of(Schema.Type.Scalar.STRING);
      case Expr.Literal(Value.Time _, _) -> Optional.of(Schema.Type.Scalar.TIMESTAMP);
      case Expr.Call call when call.function().equals("now") ->
          Optional.of(Schema.Type.Scalar.TIMESTAMP);
      case Expr.ListOf(var elements, _) ->
          elements.stream().findFirst().flatMap(MessageProposal::typeOf);
      default -> Optional.empty();
    };
  }
}
