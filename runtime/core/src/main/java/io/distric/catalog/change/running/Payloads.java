package io.distric.catalog.change.running;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the payloads that a wait gets before and after a change.
 *
 * @param owner the workflow with the wait
 * @param earlier the senders of one signal before the change; at least one
 */
record Payloads(Comparison change, Workflow owner, Step.Wait step, List<Sender> earlier) {

  private static final String UNKNOWN = "";
  private static final String OBJECT = "an object";

  /** A changed rule is compared with itself, and a new one with all earlier senders. */
  List<Loss> lostBy(Sender sender) {
    List<Sender> same =
        earlier.stream().filter(it -> it.rule().id().equals(sender.rule().id())).toList();
    List<Map<List<String>, String>> old =
        (same.isEmpty() ? earlier : same).stream().map(it -> fields(it, change.before())).toList();
    Map<List<String>, String> next = fields(sender, change.after());
    if (old.contains(next)) {
      return List.of();
    }
    Reads reads = Reads.of(owner, step);
    List<Loss> losses = new ArrayList<>();
    old.getFirst()
        .forEach(
            (field, kind) -> {
              if (old.stream().allMatch(it -> it.containsKey(field))
                  && (reads.includes(field) || isRequired(field))) {
                fault(field, kind, next).ifPresent(it -> losses.add(loss(sender, it)));
              }
            });
    for (Expr.Entry entry : sender.payload().entries()) {
      if (step.answer().isApproval()
          && declared(entry.key()).isEmpty()
          && old.stream().noneMatch(it -> it.containsKey(List.of(entry.key())))) {
        losses.add(loss(sender, "with the field '%s', which they refuse".formatted(entry.key())));
      }
    }
    return losses;
  }

  private static Optional<String> fault(
      List<String> field, String kind, Map<List<String>, String> next) {
    String name = String.join(".", field);
    String nextKind = next.get(field);
    if (nextKind == null) {
      // An object that is not written in the rule can have any field.
      return field.size() == 1 || OBJECT.equals(next.get(field.subList(0, field.size() - 1)))
          ? Optional.of("without the field '%s'".formatted(name))
          : Optional.empty();
    }
    return kind.equals(UNKNOWN) || nextKind.equals(UNKNOWN) || kind.equals(nextKind)
        ? Optional.empty()
        : Optional.of("with %s in place of %s as '%s'".formatted(nextKind, kind, name));
  }

  private static Loss loss(Sender sender, String how) {
    return new Loss(
        "rule '%s' sends the signal '%s' %s".formatted(sender.rule().id(), sender.name(), how),
        "keep the old fields of the payload");
  }

  private boolean isRequired(List<String> field) {
    return declared(field.getFirst()).filter(it -> !it.optional()).isPresent();
  }

  private Optional<Schema.Field> declared(String name) {
    return step.answer().payload().stream().filter(it -> it.name().equals(name)).findFirst();
  }

  /** Returns the written fields of a payload at all depths, each with the kind of its value. */
  private static Map<List<String>, String> fields(Sender sender, Model model) {
    Map<List<String>, String> fields = new LinkedHashMap<>();
    add(List.of(), sender.payload(), sender.rule(), model, fields);
    return fields;
  }

  private static void add(
      List<String> at, Expr.MapOf map, Rule rule, Model model, Map<List<String>, String> fields) {
    for (Expr.Entry entry : map.entries()) {
      List<String> field = Stream.concat(at.stream(), Stream.of(entry.key())).toList();
      fields.put(field, kind(entry.value(), rule, model));
      if (entry.value() instanceof Expr.MapOf inner) {
        add(field, inner, rule, model, fields);
      }
    }
  }

  private static String kind(Expr value, Rule rule, Model model) {
    return switch (value) {
      case Expr.MapOf _ -> OBJECT;
      case Expr.ListOf _ -> "a list";
      case Expr.Template _, Expr.Literal(Value.Text _, _) -> "a text";
      case Expr.Literal(Value.Num _, _) -> "a number";
      case Expr.Literal(Value.Bool _, _) -> "true or false";
      case Expr.Path path
          when path.segments().size() == 1
              && TaskConnection.find(rule.lets(), path.head()).isEmpty() ->
          model.schemas().stream()
              .filter(schema -> rule.on().equals(Optional.of(schema.name())))
              .flatMap(schema -> schema.fields().stream())
              .filter(field -> field.name().equals(path.head()))
              .map(field -> kind(field.type()))
              .findFirst()
              .orElse(UNKNOWN);
      default -> UNKNOWN;
    };
  }

  private static String kind(Schema.Type type) {
    return switch (type) {
      case Schema.Type.Scalar scalar ->
          switch (scalar) {
            case STRING -> "a text";
            case INT, DECIMAL -> "a number";
            case BOOLEAN -> "true or false";
            case TIMESTAMP, DURATION, ANY -> UNKNOWN;
          };
      case Schema.Type.Enumeration _ -> "a text";
      case Schema.Type.ListType _ -> "a list";
      case Schema.Type.MapType _, Schema.Type.ObjectType _ -> UNKNOWN;
    };
  }
}
