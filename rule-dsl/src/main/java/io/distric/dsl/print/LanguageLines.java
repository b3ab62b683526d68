package io.distric.dsl.print;

import io.distric.dsl.ast.Comments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds a text in the rule language. Indents by two columns, and breaks lines after 100 columns if
 * possible.
 */
final class LanguageLines {

  static final int WIDTH_MAX = 100;

  private final boolean keepsSource;
  private final StringBuilder out = new StringBuilder();
  private Comments comments = Comments.NONE;

  /** The indent of the next line, in steps of two columns. */
  private int level;

  /** The level of a clause whose original text replaces the formatted lines; -1 outside of one. */
  private int sourceLevel = -1;

  /**
   * Creates an empty text.
   *
   * @param keepsSource whether clauses with comments in them are printed as their author wrote them
   */
  LanguageLines(boolean keepsSource) {
    this.keepsSource = keepsSource;
  }

  /** Sets the comments for the following clauses. */
  void comments(Comments of) {
    comments = of;
    sourceLevel = -1;
  }

  /**
   * Prints the comment before a clause, if there is one. If the clause keeps its original text,
   * prints this text instead, and ignores the formatted lines that follow for the clause.
   *
   * @param place path of the clause, see {@link Comments}
   */
  LanguageLines printComment(String place) {
    if (sourceLevel >= 0 && level > sourceLevel) {
      return this;
    }
    sourceLevel = -1;
    String written = written(comments, place);
    if (written.isEmpty()) {
      comment(comments.before(place));
    } else {
      printWritten(written);
      sourceLevel = level;
    }
    return this;
  }

  /** Prints elements with the comments before them. */
  <T> void each(String place, List<T> elements, Consumer<T> print) {
    for (int i = 0; i < elements.size(); i++) {
      printComment(place + i);
      print.accept(elements.get(i));
    }
  }

  /** The original text of a clause; empty if the clause has to be formatted. */
  String written(Comments from, String place) {
    return keepsSource ? from.written().texts().getOrDefault(place, "") : "";
  }

  /** Prints original text with its comments. */
  void printWritten(String text) {
    text.lines().forEach(this::line);
  }

  /** Whether a clause has a comment, or a default value that its author wrote. */
  boolean hasComment(String place) {
    return comments.keeps(place);
  }

  void comment(List<String> lines) {
    for (String line : lines) {
      line(line.isEmpty() ? "//" : "// " + line);
    }
  }

  void line(String text) {
    if (sourceLevel < 0 || level < sourceLevel) {
      out.repeat("  ", text.isEmpty() ? 0 : level).append(text).append('\n');
    }
  }

  void blank() {
    sourceLevel = -1;
    out.append('\n');
  }

  /** Prints a first line, an opening brace, a body and a closing brace. */
  void body(String head, Runnable inside) {
    line(head + " {");
    level++;
    inside.run();
    level--;
    // The original text of a clause in this body ends here.
    sourceLevel = sourceLevel > level ? -1 : sourceLevel;
    line("}");
  }

  /**
   * Prints a clause that ends with a word and a body. If the first line is too long, the word gets
   * a line of its own.
   */
  void body(String head, List<Part> parts, String word, Runnable inside) {
    StringBuilder first = new StringBuilder(head);
    parts.forEach(part -> first.append(' ').append(part.inline()));
    first.append(' ').append(word);
    if (fits(first + " {")) {
      body(first.toString(), inside);
    } else {
      clause(head, parts);
      body(word, inside);
    }
  }

  /**
   * Prints a further body of a clause, such as {@code else}. It continues the last line, unless a
   * comment is between them or the line would be too long.
   */
  void furtherBody(String place, String head, Runnable inside) {
    int start = out.lastIndexOf("\n", out.length() - 2) + 1;
    String last = out.substring(start).strip();
    boolean isOnLevel = out.length() - start == 2 * level + last.length() + 1;
    boolean hasRoom = last.equals("}") || fits(last + " " + head + " {");
    if (sourceLevel < 0 && !hasComment(place) && isOnLevel && hasRoom) {
      out.setLength(start);
      body(last + " " + head, inside);
    } else {
      printComment(place).body(head, inside);
    }
  }

  /** Prints a clause with those of its parts that are present. */
  @SafeVarargs
  final void clause(String head, Optional<Part>... parts) {
    List<Part> present = new ArrayList<>();
    for (Optional<Part> part : parts) {
      part.ifPresent(present::add);
    }
    clause(head, present);
  }

  /**
   * Prints a clause on one line if it fits. Otherwise, the parts that do not fit on the first line
   * get their own lines.
   */
  void clause(String head, List<Part> parts) {
    if (onOneLine(head, parts)) {
      return;
    }
    StringBuilder first = new StringBuilder(head);
    List<Part> rest = new ArrayList<>(parts);
    while (!rest.isEmpty() && fits(first + " " + rest.getFirst().head())) {
      Part part = rest.removeFirst();
      // With one column less than a line has: files that are already formatted must stay the same.
      boolean isInline = part.inline().equals(part.head()) || fits(first + "  " + part.inline());
      first.append(' ').append(isInline ? part.inline() : part.head());
      if (!isInline) {
        open(first.toString(), part, rest);
        return;
      }
    }
    open(first.toString(), Part.NONE, rest);
  }

  /** Prints parts behind the beginning of a line. Returns false if the line would be too long. */
  private boolean onOneLine(String first, List<Part> parts) {
    StringBuilder line = new StringBuilder(first);
    parts.forEach(part -> line.append(' ').append(part.inline()));
    boolean fits = fits(line);
    if (fits) {
      line(line.toString());
    }
    return fits;
  }

  /** Prints the first line of a clause, then the other lines of a part, then the rest. */
  private void open(String first, Part part, List<Part> rest) {
    line(first);
    level++;
    part.lines().forEach(this::line);
    level--;
    if (!part.end().isEmpty()) {
      if (onOneLine(part.end(), rest)) {
        return;
      }
      line(part.end());
    }
    level++;
    rest.forEach(this::partOnItsOwn);
    level--;
  }

  private void partOnItsOwn(Part part) {
    if (fits(part.inline()) || part.lines().isEmpty()) {
      line(part.inline());
    } else {
      open(part.head(), part, List.of());
    }
  }

  private boolean fits(CharSequence text) {
    return 2 * level + text.length() <= WIDTH_MAX;
  }

  String text() {
    return out.toString();
  }

  /**
   * A part of a clause.
   *
   * @param inline the text on one line
   * @param head the first line, if the text has several lines
   * @param lines the lines in between
   * @param end the last line
   */
  record Part(String inline, String head, List<String> lines, String end) {

    static final Part NONE = new Part("", "", List.of(), "");

    Part {
      lines = List.copyOf(lines);
    }

    static Part of(String text) {
      return new Part(text, text, List.of(), "");
    }
  }
}
