package io.distric.dsl.read.yaml;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/** Replaces messages of the YAML library by clearer ones. */
final class YamlErrors {

  /**
   * Matches errors caused by an expression without quotes. A hint about a missing comma would be
   * wrong there.
   */
  private static final Pattern AFTER_PLAIN_TEXT = Pattern.compile("but got '?[\\[{]");

  private static final Sentence NO_ESCAPE =
      new Sentence(
          "this escape does not exist in double quotes", "use single quotes or write \\\\");

  private YamlErrors() {}

  /** Converts an exception of the YAML parser to an error with a clear message. */
  static MalformedSource of(MarkedYamlEngineException e, String text) {
    String problem = String.valueOf(e.getProblem());
    String context = String.valueOf(e.getContext());
    Optional<MalformedSource> cause = YamlMistakes.cause(e, text);
    if (cause.isPresent()) {
      return cause.get();
    }
    Sentence sentence = sentence(problem, context);
    boolean unclosed = context.contains("quoted scalar") && !problem.contains("escape");
    return new MalformedSource(
        DiagnosticCode.MALFORMED_FILE,
        span(unclosed ? e.getContextMark() : e.getProblemMark()),
        sentence.message(),
        sentence.hint());
  }

  /** Creates the error for an escape with invalid digits, which the library does not detect. */
  static MalformedSource escape(Optional<Mark> mark) {
    return new MalformedSource(
        DiagnosticCode.MALFORMED_FILE, span(mark), NO_ESCAPE.message(), NO_ESCAPE.hint());
  }

  /**
   * Creates the error for an invalid character. The library does not report its line and column, so
   * they are searched in the text.
   */
  static MalformedSource unreadable(ReaderException e, String text) {
    int line = 1;
    int column = 1;
    for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
      int c = text.codePointAt(at);
      if (c == e.getCodePoint()) {
        break;
      }
      column = c == '\n' ? 1 : column + 1;
      line = c == '\n' ? line + 1 : line;
    }
    return new MalformedSource(
        DiagnosticCode.MALFORMED_FILE,
        new Span(line, column, line, column + 1),
        "YAML does not allow the character U+%04X".formatted(e.getCodePoint()),
        FixHint.REMOVE.of(", or write it as an escape in double quotes"));
  }

  private static Sentence sentence(String problem, String context) {
    if (problem.contains("'\\t") || problem.contains("TAB")) {
      return new Sentence("the indent of this line contains a tab", "indent with spaces");
    }
    if (problem.contains("mapping values are not allowed")) {
      return new Sentence(
          "this colon is not allowed here",
          "quote the value, or check the indent of this line and the one above");
    }
    if (problem.contains("escape")) {
      return NO_ESCAPE;
    }
    if (context.contains("quoted scalar") || problem.contains("unexpected end of stream")) {
      return new Sentence("a quote is not closed", "close it");
    }
    if (problem.contains("could not find expected ':'")) {
      return new Sentence("a colon is missing after the key", "write key: value");
    }
    if (context.contains("flow sequence")) {
      return new Sentence("a list is not closed or lacks a comma", "write [a, b]");
    }
    if (context.contains("flow mapping") && AFTER_PLAIN_TEXT.matcher(problem).find()) {
      return new Sentence(
          "a text without quotes cannot contain this character",
          "put the whole value in quotes, as in {expr: 'x in [1, 2]'}");
    }
    if (context.contains("flow mapping")) {
      return new Sentence("a map is not closed or lacks a comma", "write {a: 1, b: 2}");
    }
    if (context.contains("block mapping") || context.contains("block collection")) {
      return new Sentence(
          "this does not fit the indent of the lines above",
          "keys of one map and items of one list start in the same column");
    }
    if (problem.contains("cannot start any token")) {
      return new Sentence("this character cannot start a value", "put the value in quotes");
    }
    return new Sentence("this is not valid YAML: " + problem, "check the lines above");
  }

  private static Span span(Optional<Mark> mark) {
    return mark.map(
            m -> new Span(m.getLine() + 1, m.getColumn() + 1, m.getLine() + 1, m.getColumn() + 2))
        .orElse(Span.NONE);
  }

  private record Sentence(String message, String hint) {}
}
