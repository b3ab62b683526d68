package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.text.Place;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.text.TextPart.Mark;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.text.WrittenValues;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says what is wrong with a value at its place, and what to write instead. */
final class ValueFaults {
  private static final Pattern OF_URL = Pattern.compile("[/?&=]|%\\p{XDigit}{2}");
  private static final Pattern OF_HTML = Pattern.compile("[<>]|&#?\\w+;");
  private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}|<|&#?\\w+;");

  private ValueFaults() {}

  /** Checks a value in a text in which the engine escapes values. */
  static Optional<Fault> inEscaped(TextPart.Inserted value, Place place, TextFormat format) {
    if (format == TextFormat.URL && (place == Place.START || place == Place.HOST)) {
      return fault(
          DiagnosticCode.UNESCAPABLE_VALUE,
          value,
          "stands before the path of the URL, so it can choose the server or the whole path",
          instead(TextReader.RAW, value, " if it may; else write the host and a / before it"));
    }
    if (place == Place.CODE || place == Place.CDATA) {
      return inTag(value);
    }
    Expr shown = value.expr() instanceof Expr.Element ? value.meant() : value.expr();
    return value.mark() == Mark.NONE && hidesText(shown, format) ? hidden(value) : Optional.empty();
  }

  static Optional<Fault> wholeHtml(TextPart.Inserted value) {
    return fault(
        DiagnosticCode.UNESCAPABLE_VALUE,
        value,
        "is the whole HTML, so it can contain any tag",
        instead(
            TextReader.RAW, value, " if it may; else put it into a tag, as in \"<p>${…}</p>\""));
  }

  private static Optional<Fault> inTag(TextPart.Inserted value) {
    return fault(
        DiagnosticCode.UNESCAPABLE_VALUE,
        value,
        "stands in a tag, script or style, where escaping does not keep it a value",
        "move it into the text or into a quoted attribute, declare it as a number or an enum, or"
            + " mark it with raw(…)");
  }

  /** Whether a function or a selection gets a text that the author has built from values. */
  private static boolean hidesText(Expr value, TextFormat format) {
    if (format != TextFormat.URL && format != TextFormat.HTML) {
      return false;
    }
    Pattern syntax = format == TextFormat.URL ? OF_URL : OF_HTML;
    List<Expr> open = new ArrayList<>(List.of(value));
    while (!open.isEmpty()) {
      Expr next = open.removeLast();
      List<Expr> parts = WrittenValues.sources(next);
      String function = next instanceof Expr.Call call ? call.function() : "";
      boolean joins =
          next instanceof Expr.Template
              || (next instanceof Expr.Binary sum && sum.operator() == Expr.BinaryOperator.ADD);
      if ((joins && parts.stream().anyMatch(it -> contains(it, syntax)))
          || (function.equals("replace") && contains(parts.getLast(), ESCAPE))
          || (function.equals(TextReader.ESCAPE) && format == TextFormat.HTML)
          || function.equals(TextReader.RAW)) {
        return true;
      }
      open.addAll(parts);
    }
    return false;
  }

  private static boolean contains(Expr part, Pattern syntax) {
    return part instanceof Expr.Literal(Value.Text(var text), _) && syntax.matcher(text).find();
  }

  private static Optional<Fault> hidden(TextPart.Inserted value) {
    return fault(
        DiagnosticCode.MIXED_TEXT,
        value,
        "mixes written text with values, so they cannot be escaped",
        "write the text with ${…} around each value, and apply functions only to the values; or"
            + " mark the whole with raw(…)");
  }

  /** Checks a value in a text in which the engine changes nothing. */
  static Optional<Fault> inBody(TextPart.Inserted value, Place place, TextFormat format) {
    if (format == TextFormat.SQL) {
      return fault(
          DiagnosticCode.VALUE_IN_SQL,
          value,
          "becomes a part of the SQL statement, so its text can change the statement",
          "write ? in its place, without quotes, and pass it in values: [%s]"
              .formatted(ExpressionPrinter.print(value.expr())));
    }
    if (format == TextFormat.XML && place == Place.CODE) {
      return inTag(value);
    }
    if (format == TextFormat.XML && value.mark() == Mark.ESCAPED) {
      return place == Place.CDATA
          ? fault(
              DiagnosticCode.BODY_FORMAT,
              value,
              "stands inside CDATA, so the receiver reads an escaped & as &amp;",
              "keep escape_xml(), and remove <![CDATA[ and ]]> around it")
          : Optional.empty();
    }
    return fault(
        DiagnosticCode.RAW_VALUE_IN_BODY,
        value,
        "is not escaped in this structured text, so its content can add or change fields",
        switch (format) {
          case JSON -> "write a map in place of the text, as in { note: input.note }";
          case FORM -> "write a map in place of the text, as in form: { note: input.note }";
          case GRAPHQL -> "write a variable such as $id in its place, and pass it in variables";
          case XML ->
              instead(TextReader.ESCAPE, value, place == Place.CDATA ? ", outside CDATA" : "");
          default -> "declare it as a number or an enum, or escape it and mark it with raw(…)";
        });
  }

  private static String instead(String function, TextPart.Inserted value, String advice) {
    return FixHint.INSTEAD.of(function + "(" + ExpressionPrinter.print(value.expr()) + ")")
        + advice;
  }

  static Optional<Fault> fault(
      DiagnosticCode code, TextPart.Inserted value, String predicate, String hint) {
    // The element of a joined list has no name in the source.
    Expr expr = value.expr();
    boolean isJoined = expr instanceof Expr.Element(var name, _) && name.equals(TextReader.ELEMENT);
    return Optional.of(
        isJoined && value.meant() instanceof Expr.At element
            ? new Fault(
                code,
                expr.span(),
                "an element of " + ExpressionPrinter.shown(element.target()) + " " + predicate,
                "change each element with map(…), or mark the joined text with raw(…)")
            : new Fault(code, expr.span(), ExpressionPrinter.shown(expr) + " " + predicate, hint));
  }
}
