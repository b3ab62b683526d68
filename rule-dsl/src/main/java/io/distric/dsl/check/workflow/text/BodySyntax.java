package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.text.TextReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the format of a body by its content type. Without one, its written parts decide. */
public final class BodySyntax {
  private static final Pattern JSON =
      Pattern.compile(
          "(?s)\\{\\s*(?:[\"0']|\\w+:.*}$).*|\\[\\s*[\"{\\[].*|\\[\\s*[-0-9].*]|\".*\"");
  private static final Pattern XML = Pattern.compile("(?s)<[?!\\p{L}_0].*>0*");
  private static final Pattern FORM = Pattern.compile("&?[\\w.\\[\\]-]*=\\S*|[\\w.]*=.*&\\w+=.*");
  private static final Pattern GRAPHQL =
      Pattern.compile("(?s)(?:(?:query|mutation)\\b[^{]*)?\\{\\s*(?:\\w+:\\s*)?\\w+\\s*[({].*}");

  /** A first line with separators and no spaces, or a measurement with its tags. */
  private static final Pattern DELIMITED =
      Pattern.compile("(?s)[^\\s,;|]*[,;|\\t](?:\\S+(?:[\\t\\r\\n].*)?|\\w+=.*)");

  private static final Pattern PROSE =
      Pattern.compile("(?:text/plain|text/markdown|application/octet-stream).*");

  private BodySyntax() {}

  /**
   * Returns the format of a text; empty if it has no structure.
   *
   * @param type its content type; empty if it has none
   */
  static Optional<TextFormat> of(TextPart text, String type) {
    String outline = outline(text).strip();
    if (outline.isEmpty()) {
      return Optional.empty();
    }
    if (type.contains("json") || JSON.matcher(outline).matches()) {
      return Optional.of(TextFormat.JSON);
    }
    if (PROSE.matcher(type).matches()) {
      return Optional.empty();
    }
    if (type.contains("xml") || type.contains("html") || XML.matcher(outline).matches()) {
      return Optional.of(TextFormat.XML);
    }
    if (type.contains("urlencoded") || FORM.matcher(outline).matches()) {
      return Optional.of(TextFormat.FORM);
    }
    boolean hasType = !type.isEmpty() && !type.equals(TaskText.UNKNOWN_TYPE);
    return hasType || DELIMITED.matcher(outline).matches()
        ? Optional.of(TextFormat.OTHER)
        : Optional.empty();
  }

  /**
   * Returns the content type that a task or its connection declares, or else an empty text.
   *
   * @param connections returns the settings of the connection with a name
   */
  public static String contentType(
      String type, List<Expr.Entry> params, Function<String, List<Expr.Entry>> connections) {
    List<String> names = TaskConnection.names(type, params);
    return TaskText.contentType(params)
        .orElseGet(
            () ->
                switch (names.size()) {
                  case 0 -> "";
                  case 1 -> TaskText.contentType(connections.apply(names.getFirst())).orElse("");
                  default -> TaskText.UNKNOWN_TYPE;
                });
  }

  /** Whether a body is written as XML. */
  public static boolean isXml(Expr body) {
    return TextReader.of(List.of()).text(body).choices().stream()
        .anyMatch(text -> XML.matcher(outline(text).strip()).matches());
  }

  /**
   * Returns the format of a text in a field, if it is a JSON object or list, or a GraphQL
   * operation.
   */
  static Optional<TextFormat> ofField(TextPart text) {
    String outline = outline(text).strip();
    if (outline.matches("(?s)(?:\\[\\s*)?\\{\\s*\".*|\\[\\s*\".*\"\\s*]")) {
      return Optional.of(TextFormat.JSON);
    }
    return GRAPHQL.matcher(outline).matches() ? Optional.of(TextFormat.GRAPHQL) : Optional.empty();
  }

  /** Returns the text from its first written part on, with a placeholder for each value. */
  private static String outline(TextPart text) {
    return text.leaves()
        .map(it -> it instanceof TextPart.Written(_, var sample) ? sample : TextFormat.VALUE)
        .dropWhile(it -> it.isEmpty() || it.equals(TextFormat.VALUE))
        .collect(Collectors.joining());
  }
}
