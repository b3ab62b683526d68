package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.NumberFields;
import io.distric.dsl.input.OptionalFields;
import io.distric.dsl.input.SetField;
import io.distric.dsl.input.ValidityTests;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the declarations that will refuse a message or an input, or read it differently. */
final class MessageChanges {

  private static final String OFFSET = "senders must add an offset to each time, such as Z";

  private final Model model;
  private final Map<String, List<Schema.Field>> schemas = new HashMap<>();
  private final Map<String, Value> names = new HashMap<>();
  private final List<BehaviourChange> changes = new ArrayList<>();

  private MessageChanges(Model written) {
    model = Expansion.of(written, true);
    model.schemas().forEach(it -> schemas.put(it.name(), it.fields()));
    model.tables().forEach(it -> names.put(it.name(), Value.Missing.MISSING));
    Scores.of(model.rules()).forEach(it -> names.put(it, Scores.START));
    for (Expr.Entry it :
        Stream.concat(model.constants().stream(), model.lists().stream()).toList()) {
      Value value = Constants.of(it.value(), path -> names.get(path.head()));
      names.put(it.key(), Objects.requireNonNullElse(value, Value.Missing.MISSING));
    }
  }

  static List<BehaviourChange> in(Model model) {
    MessageChanges search = new MessageChanges(model);
    FactReads facts = new FactReads(model);
    search.model.schemas().forEach(search::schema);
    facts.windows().forEach(it -> search.reader(DeclarationKind.WINDOW, it.asCountingRule()));
    search.model.rules().stream()
        .filter(it -> it.enabled() && !it.shadow())
        .forEach(it -> search.rule(facts.resolved(it)));
    model.workflows().forEach(search::workflow);
    return search.changes.stream().distinct().toList();
  }

  private void schema(Schema schema) {
    DeclarationKind kind = DeclarationKind.SCHEMA;
    String name = schema.name();
    if (hasTimestamp(new Schema.Type.ObjectType(schema.fields()))) {
      add(kind, name, "a timestamp without an offset violates it", OFFSET);
    }
    if (!schema.isMessage() && !ValidityTests.cover(model.rules(), name)) {
      String remedy = "add a rule with 'on " + name + "' and 'when not is_valid()'";
      add(kind, name, "it refuses a message that violates it", remedy);
    }
    if (!schema.isMessage() && schema.match().isPresent()) {
      String change = "it applies by its match, also if a sender names another type";
      add(kind, name, change, "let the match exclude the messages of such senders");
    }
  }

  private static boolean hasTimestamp(Schema.Type type) {
    return switch (type) {
      case Schema.Type.ObjectType(var all) -> all.stream().anyMatch(it -> hasTimestamp(it.type()));
      case Schema.Type.ListType(var element) -> hasTimestamp(element);
      case Schema.Type.MapType(var value) -> hasTimestamp(value);
      case Schema.Type.Scalar _, Schema.Type.Enumeration _ -> type == Schema.Type.Scalar.TIMESTAMP;
    };
  }

  private List<Schema.Field> fields(Rule rule) {
    return rule.on().map(schemas::get).orElse(List.of());
  }

  private void reader(DeclarationKind kind, Rule rule) {
    for (var field : NumberFields.of(rule, fields(rule), names::get)) {
      String path = shown(field.path());
      if (field.use() == NumberField.Use.CONVERTED) {
        String change = "it refuses a message if it compares " + path + " and cannot convert it";
        add(kind, rule.id(), change, "to let it pass, write (number(" + path + ") ?? 0)");
      } else if (field.use() != NumberField.Use.PAIRED) {
        add(
            kind,
            rule.id(),
            "it refuses a message if it needs " + path + " as a number and gets another type",
            "senders must send a number; or write number(" + path + ")");
      }
    }
    presence(kind, rule.id(), new OptionalFields(fields(rule)), SubExpressions.of(rule, _ -> true));
  }

  private void rule(Rule rule) {
    DeclarationKind kind = DeclarationKind.RULE;
    reader(kind, rule);
    for (SetField field : SetField.of(rule)) {
      if (!field.isRead() && FieldPaths.type(fields(rule), field.path()).isEmpty()) {
        String path = shown(field.path());
        String remedy = "if senders may supply it, declare it in their message: " + path + "?: any";
        add(kind, rule.id(), "it sets " + path + ", so the sender's value is removed", remedy);
      }
    }
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Run run) {
        StartOptions.required(run.options()).stream()
            .filter(it -> mayLackValue(it.value(), new OptionalFields(fields(rule))))
            .forEach(it -> withoutValue(kind, rule.id(), it.key()));
      }
    }
    if (Calls.in(rule).stream().anyMatch(it -> mayRefuse(it, fields(rule)))) {
      String change = "it refuses a message that its decision or model cannot judge";
      add(kind, rule.id(), change, "senders must send the types of the columns and inputs");
    }
  }

  /** Whether a call can get a value of a wrong type, or stands for a DMN decision. */
  private boolean mayRefuse(Expr.Call call, List<Schema.Field> fields) {
    if (!FactNames.isDecision(call.function())) {
      return false;
    }
    List<Decision.Column> columns =
        model.decisions().stream()
            .filter(it -> FactNames.ofDecision(it.name()).equals(call.function()))
            .flatMap(it -> it.when().stream())
            .toList();
    return call.function().equals(DmnSource.FAILURE)
        || !IntStream.range(0, call.arguments().size())
            .allMatch(
                at -> {
                  Schema.Type needed =
                      at < columns.size() ? columns.get(at).type() : Schema.Type.Scalar.DECIMAL;
                  Schema.Type given =
                      call.arguments().get(at) instanceof Expr.Path path
                          ? FieldPaths.type(fields, path.field()).orElse(Schema.Type.Scalar.ANY)
                          : Schema.Type.Scalar.ANY;
                  boolean isIp = at < columns.size() && columns.get(at).ip();
                  return !isIp
                      && (given.equals(needed)
                          || (given == Schema.Type.Scalar.INT
                              && needed == Schema.Type.Scalar.DECIMAL)
                          || (given instanceof Schema.Type.Enumeration
                              && needed == Schema.Type.Scalar.STRING));
                });
  }

  private void workflow(Workflow workflow) {
    DeclarationKind kind = DeclarationKind.WORKFLOW;
    OptionalFields inputs = OptionalFields.ofInputs(workflow.inputs());
    presence(kind, workflow.id(), inputs, WorkflowConstants.expressions(workflow));
    if (hasTimestamp(new Schema.Type.ObjectType(workflow.inputs()))) {
      add(kind, workflow.id(), "a timestamp without an offset is an invalid input", OFFSET);
    }
    if (workflow.keyOptions().onRunning().isPresent()
        && workflow.keyOptions().once().isEmpty()
        && workflow.key().filter(it -> mayLackValue(it, inputs)).isPresent()) {
      withoutValue(kind, workflow.id(), "key");
    }
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Wait wait
          && hasTimestamp(new Schema.Type.ObjectType(wait.answer().payload()))) {
        String change = "'" + wait.id() + "' refuses a timestamp without an offset";
        add(kind, workflow.id(), change, OFFSET);
      }
      if (step instanceof Step.Task task
          && task.type().equals(TaskDescriptions.DECISION_EVALUATE)) {
        String change = "task '" + task.id() + "' fails if an input does not fit its column";
        add(kind, workflow.id(), change, "pass the types of the columns");
      }
    }
  }

  private boolean mayLackValue(Expr expr, OptionalFields declared) {
    return expr instanceof Expr.Binary binary && binary.operator() == Expr.BinaryOperator.COALESCE
        ? mayLackValue(binary.right(), declared)
        : SubExpressions.deep(expr).stream().anyMatch(MessageChanges::isRowOrNull)
            || ReadPaths.of(expr).stream()
                .anyMatch(it -> !names.containsKey(it.head()) && !declared.isRequired(it));
  }

  private static boolean isRowOrNull(Expr expr) {
    return expr instanceof Expr.At || expr instanceof Expr.Literal(Value.Null _, _);
  }

  private void withoutValue(DeclarationKind kind, String id, String option) {
    add(kind, id, "it refuses a start whose " + option + " has no value", "give a default with ??");
  }

  /** An author who also tests a field for null has chosen what null means. */
  private void presence(DeclarationKind kind, String id, OptionalFields fields, List<Expr> all) {
    for (Expr whole : all) {
      boolean testsNull =
          SubExpressions.deep(whole).stream()
              .anyMatch(it -> it instanceof Expr.Is is && is.state() == Expr.Presence.NULL);
      if (!testsNull && !fields.rewritten(whole).equals(whole)) {
        String change = "null in an optional field counts as missing";
        add(kind, id, change, "to keep null present, write: x is present or x is null");
      }
    }
  }

  private static String shown(List<Expr.Segment> path) {
    return ExpressionPrinter.path(new Expr.Path(path, Span.NONE));
  }

  private void add(DeclarationKind kind, String id, String change, String remedy) {
    changes.add(new BehaviourChange(kind, id, change, remedy));
  }
}
