package io.distric.dsl.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.text.TextPart.Mark;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Divides the expressions at one place of a rule or workflow into their parts. Immutable. */
public final class TextReader {
  /** The name of the function that marks a value as the author's text. */
  public static final String RAW = "raw";

  /** The name of the function that escapes a value for XML and HTML. */
  public static final String ESCAPE = "escape_xml";

  /** The name for the element of a joined list. */
  public static final String ELEMENT = "element";

  private final WrittenValues written;

  /** The definitions of variables, and of the elements of loops. */
  private final Map<String, Expr> names;

  /** The elements of the surrounding lambdas. */
  private final Map<String, Expr> elements;

  private TextReader(WrittenValues written, Map<String, Expr> names, Map<String, Expr> elements) {
    this.written = written;
    this.names = names;
    this.elements = elements;
  }

  /** Creates a reader for constants, each of which follows those that it reads. */
  public static TextReader of(List<Expr.Entry> constants) {
    return new TextReader(new WrittenValues(constants, List.of()), Map.of(), Map.of());
  }

  /** Creates the reader for a step or undo of a workflow that has its constants. */
  public static TextReader of(Workflow workflow, String step) {
    List<Expr.Entry> constants = new ArrayList<>(workflow.constants());
    if (!workflow.configuration().isEmpty()) {
      constants.add(
          new Expr.Entry(
              "configuration", new Expr.MapOf(workflow.configuration(), workflow.span())));
    }
    List<Step> steps = workflow.allSteps();
    List<String> hidden = new ArrayList<>(List.of("input", "message", "instance", "error"));
    steps.forEach(it -> hidden.add(it.id()));
    TextReader reader = new TextReader(new WrittenValues(constants, hidden), Map.of(), Map.of());
    for (Step outer : steps) {
      if (outer instanceof Step.Foreach loop
          && Step.all(loop.steps()).stream().anyMatch(inner -> hasId(inner, step))) {
        reader = reader.withName(loop.as(), first(loop.in()));
      }
    }
    return reader;
  }

  private static boolean hasId(Step step, String id) {
    return step.id().equals(id)
        || (step instanceof Step.Task task
            && task.undo().filter(undo -> undo.id().equals(id)).isPresent());
  }

  /** Returns the reader for the expressions behind the definition of a variable. */
  public TextReader withName(String name, Expr value) {
    Map<String, Expr> more = new HashMap<>(names);
    more.put(name, meant(value));
    return new TextReader(written, more, elements);
  }

  /** Returns the reader for the body of a lambda. */
  public TextReader withElement(String name, Expr list) {
    Map<String, Expr> more = new HashMap<>(elements);
    more.put(name, meant(first(list)));
    return new TextReader(written, names, more);
  }

  private static Expr first(Expr list) {
    return new Expr.At(list, new Expr.Literal(Value.Num.of(0), list.span()), list.span());
  }

  /** Replaces the variables and elements in an expression by their definitions. */
  public Expr meant(Expr expr) {
    if (names.isEmpty() && elements.isEmpty()) {
      return expr;
    }
    return switch (expr) {
      case Expr.Element(var name, _) -> elements.getOrDefault(name, expr);
      case Expr.Path path when names.containsKey(path.head()) -> {
        Expr value = names.getOrDefault(path.head(), path);
        for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
          value =
              segment instanceof Expr.Segment.Name(var name)
                  ? new Expr.Member(value, name, path.span())
                  : first(value);
        }
        yield value;
      }
      case Expr.Lambda(var name, var body, var span) -> {
        Map<String, Expr> others = new HashMap<>(elements);
        others.remove(name);
        yield new Expr.Lambda(name, new TextReader(written, names, others).meant(body), span);
      }
      default -> ExpressionRewriter.parts(expr, this::meant);
    };
  }

  /** Whether only the author decides which values an expression can have. */
  public boolean isWritten(Expr expr) {
    return written.has(meant(expr));
  }

  /** Returns the texts that a written expression can give, or that its lists and maps contain. */
  public List<String> texts(Expr expr) {
    return written.texts(meant(expr));
  }

  /** Divides an expression that is a whole text. So a sum joins texts, and adds no numbers. */
  public TextPart text(Expr expr) {
    return read(expr, true);
  }

  private TextPart part(Expr expr) {
    return read(expr, false);
  }

  private TextPart read(Expr expr, boolean isText) {
    if (expr instanceof Expr.Conditional(var condition, var then, var otherwise, _)) {
      return new TextPart.Choice(condition, read(then, isText), read(otherwise, isText));
    }
    if (expr instanceof Expr.Template(var parts, _)) {
      return new TextPart.Sequence(parts.stream().map(this::part).toList());
    }
    if (isWritten(expr)) {
      Value sample = Functions.text(written.sample(meant(expr)));
      return new TextPart.Written(expr, sample instanceof Value.Text(var text) ? text : "");
    }
    return switch (expr) {
      case Expr.Binary(var operator, var left, var right, var span)
          when operator == BinaryOperator.COALESCE -> {
        Expr orNull =
            new Expr.Binary(operator, left, new Expr.Literal(Value.Null.NULL, span), span);
        Expr isGiven = new Expr.Is(orNull, Expr.Presence.NULL, true, span);
        yield new TextPart.Choice(isGiven, read(left, isText), read(right, isText));
      }
      case Expr.Binary sum when sum.operator() == BinaryOperator.ADD -> {
        List<TextPart> parts = sum.operands().stream().map(this::part).toList();
        yield isText || parts.stream().anyMatch(this::isText)
            ? new TextPart.Sequence(parts)
            : value(expr, Mark.NONE);
      }
      case Expr.Call call when !call.arguments().isEmpty() -> call(call);
      default -> value(expr, Mark.NONE);
    };
  }

  /** A text such as "1d" does not count, because a sum can add it to a time. */
  private boolean isText(TextPart part) {
    return switch (part) {
      case TextPart.Written(var expr, _) ->
          Functions.durationOrSame(written.sample(meant(expr))) instanceof Value.Text;
      case TextPart.Inserted value -> value.mark() != Mark.NONE;
      case TextPart.Choice _ -> part.choices().stream().anyMatch(this::isText);
      case TextPart.Sequence _, TextPart.Joined _ -> true;
    };
  }

  private TextPart call(Expr.Call call) {
    Expr first = call.arguments().getFirst();
    return switch (call.function()) {
      case RAW -> value(call, Mark.RAW);
      case ESCAPE -> value(call, isMarked(first, Mark.RAW) ? Mark.RAW : Mark.ESCAPED);
      case "text" -> part(first);
      case "join" -> joined(first, part(call.arguments().getLast()));
      // Authors replace the escaped line breaks by a tag.
      case "replace" ->
          isMarked(first, Mark.ESCAPED) && isWritten(call.arguments().getLast())
              ? value(call, Mark.ESCAPED)
              : value(call, Mark.NONE);
      default -> value(call, Mark.NONE);
    };
  }

  private boolean isMarked(Expr expr, Mark mark) {
    return part(expr) instanceof TextPart.Inserted value && value.mark() == mark;
  }

  private TextPart joined(Expr list, TextPart separator) {
    if (list instanceof Expr.ListOf(var all, _)) {
      List<TextPart> parts = new ArrayList<>();
      all.forEach(element -> parts.addAll(List.of(separator, part(element))));
      return new TextPart.Sequence(parts.stream().skip(1).toList());
    }
    if (list instanceof Expr.Call(var function, var arguments, _)
        && function.equals("map")
        && arguments.getLast() instanceof Expr.Lambda(var name, var body, _)) {
      Expr mapped = arguments.getFirst();
      return new TextPart.Joined(mapped, name, withElement(name, mapped).part(body), separator);
    }
    TextPart each = withElement(ELEMENT, list).part(new Expr.Element(ELEMENT, list.span()));
    return new TextPart.Joined(list, ELEMENT, each, separator);
  }

  private TextPart value(Expr expr, Mark mark) {
    return new TextPart.Inserted(expr, meant(expr), mark);
  }
}
