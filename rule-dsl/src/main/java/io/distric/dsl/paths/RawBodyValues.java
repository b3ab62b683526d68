package io.distric.dsl.paths;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
   * @param isSecret no function can escape a secret, but it may be stored in its escaped form
   */
  public record Finding(Fault fault, boolean isSecret) {}

  private enum Format {
    JSON,
    XML
  }

  private final Format format;
  private final Predicate<Expr> isPlain;
  private final List<Finding> findings;

  /** Whether the JSON text so far ends inside a string. */
  private boolean isQuoted;

  private RawBodyValues(Format format, Predicate<Expr> isPlain, List<Finding> findings) {
    this.format = format;
    this.isPlain = isPlain;
    this.findings = findings;
  }

  /**
   * Checks the body of an HTTP task.
   *
   * @param isPlain whether a path or call cannot give a text from outside
   */
  public static List<Finding> of(String type, List<Expr.Entry> params, Predicate<Expr> isPlain) {
    List<Finding> findings = new ArrayList<>();
    Optional<Expr> body =
        TaskConnection.find(params, "body").filter(_ -> TaskConnection.isSupportedBy(type));
    for (Expr text : body.map(TaskConnection::choices).orElse(List.of())) {
      List<Expr> parts = parts(text);
      if (parts.size() > 1 && parts.stream().anyMatch(it -> literal(it).isPresent())) {
        byOutline(parts)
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

  private static Optional<String> literal(Expr part) {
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

  /** Returns the written header {@code Content-Type} in lower case, or an empty text. */
  public static String contentType(List<Expr.Entry> params) {
    if (!(TaskConnection.find(params, "headers").orElse(null) instanceof Expr.MapOf headers)) {
      return "";
    }
    return headers.entries().stream()
        .filter(it -> it.key().equalsIgnoreCase("Content-Type"))
        .flatMap(it -> literal(it.value()).stream())
        .collect(Collectors.joining())
        .toLowerCase(Locale.ROOT);
  }

  private static Optional<Format> byHeader(List<Expr.Entry> params) {
    String type = contentType(params);
    if (type.contains("json")) {
      return Optional.of(Format.JSON);
    }
    return type.contains("xml") ? Optional.of(Format.XML) : Optional.empty();
  }

  private void check(Expr part) {
    switch (part) {
      case Expr.Literal _ -> literal(part).ifPresent(this::followQuotes);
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

  private void followQuotes(String text) {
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
    } else if (!(format == Format.XML && function.equals("escape_xml"))) {
      reportUnlessPlain(call);
    }
  }

  private void reportUnlessPlain(Expr value) {
    if (!isPlain.test(value)) {
      String hint = "write escape_xml(%s)".formatted(ExpressionPrinter.print(value));
      findings.add(new Finding(fault(value, hint), false));
    }
  }

  private Fault fault(Expr value, String hintForXml) {
    return new Fault(
        DiagnosticCode.RAW_VALUE_IN_BODY,
        value.span(),
        "%s is not escaped in this %s text, so its content can change the request"
            .formatted(ExpressionPrinter.shown(value), format),
        format == Format.JSON
            ? "write the body as a map, as in body: { note: input.note }"
            : hintForXml);
  }
}
