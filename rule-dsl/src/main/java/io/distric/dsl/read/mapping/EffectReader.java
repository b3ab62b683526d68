package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads the actions of a rule, and the keys {@code set} and {@code remove}. */
public record EffectReader(ReadContext context, ParameterReader parameters, OptionsReader options) {

  private static final Set<String> SIGNAL =
      Keys.joined(Keys.of("signal", "to", "payload"), Keys.SIGNAL_OPTIONS);
  private static final Set<String> CANCEL = Keys.joined(Keys.of("cancel"), Keys.CANCEL_OPTIONS);
  private static final Set<String> RUN =
      Keys.joined(Keys.of("workflow", "params"), Keys.RUN_OPTIONS);
  private static final Set<String> EMIT = Keys.of("emit", "data");

  /** The key that tells the kind of an action. It is the keyword, but {@code workflow} for run. */
  private static final List<String> KINDS =
      Stream.concat(
              Stream.of("workflow"),
              Clause.ACTIONS.stream().filter(it -> it != Clause.RUN).map(Clause::keyword))
          .toList();

  private static final Set<String> ALL = Keys.joined(RUN, EMIT, SIGNAL, KINDS);

  List<Effect> actions(Node node) {
    if (!(node instanceof Node.Items items)) {
      context.wrongShape(node, "actions", "a list");
      return List.of();
    }
    return items.elements().stream().flatMap(element -> action(element).stream()).toList();
  }

  List<Effect> set(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "set", "a map of fields and values");
      return List.of();
    }
    List<Effect> effects = new ArrayList<>();
    for (Node.Member member : fields.members()) {
      Expr.Path path = target(context.path(member), member.value());
      effects.add(new Effect.SetField(path, parameters.value(member.value()), member.keySpan()));
    }
    return effects;
  }

  List<Effect> remove(Node node) {
    List<Effect> effects = new ArrayList<>();
    for (Node field : node.elements()) {
      Expr.Path path = target(context.path(field, "remove"), field);
      effects.add(new Effect.RemoveField(path, field.span()));
    }
    return effects;
  }

  private List<Effect> action(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "an action", "a map such as {workflow: NAME} or {stop: true}");
      return List.of();
    }
    Optional<String> kind = CheckedMap.open(fields, context).oneOf(KINDS, "the action");
    if (kind.isEmpty()) {
      boolean mistyped =
          fields.members().stream()
              .anyMatch(member -> !context.takeComment(member) && !ALL.contains(member.key()));
      CheckedMap.check(fields, "an action", ALL, context);
      if (mistyped) {
        return List.of();
      }
      context.error(
          DiagnosticCode.MISSING_KEY,
          node,
          "the action does not say what to do",
          "add %s: or %s:"
              .formatted(String.join(":, ", KINDS.subList(0, KINDS.size() - 1)), KINDS.getLast()));
      return List.of();
    }
    return switch (kind.get()) {
      case "workflow" -> {
        CheckedMap section = CheckedMap.check(fields, "an action with workflow", RUN, context);
        yield List.of(
            new Effect.Run(
                section.name("workflow"),
                parameters.entries(section, "params"),
                options.options(section),
                fields.span()));
      }
      case "set" -> set(only(fields, "set"));
      case "remove" -> remove(only(fields, "remove"));
      case "emit" -> {
        CheckedMap section = CheckedMap.check(fields, "an action with emit", EMIT, context);
        List<Expr.Entry> data = parameters.entries(section, "data");
        yield List.of(new Effect.Emit(section.name("emit"), data, fields.span()));
      }
      case "signal" -> List.of(signal(fields));
      case "cancel" -> List.of(cancel(fields));
      case "add" -> add(only(fields, "add"));
      case "reply" ->
          List.of(
              new Effect.Reply(parameters.entries(only(fields, "reply"), "reply"), fields.span()));
      case "uncount" ->
          List.of(
              new Effect.Uncount(context.name(only(fields, "uncount"), "uncount"), fields.span()));
      case "stop" -> stop(only(fields, "stop"));
      default -> throw new IllegalStateException("EffectReader has no case for " + kind.get());
    };
  }

  private Effect signal(Node.Fields fields) {
    CheckedMap section = CheckedMap.check(fields, "an action with signal", SIGNAL, context);
    Effect.Signal sent =
        new Effect.Signal(
            section.requiredName("to", "the signal"),
            section.name("signal"),
            parameters.entries(section, "payload"),
            parameters.find(section, "key"),
            parameters.labels(section),
            section.literalDuration("keep"),
            section.computed("keep"),
            section.isTrue("drop"),
            fields.span());
    return parameters.withStart(section, sent);
  }

  private Effect cancel(Node.Fields fields) {
    CheckedMap section = CheckedMap.check(fields, "an action with cancel", CANCEL, context);
    return new Effect.Cancel(
        section.name("cancel"),
        parameters.find(section, "key"),
        parameters.labels(section),
        section.isTrue("drop"),
        fields.span());
  }

  private List<Effect> add(Node scores) {
    return parameters.entries(scores, "add").stream()
        .<Effect>map(it -> new Effect.Add(it.key(), it.value(), it.value().span()))
        .toList();
  }

  private List<Effect> stop(Node value) {
    return context.bool(value, "stop") ? List.of(new Effect.Stop(value.span())) : List.of();
  }

  /** The value of an action that can have no other key. */
  private Node only(Node.Fields fields, String key) {
    return CheckedMap.check(fields, "an action with " + key, Keys.of(key), context)
        .get(key)
        .orElseThrow();
  }

  private Expr.Path target(Expr.Path path, Node at) {
    checkTarget(
        path, (message, hint) -> context.error(DiagnosticCode.BAD_TARGET, at, message, hint));
    return path;
  }

  /**
   * Checks that rules can set and remove a path.
   *
   * @param report takes the message and the hint of an error
   */
  public static void checkTarget(Expr.Path path, BiConsumer<String, String> report) {
    if (!path.segments().stream().allMatch(Expr.Segment.Name.class::isInstance)) {
      report.accept(
          "an element of a list cannot be set or removed", "name a field, as in user.country");
    } else if (Effect.target(path).isEmpty()) {
      report.accept(
          "msg is the whole message, which cannot be set or removed",
          "name a field, as in msg.country");
    }
  }
}
