package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Confined to one thread. Finds the values that can rewrite a body of JSON or XML text. */
public final class RawBodyValues {
  /** Stands for a value in the outline of a text. */
  private static final String VALUE = "0";

  private static final Pattern JSON =
      Pattern.compile("(?s)\\{\\s*[\"0].*|\\[\\s*[\"{\\[].*|\\[\\s*[-0-9].*]|\".*\"");
  private static final Pattern XML = Pattern.compile("(?s)<[?!\\p{L}_0].*>0*");

  /**
   * A value that is not escaped.
   *
   * @param mayBeMeant for example, a secret may be stored in its escaped form
   */
  public record Finding(Fault fault, boolean mayBeMeant) {}

  private enum Format {
    JSON,
    XML,
    HTML
  }

  private final Format format;
  private final Predicate<Expr> isPlain;
  private final List<Finding> findings;

  /** Whether the JSON text so far ends inside a string. */
  private boolean isQuoted;

  /** Whether the XML text so far ends inside a CDATA section. */
  private boolean isInCdata;

  private RawBodyValues(Format format, Predicate<Expr> isPlain, List<Finding> findings) {
    this.format = format;
    this.isPlain = isPlain;
    this.findings = findings;
  }

  /**
   * Checks the body of an HTTP task, or the HTML of a mail.
   *
   * @param isPlain whether a path or call cannot give a text from outside
   */
  public static List<Finding> of(String type, List<Expr.Entry> params, Predicate<Expr> isPlain) {
    List<Finding> findings = new ArrayList<>();
    boolean isMail = type.equals("smtp.send");
    Optional<Expr> body =
        isMail
            ? TaskConnection.find(params, "html")
            : TaskConnection.find(params, "body").filter(_ -> TaskConnection.isSupportedBy(type));
    for (Expr text : body.map(TaskConnection::choices).orElse(List.of())) {
      List<Expr> parts = parts(text);
      if (parts.size() > 1 && parts.stream().anyMatch(it -> literal(it).isPresent())) {
        (isMail ? Optional.of(Format.HTML) : byOutline(parts))
            .or(() -> byHeader(params))
            .ifPresent(
                format -> parts.forEach(new RawBodyValues(format, isPlain, findings)::check));
      }
    }
    return findings;
  }

  private static List<Expr> parts(Expr text) {
    return switch (text) {
      case Expr.Template template -> template.parts();
      case Expr.Binary sum when sum.operator() == Expr.BinaryOperator.ADD ->
          sum.operands(sum.operator()).stream().flatMap(it -> parts(it).stream()).toList();
      default -> List.of(text);
    };
  }

  static Optional<String> literal(Expr part) {
    return part instanceof Expr.Literal(Value.Text(String text), _)
        ? Optional.of(text)
        : Optional.empty();
  }

  private static Optional<Format> byOutline(List<Expr> parts) {
    String outline =
        parts.stream()
            .dropWhile(it -> literal(it).isEmpty())
            .map(it -> literal(it).orElse(VALUE))
            .collect(Collectors.joining())
            .strip();
    if (JSON.matcher(outline).matches()) {
      return Optional.of(Format.JSON);
    }
    return XML.matcher(outline).matches() ? Optional.of(Format.XML) : Optional.empty();
  }

  static boolean isXml(Expr body) {
    return TaskConnection.choices(body).stream()
        .anyMatch(text -> byOutline(parts(text)).equals(Optional.of(Format.XML)));
  }

  private static Optional<Format> byHeader(List<Expr.Entry> params) {
    String type = BodyFormats.header(params).orElse("");
    if (type.contains("json")) {
      return Optional.of(Format.JSON);
    }
    return type.contains("xml") ? Optional.of(Format.XML) : Optional.empty();
  }

  private void check(Expr part) {
    switch (part) {
      case Expr.Literal _ -> literal(part).ifPresent(this::follow);
      case Expr.Template text -> text.parts().forEach(this::check);
      case Expr.Conditional _ -> TaskConnection.choices(part).forEach(this::check);
      case Expr.Binary(var operator, var left, var right, _)
          when operator == Expr.BinaryOperator.ADD || operator == Expr.BinaryOperator.COALESCE -> {
        check(left);
        check(right);
      }
      case Expr.Binary _, Expr.Unary _, Expr.Between _, Expr.Is _ -> {}
      case Expr.MapOf _, Expr.ListOf _ when format == Format.JSON && !isQuoted -> {}
      case Expr.Call call -> checkCall(call);
      default -> reportUnlessPlain(part);
    }
  }

  private void follow(String text) {
    int opened = text.lastIndexOf("<![CDATA[");
    int closed = text.lastIndexOf("]]>");
    isInCdata = opened > closed || (isInCdata && closed < 0);
    isQuoted ^= text.replaceAll("(?s)\\\\.", "").chars().filter(c -> c == '"').count() % 2 == 1;
  }

  private void checkCall(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    String function = call.function();
    if (function.equals("join")
        && arguments.size() == 2
        && arguments.getFirst() instanceof Expr.Call(var inner, var mapped, _)
        && inner.equals("map")
        && mapped.size() == 2
        && mapped.getLast() instanceof Expr.Lambda each) {
      check(each.body());
      check(arguments.getLast());
    } else if (function.equals("text") && arguments.size() == 1) {
      check(arguments.getFirst());
    } else if (function.equals(SecretCalls.FUNCTION)) {
      findings.add(new Finding(fault(call, "store the secret in its escaped form"), true));
    } else if (format == Format.JSON || !function.equals("escape_xml")) {
      reportUnlessPlain(call);
    } else if (isInCdata) {
      Fault twice =
          new Fault(
              DiagnosticCode.BODY_FORMAT,
              call.span(),
              "inside CDATA, the receiver reads an escaped & as &amp;",
              "keep escape_xml(), and remove <![CDATA[ and ]]> around it");
      findings.add(new Finding(twice, true));
    }
  }

  private void reportUnlessPlain(Expr value) {
    if (!isPlain.test(value)) {
      String hint = "write escape_xml(%s)".formatted(ExpressionPrinter.print(value));
      findings.add(
          new Finding(
              fault(value, isInCdata ? hint + " outside CDATA" : hint), format == Format.HTML));
    }
  }

  private Fault fault(Expr value, String hintForXml) {
    return new Fault(
        DiagnosticCode.RAW_VALUE_IN_BODY,
        value.span(),
        "%s is not escaped in this %s text, so its content can change the %s"
            .formatted(
                ExpressionPrinter.shown(value), format, format == Format.HTML ? "mail" : "request"),
        format == Format.JSON
            ? "write the body as a map, as in body: { note: input.note }"
            : hintForXml);
  }
}
