package io.distric.dsl.read.yaml;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Finds mistakes in a line for which the YAML library reports only a later error. */
final class YamlMistakes {

  private static final Pattern ANCHOR = Pattern.compile("(&[^\\s,\\[\\]{}]+)\\s+#.*");

  /** The indent or sign before an unusual space. Elsewhere, such a space is part of a text. */
  private static final Pattern SIGN_BEFORE = Pattern.compile("(.*[:-])?\\s*");

  /** Number of lines above the reported one in which the cause is searched. */
  private static final int LINES_ABOVE = 2;

  private YamlMistakes() {}

  static Optional<MalformedSource> cause(MarkedYamlEngineException e, String text) {
    List<String> lines = text.lines().toList();
    int problem = line(e.getProblemMark(), lines.size() - 1);
    int first = Math.max(0, problem - LINES_ABOVE);
    for (int at = first; at <= problem && at < lines.size(); at++) {
      int space = InvisibleCharacters.indexIn(lines.get(at));
      if (space >= 0 && SIGN_BEFORE.matcher(lines.get(at).substring(0, space)).matches()) {
        String shown = "U+%04X".formatted((int) lines.get(at).charAt(space));
        return fault(
            at, space, shown + " is not an ordinary space", "write an ordinary space here");
      }
      if (lines.get(at).startsWith("```")) {
        return fault(at, 0, "this line is Markdown, not YAML", FixHint.REMOVE.of(""));
      }
    }
    return ofProblem(e, lines, problem);
  }

  private static Optional<MalformedSource> ofProblem(
      MarkedYamlEngineException e, List<String> lines, int problem) {
    String sentence = String.valueOf(e.getProblem());
    String line = problem < lines.size() ? lines.get(problem) : "";
    int column = Math.min(e.getProblemMark().map(Mark::getColumn).orElse(0), line.length());
    if (sentence.contains("leading empty lines")) {
      int above = lastOfText(lines, Math.min(problem, lines.size()) - 1);
      int sign = Math.max(lines.get(above).lastIndexOf('|'), lines.get(above).lastIndexOf('>'));
      return fault(
          above,
          Math.max(0, sign),
          "this text begins with an empty line that has too many spaces",
          "remove the spaces from the empty line");
    }
    if (sentence.contains("chomping or indentation")) {
      return fault(
          problem,
          Math.max(0, column - 1),
          "a value that begins with > or | needs quotes",
          "put it in quotes; the operator >= is written greater_or_equal");
    }
    if (sentence.startsWith("expected ' '") && line.substring(0, column).endsWith("!=")) {
      return fault(
          problem,
          column - 2,
          "a value that begins with ! needs quotes",
          FixHint.OPERATOR.of("not_equals"));
    }
    boolean field = column < line.length() && line.charAt(column) == '@';
    if (sentence.contains("cannot start any token") && field) {
      String name = line.substring(column).split("[\\s,}\\]]", 2)[0];
      return fault(
          problem,
          column,
          "a value that begins with @ needs quotes",
          "write '" + name + "', or, for a field, '`" + name + "`'");
    }
    return anchor(lines, problem);
  }

  private static Optional<MalformedSource> anchor(List<String> lines, int problem) {
    for (int at = Math.max(0, problem - LINES_ABOVE); at <= problem && at < lines.size(); at++) {
      Matcher anchor = ANCHOR.matcher(lines.get(at));
      if (anchor.find()) {
        return fault(
            at,
            anchor.start(),
            "a comment is not allowed after the anchor " + anchor.group(1),
            "remove " + anchor.group(1) + ", because aliases are not supported");
      }
    }
    return Optional.empty();
  }

  private static int lastOfText(List<String> lines, int from) {
    int at = Math.max(0, from);
    while (at > 0 && lines.get(at).isBlank()) {
      at--;
    }
    return at;
  }

  private static int line(Optional<Mark> mark, int otherwise) {
    return mark.map(Mark::getLine).orElse(otherwise);
  }

  private static Optional<MalformedSource> fault(int line, int column, String what, String hint) {
    Span span = new Span(line + 1, column + 1, line + 1, column + 2);
    return Optional.of(new MalformedSource(DiagnosticCode.MALFORMED_FILE, span, what, hint));
  }
}
