package io.distric.dsl.read.yaml;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * Finds valid YAML that drops or changes a part of what its author has typed. Confined to one
 * thread.
 */
public final class YamlLosses {

  /** Authors put a space after the sign of a comment, but not into {@code #4711}. */
  private static final Pattern GLUED_COMMENT = Pattern.compile("[ \\t]+#(?![\\s#]|intended:)\\S.*");

  private static final Pattern END_OF_ENTRY = Pattern.compile("\\s*+[,}]");

  private static final Pattern INDENTED_ELEMENT = Pattern.compile("\\n[ \\t]+- ");

  /** A quoted part of an expression, or else a comment. */
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(?s)(\"(?:\\\\.|[^\"\\\\])*+\"|'[^']*+'|`[^`]*+`)|(?:#|//)[^\\n]*+");

  /** A line break at the end of these parameters does no harm. */
  private static final Set<String> PROSE = Set.of("text", "html", "body", "sql", "message");

  private static final String QUOTE = "put the value in single quotes";

  private final String source;

  /** The last position that was asked for, in code points and in chars. */
  private int codePoints;

  private int chars;

  /** What is lost, and how to keep it. */
  public record Loss(String message, String hint) {}

  YamlLosses(String source) {
    this.source = source;
  }

  /** Returns the loss of an expression in which YAML has joined a comment with further lines. */
  public static Optional<Loss> ofExpression(String text, TextPosition position) {
    String written = position.written();
    if (written.isEmpty() || written.startsWith("|")) {
      return Optional.empty();
    }
    String lines =
        switch (written.charAt(0)) {
          case '>' -> written.substring(written.indexOf('\n') + 1);
          case '\'' -> written.substring(1, written.length() - 1).replace("''", "'");
          case '"' -> written.substring(1, written.length() - 1).replace("\\\"", "\"");
          default -> written;
        };
    String kept = withoutComments(text);
    return kept.equals(withoutComments(lines)) || kept.equals(text.replaceAll("\\s", ""))
        ? Optional.empty()
        : loss(
            "YAML joins the lines of this expression, so its comment hides the lines below",
            "begin the expression with |, which keeps the lines, or move the comment above it");
  }

  /** Returns the loss of a constant with one line, to which a block adds a line break. */
  public static Optional<Loss> ofConstant(String key, String text, TextPosition position) {
    String written = position.written();
    boolean block = written.startsWith(">") || written.startsWith("|");
    return block
            && !written.startsWith("+", 1)
            && text.endsWith("\n")
            && text.indexOf('\n') == text.length() - 1
            && !PROSE.contains(key)
        ? loss(
            "YAML adds a line break to the end of this value",
            "write %1$c- to leave it out, or %1$c+ to keep it".formatted(written.charAt(0)))
        : Optional.empty();
  }

  /** Returns the loss of a scalar, which follows the end of another one. */
  Optional<Loss> of(ScalarEvent scalar, Optional<Mark> endBefore) {
    String text = scalar.getValue();
    if (scalar.getAnchor().isPresent()) {
      return loss("YAML drops &" + scalar.getAnchor().get().getValue() + " as an anchor", QUOTE);
    }
    if (scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED) {
      return text.indexOf('\b') >= 0 && written(scalar).contains("\\b")
          ? loss("YAML reads \\b in double quotes as a backspace", QUOTE + ", or write \\u0008")
          : Optional.empty();
    }
    if (!scalar.isPlain()) {
      return Optional.empty();
    }
    if (scalar.getTag().filter("!"::equals).isPresent()) {
      return loss("YAML drops the ! before this value", QUOTE);
    }
    if (text.isEmpty()) {
      // The position of an empty value is behind its comments.
      int keyEnd = position(endBefore);
      return (source.startsWith(":", keyEnd) ? comment(keyEnd + 1) : Optional.<Loss>empty())
          .or(() -> withoutColon(position(scalar.getStartMark())));
    }
    int start = position(scalar.getStartMark());
    int end = position(scalar.getEndMark());
    boolean joins =
        text.contains(" - ")
            && follows("-", start)
            && INDENTED_ELEMENT.matcher(source).region(start, end).find();
    return joins
        ? loss("YAML joins these elements to one text", "give each - the same indent")
        : comment(end);
  }

  private Optional<Loss> comment(int from) {
    if (!source.startsWith(" ", from) && !source.startsWith("\t", from)) {
      return Optional.empty();
    }
    Matcher comment = GLUED_COMMENT.matcher(source).region(from, source.length());
    return comment.lookingAt()
        ? loss(
            "YAML drops '" + comment.group().strip() + "' as a comment",
            QUOTE + ", or write a space after # if it is a comment")
        : Optional.empty();
  }

  private Optional<Loss> withoutColon(int position) {
    boolean inBraces = END_OF_ENTRY.matcher(source).region(position, source.length()).lookingAt();
    return inBraces && !follows(":", position)
        ? loss(
            "this key has no value; a comma or a brace in a text ends it in YAML",
            "put the text in single quotes, or write a colon and the value")
        : Optional.empty();
  }

  /** Returns the source of a scalar. */
  String written(ScalarEvent scalar) {
    return source.substring(position(scalar.getStartMark()), position(scalar.getEndMark()));
  }

  private boolean follows(String sign, int position) {
    int at = position;
    while (at > 0 && Character.isWhitespace(source.charAt(at - 1))) {
      at--;
    }
    return source.startsWith(sign, at - 1);
  }

  /** Counts from the last position, so that a file is passed only once. */
  private int position(Optional<Mark> mark) {
    int wanted = mark.map(Mark::getIndex).orElse(codePoints);
    chars = source.offsetByCodePoints(chars, wanted - codePoints);
    codePoints = wanted;
    return chars;
  }

  private static String withoutComments(String expression) {
    return QUOTED_OR_COMMENT.matcher(expression).replaceAll("$1").replaceAll("\\s", "");
  }

  private static Optional<Loss> loss(String message, String hint) {
    return Optional.of(new Loss(message, hint));
  }
}
