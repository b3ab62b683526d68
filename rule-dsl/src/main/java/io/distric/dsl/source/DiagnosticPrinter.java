package io.distric.dsl.source;

import java.util.Locale;
import java.util.Optional;

/**
 * Prints a diagnostic with its position, message, source line and hint. Marks the position in the
 * line.
 *
 * <pre>
 * rules/fraud.yaml:7:23: error R204: field 'amount' is a number, but "1000" is text
 *   7 |   when: {expr: amount &gt; "1000"}
 *     |                         ^~~~~~ write 1000 without quotes
 * </pre>
 */
public final class DiagnosticPrinter {

  /** Longer lines are shortened around the marked position. */
  private static final int WIDTH_MAX = 120;

  private DiagnosticPrinter() {}

  /** Prints a diagnostic without its source line. */
  public static String print(Diagnostic diagnostic) {
    String head = head(diagnostic);
    return diagnostic.hint().isEmpty() ? head : head + "; " + visible(diagnostic.hint());
  }

  /** Prints a diagnostic with its source line. The last line does not end with a line break. */
  public static String print(Diagnostic diagnostic, SourceText source) {
    Span span = diagnostic.span();
    Optional<String> line = line(source.text(), span.line());
    if (line.isEmpty()) {
      return print(diagnostic);
    }
    int[] points = line.get().codePoints().map(DiagnosticPrinter::visible).toArray();
    int column = Math.clamp(span.column(), 1, points.length + 1);
    int end = span.endLine() > span.line() ? points.length + 1 : span.endColumn();
    int from = Math.max(0, Math.min(column - WIDTH_MAX / 2, points.length - WIDTH_MAX));
    int to = Math.min(points.length, from + WIDTH_MAX);
    int marks = Math.clamp(end - column, 1, Math.max(1, to + 1 - column));
    String number = String.valueOf(span.line());
    String shown = new String(points, from, to - from).stripTrailing();
    return "%s\n  %s | %s\n  %s | %s^%s%s"
        .formatted(
            head(diagnostic),
            number,
            shown,
            " ".repeat(number.length()),
            " ".repeat(column - 1 - from),
            "~".repeat(marks - 1),
            diagnostic.hint().isEmpty() ? "" : " " + visible(diagnostic.hint()));
  }

  private static String visible(String text) {
    if (text.chars().allMatch(c -> c >= ' ' && c < 0x7F)) {
      return text;
    }
    return text.codePoints()
        .map(DiagnosticPrinter::visible)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /**
   * Replaces control characters by visible symbols, because a terminal would execute escape
   * sequences in a rule file.
   */
  private static int visible(int c) {
    if (c == '\t') {
      return ' ';
    }
    if (c < ' ') {
      return 0x2400 + c;
    }
    boolean changesDirection = (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
    return (c >= 0x7F && c < 0xA0) || changesDirection ? 0xFFFD : c;
  }

  private static String head(Diagnostic diagnostic) {
    Span span = diagnostic.span();
    String place = span.line() == 0 ? "" : ":" + span.line() + ":" + span.column();
    return "%s%s: %s %s: %s"
        .formatted(
            diagnostic.file(),
            place,
            diagnostic.severity().name().toLowerCase(Locale.ROOT),
            diagnostic.code(),
            visible(diagnostic.message()));
  }

  private static Optional<String> line(String text, int number) {
    int start = 0;
    for (int line = 1; line < number && start >= 0; line++) {
      start = text.indexOf('\n', start) + 1;
      if (start == 0) {
        return Optional.empty();
      }
    }
    if (number < 1) {
      return Optional.empty();
    }
    int end = text.indexOf('\n', start);
    String line = end < 0 ? text.substring(start) : text.substring(start, end);
    return Optional.of(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
  }
}
