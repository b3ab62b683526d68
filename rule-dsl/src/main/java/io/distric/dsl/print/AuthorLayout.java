package io.distric.dsl.print;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Restores two choices of an author that the model does not have: the line breaks in lines that are
 * too wide, and the parentheses in lines with {@code ??}. Without them, {@code (a ?? 0) < 10} would
 * become {@code a ?? 0 < 10}, which has another meaning in JavaScript and C#.
 *
 * <p>Each line is looked up in the source, without white space and some punctuation. If the
 * formatter has changed more, such as the spelling of an operator, the line stays as it is.
 */
final class AuthorLayout {

  /** How far a line is searched around its expected position, in characters. */
  private static final int DISTANCE_MAX = 4096;

  private AuthorLayout() {}

  /** Returns the formatted text of a source, with the parentheses of its author. */
  static String restoreParentheses(String formatted, String source) {
    return rewrite(
        formatted, source, ",()", it -> it.contains(" ?? "), AuthorLayout::withParentheses);
  }

  /** Returns the formatted text of a source, with the line breaks of its author. */
  static String restoreBreaks(String formatted, String source) {
    return rewrite(formatted, source, ",", AuthorLayout::isWide, AuthorLayout::withBreaks);
  }

  private static String rewrite(
      String formatted, String source, String ignored, Predicate<String> selected, Change change) {
    if (formatted.equals(source) || formatted.lines().noneMatch(selected)) {
      return formatted;
    }
    Condensed written = new Condensed(source, ignored);
    StringBuilder out = new StringBuilder();
    int expected = 0;
    for (String text : formatted.lines().toList()) {
      Condensed line = new Condensed(text, ignored);
      int found = written.findNear(expected, line);
      boolean isChanged = found >= 0 && selected.test(text) && !text.strip().startsWith("//");
      out.append(isChanged ? change.apply(line, written, found) : text).append('\n');
      expected = (found >= 0 ? found : expected) + line.length();
    }
    return out.toString();
  }

  private static boolean isWide(String line) {
    return line.length() > LanguageLines.WIDTH_MAX;
  }

  /** Breaks a line as in the source. Further lines keep their indent relative to the first one. */
  private static String withBreaks(Condensed line, Condensed source, int found) {
    StringBuilder out = new StringBuilder(line.gapBefore(0));
    int shift = out.length() - source.indentAt(found);
    for (int i = 0; i < line.length(); i++) {
      out.append(line.charAt(i));
      String gap = line.gapBefore(i + 1);
      if (i + 1 < line.length() && source.gapBefore(found + i + 1).contains("\n")) {
        int indent = Math.max(line.indentAt(0), source.indentAt(found + i + 1) + shift);
        out.append(gap.stripTrailing()).append('\n').repeat(' ', indent);
      } else {
        out.append(gap);
      }
    }
    return out.toString();
  }

  /** Adds the parentheses of the source, unless one of their pairs reaches into another line. */
  private static String withParentheses(Condensed line, Condensed source, int found) {
    StringBuilder out = new StringBuilder(line.gapBefore(0));
    int open = 0;
    for (int i = 0; i < line.length(); i++) {
      String gap = line.gapBefore(i + 1);
      String written = source.gapBefore(found + i + 1);
      int closing = count(')', written) - count(')', gap);
      int opening = count('(', written) - count('(', gap);
      if (closing < 0 || opening < 0 || closing > open) {
        return line.text;
      }
      int closed = gap.lastIndexOf(')') + 1;
      out.append(line.charAt(i)).append(gap, 0, closed).repeat(')', closing);
      out.append(gap.substring(closed)).repeat('(', opening);
      open += opening - closing;
    }
    return open == 0 ? out.toString() : line.text;
  }

  private static int count(char sign, String text) {
    return (int) text.chars().filter(it -> it == sign).count();
  }

  /** Rewrites a line that begins at the index {@code found} of the source. */
  private interface Change {
    String apply(Condensed line, Condensed source, int found);
  }

  /** A text without white space and some ignored signs. Indexes count the other characters. */
  private static final class Condensed {

    private final String text;
    private final int[] offsets;
    private final String characters;

    /** The indent of each line, by the offset at which the line begins. */
    private final NavigableMap<Integer, Integer> indents = new TreeMap<>();

    Condensed(String text, String ignored) {
      this.text = text;
      this.offsets =
          IntStream.range(0, text.length())
              .filter(i -> ignored.indexOf(text.charAt(i)) < 0)
              .filter(i -> !Character.isWhitespace(text.charAt(i)))
              .toArray();
      StringBuilder kept = new StringBuilder(offsets.length);
      IntStream.of(offsets).forEach(offset -> kept.append(text.charAt(offset)));
      this.characters = kept.toString();
      int start = 0;
      for (String line : text.split("\n", -1)) {
        indents.put(start, line.length() - line.stripLeading().length());
        start += line.length() + 1;
      }
    }

    int length() {
      return offsets.length;
    }

    char charAt(int index) {
      return characters.charAt(index);
    }

    /** Returns the nearest occurrence, because a file can have the same line twice; -1 if none. */
    int findNear(int expected, Condensed line) {
      for (int distance = 0; distance <= DISTANCE_MAX; distance++) {
        if (characters.startsWith(line.characters, expected + distance)) {
          return expected + distance;
        }
        if (characters.startsWith(line.characters, expected - distance)) {
          return expected - distance;
        }
      }
      return -1;
    }

    /** Returns the omitted characters before an index, or at the end for {@link #length()}. */
    String gapBefore(int index) {
      int start = index == 0 ? 0 : offsets[index - 1] + 1;
      return text.substring(start, index == offsets.length ? text.length() : offsets[index]);
    }

    /** Returns the indent of the line that has an index. */
    int indentAt(int index) {
      return Objects.requireNonNull(indents.floorEntry(offsets[index])).getValue();
    }
  }
}
