package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Expectation.Always;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the meanings of the words in the expressions of one declaration. Confined to one thread.
 */
final class ExpressionWords {

  private static final Set<Name> UNKNOWN = Set.of(Name.UNKNOWN);

  /** Functions that return elements of their first argument. */
  private static final Set<String> SELECTING =
      Set.of("filter", "chunk", "flatten", "slice", "sort", "reverse");

  /** Functions that return the elements or fields of all their arguments. */
  private static final Set<String> JOINING = Set.of("append", "concat", "merge");

  private final FileWords words;
  private final NameGraph graph;
  private final Name owner;
  private final Set<Name> message;
  private final Map<String, Name> locals = new HashMap<>();
  private Set<Name> result = Set.of();
  private boolean hasWorkflows;

  /**
   * Creates a scope without local names.
   *
   * @param message the schemas whose fields a path can begin with
   */
  ExpressionWords(FileWords words, Name owner, Set<Name> message) {
    this.words = words;
    this.graph = words.graph();
    this.owner = owner;
    this.message = message;
  }

  void addLocal(Name name) {
    locals.put(name.text(), name);
  }

  void withLocal(Name name, Runnable body) {
    Name hidden = locals.put(name.text(), name);
    body.run();
    locals.compute(name.text(), (_, _) -> hidden);
  }

  /** Reads an expression whose value is not followed further. */
  void read(Expr expr) {
    words.escape(values(expr));
  }

  void read(List<Expr.Entry> entries) {
    assign(entries, Set.of());
  }

  void read(Options options) {
    read(options, Name.UNKNOWN);
  }

  void read(Options options, Name taskResult) {
    options.affinity().ifPresent(this::read);
    options.idempotencyKey().ifPresent(this::read);
    for (Expr.Entry option : options.more()) {
      if (option.key().equals(FailIf.OPTION)) {
        withResult(taskResult, () -> read(List.of(option)));
      } else {
        read(List.of(option));
      }
    }
  }

  /** In {@code fail_if}, the name {@code result} hides a step or constant with this name. */
  void withResult(Name value, Runnable body) {
    result = Set.of(value);
    body.run();
    result = Set.of();
  }

  /** In the condition of {@code always}, a path can begin with a workflow. */
  void readAlways(Expr condition) {
    hasWorkflows = true;
    read(condition);
    hasWorkflows = false;
  }

  void assign(List<Expr.Entry> entries, Set<Name> targets) {
    for (Expr.Entry entry : entries) {
      words.at(entry.value().span());
      assign(entry.value(), words.member(targets, entry.key()));
    }
  }

  /**
   * Reads an expression that is stored in some values or compared with them, and has their keys.
   */
  void assign(Expr expr, Set<Name> targets) {
    words.at(expr.span());
    switch (unfolded(expr)) {
      case Expr.MapOf map -> assign(map.entries(), targets);
      case Expr.ListOf list -> list.elements().forEach(element -> assign(element, targets));
      case Expr.Literal(Value.Text(var text), _) -> words.text(targets, text);
      case Expr.Literal _ -> {}
      case Expr.Conditional(var condition, var then, var otherwise, _) -> {
        read(condition);
        assign(then, targets);
        assign(otherwise, targets);
      }
      default -> {
        read(expr);
        words.escape(targets);
        targets.stream()
            .filter(target -> target.kind() == Kind.ID)
            .flatMap(target -> graph.members(target).values().stream())
            .forEach(it -> words.forbid(it.meaning(), "computes such a name; write it in quotes"));
      }
    }
  }

  /** Gives a constant list or map the form of a computed one. */
  static Expr unfolded(Expr expr) {
    return switch (expr) {
      case Expr.Literal(Value.Items(var items), var span) ->
          new Expr.ListOf(
              items.stream().<Expr>map(it -> new Expr.Literal(it, span)).toList(), span);
      case Expr.Literal(Value.Fields(var fields), var span) ->
          new Expr.MapOf(
              fields.entrySet().stream()
                  .map(it -> new Expr.Entry(it.getKey(), new Expr.Literal(it.getValue(), span)))
                  .toList(),
              span);
      default -> expr;
    };
  }

  /** Reads an expression, and returns the values that it can have. */
  Set<Name> values(Expr expr) {
    words.at(expr.span());
    return switch (unfolded(expr)) {
      case Expr.Literal literal -> {
        assign(literal, Set.of());
        yield Set.of();
      }
      case Expr.MapOf map -> {
        read(map.entries());
        yield map.entries().isEmpty() ? Set.of() : UNKNOWN;
      }
      case Expr.Path path when beginsWithWorkflow(path) -> ofWorkflow(path);
      case Expr.Path path -> below(head(path.head()), path);
      case Expr.Element element -> head(element.name());
      case Expr.Member member -> words.member(values(member.target()), member.name());
      case Expr.At at -> element(values(at.target()), at.key());
      case Expr.ListOf list -> union(list.elements());
      case Expr.Conditional(var condition, var then, var otherwise, _) -> {
        read(condition);
        yield union(List.of(then, otherwise));
      }
      case Expr.Is is -> {
        values(is.operand());
        yield Set.of();
      }
      case Expr.Binary binary -> binary(binary);
      case Expr.Call call -> call(call);
      case Expr.Lambda lambda -> lambda(lambda, UNKNOWN);
      case Expr.Unary _, Expr.Between _, Expr.Template _ -> readParts(expr);
    };
  }

  /** Reads a path that always names a field of the message, as after {@code set}. */
  Set<Name> field(Expr.Path path) {
    return below(ofMessage(path.head()), path);
  }

  /** Declares the fields of a schema, or the inputs of a workflow. */
  void declare(Name value, Kind kind, List<Schema.Field> fields) {
    for (Schema.Field field : fields) {
      Name member = words.declareMember(value, kind, field.name());
      declare(member, field.type());
      field.fallback().ifPresent(fallback -> assign(fallback, Set.of(member)));
    }
  }

  private void declare(Name value, Schema.Type type) {
    switch (type) {
      case Schema.Type.ObjectType object -> declare(value, Kind.FIELD, object.fields());
      case Schema.Type.ListType list -> {
        graph.markAsList(value);
        declare(value, list.element());
      }
      case Schema.Type.MapType map -> {
        Name entry = value.part(Kind.VALUE, "entry");
        graph.link(value, NameGraph.ANY_KEY, entry);
        declare(entry, map.value());
      }
      case Schema.Type.Scalar _, Schema.Type.Enumeration _ -> {}
    }
  }

  private boolean beginsWithWorkflow(Expr.Path path) {
    return hasWorkflows
        && path.segments().size() > 1
        && graph.isDeclared(Name.of(Kind.WORKFLOW, path.head()));
  }

  /** Reads a count such as {@code order.failed}, or a step as in {@code order.ship.runs}. */
  private Set<Name> ofWorkflow(Expr.Path path) {
    Name workflow = words.use(Kind.WORKFLOW, path.head());
    return below(path.segments().size() > 2 ? Set.of(workflow.runs()) : UNKNOWN, path);
  }

  private Set<Name> head(String text) {
    if (!result.isEmpty() && text.equals(FailIf.RESULT)) {
      words.skip(text);
      return result;
    }
    if (hasWorkflows && text.equals(Always.REPLIES) && !locals.containsKey(text)) {
      words.skip(text);
      return UNKNOWN;
    }
    Name local = locals.get(text);
    if (local != null) {
      return graph.values(words.use(local));
    }
    for (Kind kind : Kind.READABLE) {
      Name name = Name.of(kind, text);
      if (graph.isDeclared(name)) {
        graph.flow(message, name.message());
        return Set.of(words.use(name));
      }
    }
    return ofMessage(text);
  }

  Set<Name> ofMessage(String head) {
    if (head.equals("msg")) {
      words.skip(head);
      return message;
    }
    return words.member(message, head);
  }

  private Set<Name> below(Set<Name> head, Expr.Path path) {
    Set<Name> values = head;
    for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
      if (segment instanceof Expr.Segment.Name(String key)) {
        values = words.member(values, key);
      }
    }
    return values;
  }

  private Set<Name> element(Set<Name> containers, Expr key) {
    if (key instanceof Expr.Literal(Value.Text(var text), _)) {
      return words.member(containers, text);
    }
    read(key);
    Set<Name> elements = new LinkedHashSet<>();
    for (Name container : containers) {
      if (graph.isList(container) || key instanceof Expr.Literal) {
        elements.add(container);
        continue;
      }
      elements.add(graph.member(container, NameGraph.ANY_KEY).value());
      if (!graph.members(container).containsKey(NameGraph.ANY_KEY)) {
        words.escape(Set.of(container));
      }
    }
    return elements;
  }

  private Set<Name> binary(Expr.Binary binary) {
    switch (binary.operator()) {
      case COALESCE -> {
        return union(binary.operands(binary.operator()));
      }
      case AND, OR -> binary.operands(binary.operator()).forEach(this::read);
      case EQUAL, NOT_EQUAL, IN, NOT_IN, CONTAINS -> {
        if (isWrittenOut(binary.right())) {
          assign(binary.right(), values(binary.left()));
        } else if (isWrittenOut(binary.left())) {
          assign(binary.left(), values(binary.right()));
        } else {
          readParts(binary);
        }
      }
      default -> readParts(binary);
    }
    return UNKNOWN;
  }

  private static boolean isWrittenOut(Expr expr) {
    return expr instanceof Expr.Literal
        || expr instanceof Expr.ListOf
        || expr instanceof Expr.MapOf;
  }

  private Set<Name> call(Expr.Call call) {
    Name macro = words.use(Kind.MACRO, call.function());
    List<Expr> arguments = call.arguments();
    if (graph.isDeclared(macro)) {
      graph.flow(message, macro.message());
      for (int i = 0; i < arguments.size(); i++) {
        graph.flow(values(arguments.get(i)), argument(macro, i));
      }
      return graph.values(macro);
    }
    if (arguments.size() == 2 && arguments.getLast() instanceof Expr.Lambda lambda) {
      Set<Name> list = values(arguments.getFirst());
      Set<Name> results = lambda(lambda, list);
      return SELECTING.contains(call.function()) ? list : results;
    }
    if (JOINING.contains(call.function())) {
      return union(arguments);
    }
    if (SELECTING.contains(call.function()) && !arguments.isEmpty()) {
      Set<Name> list = values(arguments.getFirst());
      arguments.stream().skip(1).forEach(this::read);
      return list;
    }
    for (Expr argument : arguments) {
      switch (call.function()) {
        case "from_endpoint" -> assign(argument, Set.of(Name.id(Kind.ENDPOINT, null)));
        case "length" -> values(argument);
        case "mvel" -> code(argument);
        default -> read(argument);
      }
    }
    return UNKNOWN;
  }

  private void code(Expr argument) {
    if (argument instanceof Expr.Literal(Value.Text(var code), _)) {
      words.add(code, Set.of(), Word.Role.CODE);
    } else {
      read(argument);
    }
  }

  /** The variable that holds one argument of all calls of a macro. */
  static Name argument(Name macro, int position) {
    return macro.part(Kind.VARIABLE, "argument " + position);
  }

  private Set<Name> lambda(Expr.Lambda lambda, Set<Name> list) {
    Name scope = owner.part(Kind.VALUE, "lambda " + words.all().size());
    Name element = words.declare(scope.part(Kind.ELEMENT, lambda.name()));
    graph.flow(list, element);
    Set<Name> results = new LinkedHashSet<>();
    withLocal(element, () -> results.addAll(values(lambda.body())));
    return results;
  }

  private Set<Name> union(List<Expr> alternatives) {
    Set<Name> all = new LinkedHashSet<>();
    alternatives.forEach(alternative -> all.addAll(values(alternative)));
    return all;
  }

  private Set<Name> readParts(Expr expr) {
    SubExpressions.of(expr).forEach(this::read);
    return UNKNOWN;
  }
}
