package io.distric.dsl.editor;

import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Converts between offsets in a text and positions by line. Editors count lines and UTF-16 units
 * from 0, while {@link Span} counts lines and code points from 1. Positions outside the text are
 * moved to its beginning or end.
 */
public final class TextLines {

  private final String text;
  private final int[] starts;

  /** Finds the lines of a text. */
  public TextLines(String text) {
    this.text = text;
    IntStream ends = IntStream.range(0, text.length()).filter(i -> isLineEnd(text, i));
    this.starts = IntStream.concat(IntStream.of(0), ends.map(i -> i + 1)).toArray();
  }

  /** Whether the unit at an index ends a line. In CRLF, only the line feed does. */
  private static boolean isLineEnd(String text, int i) {
    char unit = text.charAt(i);
    return unit == '\n' || (unit == '\r' && (i + 1 == text.length() || text.charAt(i + 1) != '\n'));
  }

  /** The line of an offset, from 0. */
  public int line(int offset) {
    int found = Arrays.binarySearch(starts, Math.clamp(offset, 0, text.length()));
    return found >= 0 ? found : -found - 2;
  }

  /** The distance of an offset from the beginning of its line, in UTF-16 units. */
  public int character(int offset) {
    return Math.clamp(offset, 0, text.length()) - starts[line(offset)];
  }

  /** The offset of a line and a UTF-16 unit in it, both from 0; at most the end of the line. */
  public int offset(int line, int character) {
    if (line >= starts.length) {
      return text.length();
    }
    int start = starts[Math.max(0, line)];
    return Math.min(start + Math.max(0, character), contentEnd(Math.max(0, line)));
  }

  /** The offset of the line break behind an offset. */
  int endOfLine(int offset) {
    return contentEnd(line(offset));
  }

  /** Where the line of an offset begins, and each line above it with a smaller indent. */
  List<Integer> enclosing(int offset) {
    List<Integer> found = new ArrayList<>();
    int indent = Integer.MAX_VALUE;
    for (int line = line(offset); line >= 0 && indent > 0; line--) {
      String content = text.substring(starts[line], contentEnd(line));
      int own = content.length() - content.stripLeading().length();
      if (own < indent && (found.isEmpty() || !content.isBlank())) {
        indent = own;
        found.add(starts[line] + own);
      }
    }
    return found;
  }

  /** The position of a span. */
  public TextRange place(Span span) {
    if (span.line() <= 0) {
      return TextRange.NONE;
    }
    int start = offset(span.line(), span.column(), 0);
    int end = offset(span.endLine(), span.endColumn(), start);
    return new TextRange(start, end);
  }

  /**
   * The position of a span. An empty span is extended to the end of its word, so that it is
   * visible.
   */
  public TextRange shown(Span span) {
    TextRange place = place(span);
    int end = place.end();
    while (place.start() == place.end() && end < text.length() && isOfWord(text.charAt(end))) {
      end++;
    }
    return new TextRange(place.start(), end);
  }

  private static boolean isOfWord(char unit) {
    return Character.isLetterOrDigit(unit) || unit == '_' || unit == '-' || unit == '.';
  }

  /** The offset of a line and a column of a {@link Span}, both from 1; at least {@code floor}. */
  private int offset(int line, int column, int floor) {
    if (line > starts.length) {
      return text.length();
    }
    int start = starts[Math.max(1, line) - 1];
    int end = contentEnd(Math.max(1, line) - 1);
    int offset = start;
    for (int i = 1; i < column && offset < end; i++) {
      offset += Character.charCount(text.codePointAt(offset));
    }
    return Math.max(floor, offset);
  }

  private int contentEnd(int line) {
    int end = line + 1 < starts.length ? starts[line + 1] : text.length();
    while (end > starts[line] && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
      end--;
    }
    return end;
  }
}
