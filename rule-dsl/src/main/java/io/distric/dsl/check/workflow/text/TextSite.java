package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.text.WrittenValues;
import io.distric.dsl.value.Builtin;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A rule, or a step of a workflow, as the place of expressions.
 *
 * @param types returns the declared type of a path
 */
public record TextSite(
    DeclarationKind kind,
    String id,
    TextReader reader,
    Function<List<Expr.Segment>, Optional<Schema.Type>> types) {

  /** Creates the site of a step or undo, in a workflow that has its constants. */
  public static TextSite of(Workflow workflow, String step) {
    return new TextSite(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        TextReader.of(workflow, step),
        path -> type(workflow, path));
  }

  TextSite withElement(String name, Expr list) {
    return new TextSite(kind, id, reader.withElement(name, list), types);
  }

  private static Optional<Schema.Type> type(Workflow workflow, List<Expr.Segment> path) {
    if (path.size() < 2) {
      return Optional.empty();
    }
    if (path.getFirst().equals(new Expr.Segment.Name("input"))) {
      // An instance with an input of another type runs if the author has turned the check off.
      Options options = workflow.taskDefaults();
      return options.find(Options.STRICT_INPUT).isEmpty() || options.isSet(Options.STRICT_INPUT)
          ? FieldPaths.type(workflow.inputs(), path.subList(1, path.size()))
          : Optional.empty();
    }
    String field = path.get(1) instanceof Expr.Segment.Name(var name) ? name : "";
    if (path.getFirst().equals(new Expr.Segment.Name("instance")) && field.equals("id")) {
      return Optional.of(new Schema.Type.Enumeration(List.of()));
    }
    Step step =
        workflow.allSteps().stream()
            .filter(it -> path.getFirst().equals(new Expr.Segment.Name(it.id())))
            .findFirst()
            .orElse(null);
    if (step instanceof Step.Wait pause && field.equals("result")) {
      return FieldPaths.type(pause.answer().payload(), path.subList(2, path.size()));
    }
    return step instanceof Step.Repeat && field.equals("round")
        ? Optional.of(Schema.Type.Scalar.INT)
        : Optional.empty();
  }

  /**
   * Whether a value cannot contain a separator: a number, boolean, time, or word of an enum.
   *
   * @param value a result of {@link TextReader#meant}
   */
  public boolean isHarmless(Expr value) {
    return switch (value) {
      case Expr.Literal(var literal, _) -> isHarmless(Kind.of(literal));
      case Expr.Unary _, Expr.Between _, Expr.Is _ -> true;
      case Expr.Binary binary ->
          switch (binary.operator()) {
            // A sum with a number or a time is no text.
            case ADD -> binary.operands().stream().anyMatch(this::isNoText);
            case COALESCE -> binary.operands().stream().allMatch(this::isHarmless);
            default -> true;
          };
      case Expr.Conditional _ -> WrittenValues.sources(value).stream().allMatch(this::isHarmless);
      case Expr.Call call -> isHarmless(call);
      default ->
          type(value)
              .filter(it -> it instanceof Schema.Type.Enumeration || isHarmless(Kind.of(it)))
              .isPresent();
    };
  }

  private boolean isHarmless(Expr.Call call) {
    Builtin function = Builtin.named(call.function()).orElse(Builtin.JSON);
    return switch (function) {
      case DATE, SUM, AVG -> true;
      case MIN, MAX -> call.arguments().stream().anyMatch(this::isNoText);
      case LOWER, UPPER, TRIM, TEXT, SUBSTRING -> isHarmless(call.arguments().getFirst());
      default ->
          isHarmless(Kind.of(function))
              || (!function.takesLambda()
                  && function != Builtin.JSON
                  && call.arguments().stream()
                      .allMatch(it -> isHarmless(it) || reader.isWritten(it)));
    };
  }

  private static boolean isHarmless(Kind kind) {
    return kind.isOneOf(Kind.NUMBER, Kind.BOOLEAN) || kind.isTemporal();
  }

  private boolean isNoText(Expr value) {
    return isHarmless(value)
        && type(value).filter(Schema.Type.Enumeration.class::isInstance).isEmpty()
        && !(value instanceof Expr.Call call
            && Builtin.named(call.function()).map(Kind::of).equals(Optional.of(Kind.TEXT)));
  }

  /** Whether a value is declared as an enum with a word that contains a separator. */
  public boolean hasSigns(Expr value) {
    return type(value).orElse(null) instanceof Schema.Type.Enumeration(var words)
        && !words.stream().allMatch(word -> word.matches("[\\p{L}\\w -]+"));
  }

  /** Whether a value is a list or map, which a template inserts as JSON. */
  boolean isJson(Expr value) {
    Optional<Kind> given =
        value instanceof Expr.Call call
            ? Builtin.named(call.function()).map(Kind::of)
            : type(value).map(Kind::of);
    return value instanceof Expr.MapOf
        || value instanceof Expr.ListOf
        || given.filter(it -> it.isOneOf(Kind.LIST, Kind.MAP)).isPresent();
  }

  private Optional<Schema.Type> type(Expr value) {
    return path(value).flatMap(types);
  }

  /** Returns the path that an expression reads, with any element as the first. */
  private static Optional<List<Expr.Segment>> path(Expr value) {
    return switch (value) {
      case Expr.Path path -> Optional.of(path.segments());
      case Expr.Member(var target, var name, _) ->
          path(target).map(it -> longer(it, new Expr.Segment.Name(name)));
      // The type of a path with [*] is already that of one element.
      case Expr.At(Expr.Path list, _, _, _) when list.segments().contains(Expr.Segment.Any.ANY) ->
          path(list);
      case Expr.At at -> path(at.target()).map(it -> longer(it, new Expr.Segment.Index(0)));
      case Expr.Call call when List.of("filter", "sort", "slice").contains(call.function()) ->
          path(call.arguments().getFirst());
      default -> Optional.empty();
    };
  }

  private static List<Expr.Segment> longer(List<Expr.Segment> path, Expr.Segment last) {
    return Stream.concat(path.stream(), Stream.of(last)).toList();
  }
}
