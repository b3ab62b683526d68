package io.distric.dsl.read.yaml;

import io.distric.dsl.source.Span;

/**
 * The position of a text in its YAML or JSON file. It is used to mark errors inside an expression
 * at the right place of the file.
 *
 * @param whole the text with its quotes
 * @param exact whether line and column can be computed; if not, errors mark the whole text
 * @param line line of the text's first character
 * @param column column of the text's first character
 * @param indent columns before each further line
 * @param written the source of a YAML text with several lines, or below {@code |} or {@code >};
 *     else empty
 */
public record TextPosition(
    Span whole, boolean exact, int line, int column, int indent, String written) {

  /** The position of a text that is a whole file. */
  public static final TextPosition START =
      new TextPosition(new Span(1, 1, 1, 1), true, 1, 1, 0, "");

  public static TextPosition inexact(Span whole) {
    return new TextPosition(whole, false, 0, 0, 0, "");
  }

  /**
   * Returns the position of a text on one line.
   *
   * @param whole with its quotes
   * @param length of the text without escapes, in the units of the columns. If it differs from the
   *     length in the file, the position is not exact.
   * @param quotes number of quote characters before the text
   */
  static TextPosition of(Span whole, int length, int quotes) {
    boolean plainly =
        whole.line() == whole.endLine()
            && whole.endColumn() - whole.column() == length + 2 * quotes;
    return plainly
        ? new TextPosition(whole, true, whole.line(), whole.column() + quotes, 0, "")
        : inexact(whole);
  }

  /**
   * Returns the position of a part of the text in the file. Lines start from 1 and columns from 0,
   * as in ANTLR.
   */
  public Span span(int fromLine, int fromColumn, int toLine, int toColumn) {
    if (!exact) {
      return whole;
    }
    return new Span(
        line + fromLine - 1,
        columnAt(fromLine, fromColumn),
        line + toLine - 1,
        columnAt(toLine, toColumn));
  }

  TextPosition with(String source) {
    return new TextPosition(whole, exact, line, column, indent, source);
  }

  private int columnAt(int atLine, int atColumn) {
    return atLine == 1 ? column + atColumn : indent + 1 + atColumn;
  }
}
