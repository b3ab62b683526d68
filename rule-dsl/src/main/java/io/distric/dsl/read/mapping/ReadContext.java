package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.expression.ExpressionParser;
import io.distric.dsl.read.expression.JsonPointer;
import io.distric.dsl.read.expression.Literals;
import io.distric.dsl.read.expression.ParserLimits;
import io.distric.dsl.read.expression.StepDepth;
import io.distric.dsl.read.yaml.InvisibleCharacters;
import io.distric.dsl.read.yaml.TextPosition;
import io.distric.dsl.read.yaml.YamlLosses;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.IsoDurations;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads single values and reports errors for all readers of one source. Confined to one thread. */
public final class ReadContext {

  private static final BigDecimal INT_MIN = BigDecimal.valueOf(Integer.MIN_VALUE);
  private static final BigDecimal INT_MAX = BigDecimal.valueOf(Integer.MAX_VALUE);

  private final Diagnostics diagnostics;
  private final ExpressionParser expressions;
  private final PendingComments comments = new PendingComments();

  public ReadContext(Diagnostics diagnostics, ParserLimits limits) {
    this.diagnostics = diagnostics;
    this.expressions = new ExpressionParser(limits);
  }

  boolean isJson() {
    return FileFormat.ofFile(diagnostics.file()).orElse(FileFormat.DSL) == FileFormat.JSON;
  }

  PendingComments comments() {
    return comments;
  }

  /**
   * If a member of a JSON object is a comment ({@code "//"} or <code>"//KEY"</code>), stores it and
   * returns true.
   */
  boolean takeComment(Node.Member member) {
    if (!member.key().startsWith("//")) {
      return false;
    }
    List<String> lines = new ArrayList<>();
    for (Node part : member.value().elements()) {
      if (part instanceof Node.Scalar(Value.Text(String text), _, _)) {
        text.lines().map(String::stripTrailing).forEach(lines::add);
        // String.lines() returns no line for an empty text.
        lines.addAll(text.isEmpty() ? List.of("") : List.of());
      }
    }
    String own = member.value().pointer().path();
    String around = own.substring(0, own.length() - member.key().length() - 1);
    comments.add(
        member.key().equals("//") ? around : around + "/" + member.key().substring(2), lines);
    return true;
  }

  void error(DiagnosticCode code, Node at, String message, String hint) {
    // An invalid constant was already reported at this position.
    if (diagnostics.isBrokenAt(at.span())) {
      return;
    }
    diagnostics.error(code, at.span(), at.pointer().toString(), message, hint);
  }

  void error(DiagnosticCode code, Span span, JsonPointer pointer, String message, String hint) {
    diagnostics.error(code, span, pointer.toString(), message, hint);
  }

  void warning(DiagnosticCode code, Node at, String message, String hint) {
    diagnostics.warning(code, at.span(), at.pointer().toString(), message, hint);
  }

  /** Reports a warning about a part of a file in the rule language. */
  public void warning(DiagnosticCode code, Span span, String message, String hint) {
    diagnostics.warning(code, span, "", message, hint);
  }

  void wrongShape(Node at, String key, String expected) {
    String text =
        switch (at) {
          case Node.Scalar(Value.Text(String value), _, _) -> value;
          case Node.Fields fields when !fields.members().isEmpty() ->
              fields.members().getFirst().key();
          default -> "";
        };
    error(
        DiagnosticCode.WRONG_SHAPE,
        at,
        key + " is " + at.kind() + ", expected " + expected,
        InvisibleCharacters.hint(text));
  }

  /** Reads the elements of a list. Reports a node that is not a list, and returns an empty list. */
  <T> List<T> list(Node node, String key, String expected, Function<Node, Optional<T>> read) {
    if (!(node instanceof Node.Items items)) {
      wrongShape(node, key, expected);
      return List.of();
    }
    return items.elements().stream().flatMap(element -> read.apply(element).stream()).toList();
  }

  /** Applies the limit of {@link StepDepth}. */
  public Workflow limited(Workflow workflow) {
    return StepDepth.limited(workflow, diagnostics);
  }

  void report(Optional<YamlLosses.Loss> loss, Node at) {
    loss.ifPresent(it -> warning(DiagnosticCode.YAML_LOSS, at, it.message(), it.hint()));
  }

  Expr expression(Node.Scalar text) {
    report(YamlLosses.ofExpression(embedded(text).text(), text.placement()), text);
    return expressions.expression(embedded(text), diagnostics);
  }

  Expr template(Node.Scalar text) {
    return expressions.template(embedded(text), diagnostics);
  }

  /** Reads the path of a field. After an error, returns the path {@code ?}. */
  Expr.Path path(Node node, String key) {
    if (node instanceof Node.Scalar scalar && scalar.value() instanceof Value.Text) {
      return expressions.path(embedded(scalar), diagnostics);
    }
    wrongShape(node, key, "the path of a field, such as user.country");
    return new Expr.Path(List.of(new Expr.Segment.Name("?")), node.span());
  }

  /** Reads a path from a key. */
  Expr.Path path(Node.Member member) {
    ExpressionParser.Embedded text =
        new ExpressionParser.Embedded(
            member.key(), TextPosition.inexact(member.keySpan()), member.value().pointer());
    return expressions.path(text, diagnostics);
  }

  Schema.Type type(Node.Scalar text) {
    return expressions.type(embedded(text), diagnostics);
  }

  Optional<Decision.Column> column(Node.Scalar type) {
    return expressions.column(embedded(type), diagnostics);
  }

  String text(Node node, String key) {
    if (node instanceof Node.Scalar(Value.Text(String text), _, _)) {
      return text;
    }
    boolean single =
        node instanceof Node.Written
            || (node instanceof Node.Scalar s && !(s.value() instanceof Value.Null));
    String hint = single ? "put it in quotes" : "";
    error(DiagnosticCode.WRONG_SHAPE, node, key + " is " + node.kind() + ", expected a text", hint);
    return "";
  }

  /** Reads a name. An empty name only causes a warning, because existing catalogs contain some. */
  public String name(Node node, String key) {
    String name = text(node, key);
    if (node instanceof Node.Scalar(Value.Text _, _, _)) {
      warnIfEmpty(name, key, node.span(), node.pointer());
    }
    return name;
  }

  /** Warns if a key that is used as a name is empty. */
  public void warnIfEmpty(Node.Member member, String what) {
    warnIfEmpty(member.key(), "the name of " + what, member.keySpan(), member.value().pointer());
  }

  public void warnIfEmpty(String name, String key, Span span, JsonPointer pointer) {
    if (name.isBlank()) {
      diagnostics.warning(
          DiagnosticCode.BAD_VALUE, span, pointer.toString(), key + " is empty", "write a name");
    }
  }

  /** Reads one of several words. Returns empty after an error. */
  Optional<String> word(Node node, String key, Collection<String> words) {
    String word = text(node, key);
    if (words.contains(word)) {
      return Optional.of(word);
    }
    if (word.isEmpty()) {
      warnOfDefault(node, key, "write " + String.join(" or ", words) + ", or leave the key out");
    } else {
      error(
          DiagnosticCode.BAD_VALUE,
          node,
          key + " is '" + word + "', expected " + String.join(" or ", words),
          Suggestion.hint(word, words));
    }
    return Optional.empty();
  }

  /**
   * Warns of an empty word, which means the default. It is not an error, because existing catalogs
   * contain some.
   */
  void warnOfDefault(Node node, String key, String hint) {
    if (node instanceof Node.Scalar(Value.Text _, _, _)) {
      warning(DiagnosticCode.BAD_VALUE, node, key + " is empty, which means the default", hint);
    }
  }

  public List<String> names(Node node, String key) {
    if (!(node instanceof Node.Items items)) {
      return List.of(name(node, key));
    }
    return items.elements().stream().map(e -> name(e, "an element of " + key)).toList();
  }

  public boolean bool(Node node, String key) {
    if (node instanceof Node.Scalar(Value.Bool(boolean value), _, _)) {
      return value;
    }
    wrongShape(node, key, "true or false");
    return false;
  }

  /** Reads an integer in a range. Returns the minimum after an error. */
  public int integer(Node node, String key, int min, int max) {
    if (!(node instanceof Node.Scalar(Value.Num(BigDecimal number), _, _)) || number.scale() > 0) {
      wrongShape(node, key, "an integer");
      return min;
    }
    if (number.compareTo(INT_MIN) < 0 || number.compareTo(INT_MAX) > 0) {
      wrongShape(node, key, "an integer from " + min + " to " + max);
      return min;
    }
    int value = number.intValueExact();
    if (value >= min && value <= max) {
      return value;
    }
    String range = max == Integer.MAX_VALUE ? "at least " + min : "from " + min + " to " + max;
    error(DiagnosticCode.BAD_VALUE, node, key + " is " + value + ", but must be " + range, "");
    return min;
  }

  /** Reads a duration that is longer than 0. */
  public Duration duration(Node node, String key) {
    if (node instanceof Node.Written(Expr.Literal(Value.Length(Duration length), _), _)) {
      return positive(length, node, key, Times.spell(length));
    }
    if (!(node instanceof Node.Scalar(Value.Text(String text), _, _))) {
      error(
          DiagnosticCode.WRONG_SHAPE,
          node,
          key + " is " + node.kind() + ", expected a duration",
          "write it with its unit: 250ms, 30s, 5m, 2h, 7d");
      return Duration.ZERO;
    }
    Optional<Duration> duration = Times.length(text).filter(Literals::isCountable);
    if (duration.isEmpty()) {
      error(
          DiagnosticCode.BAD_VALUE,
          node,
          key + " is \"" + text + "\", which is not a duration",
          IsoDurations.hasMonths(text)
              ? IsoDurations.MONTHS_HINT
              : "write it with its unit: 250ms, 30s, 5m, 2h, 7d, 1h30m");
      return Duration.ZERO;
    }
    return positive(duration.get(), node, key, text);
  }

  private Duration positive(Duration length, Node node, String key, String shown) {
    if (!length.isPositive()) {
      error(
          DiagnosticCode.BAD_VALUE, node, key + " is " + shown + ", but must be longer than 0", "");
    }
    return length;
  }

  private static ExpressionParser.Embedded embedded(Node.Scalar scalar) {
    String text = scalar.value() instanceof Value.Text(String value) ? value : "";
    return new ExpressionParser.Embedded(text, scalar.placement(), scalar.pointer());
  }
}
