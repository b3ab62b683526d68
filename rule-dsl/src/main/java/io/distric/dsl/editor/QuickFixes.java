package io.distric.dsl.editor;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.Diagnostic;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the hints of diagnostics into changes that an editor can apply. */
public final class QuickFixes {

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_.$-]+");

  private QuickFixes() {}

  /**
   * A change of a text.
   *
   * @param title description of the change
   * @param place the part to replace
   */
  public record FixIt(String title, TextRange place, String text) {}

  /** Returns the fix for a diagnostic; empty if its hint does not describe a single change. */
  public static Optional<FixIt> of(Diagnostic diagnostic, String text) {
    TextLines lines = new TextLines(text);
    TextRange place = lines.place(diagnostic.span());
    if (place.equals(TextRange.NONE) && diagnostic.span().line() <= 0) {
      return Optional.empty();
    }
    String hint = diagnostic.hint();
    return FixHint.MEANT
        .argumentIn(hint)
        .flatMap(name -> replaceWord(text, place, name))
        .or(
            () ->
                FixHint.WITHOUT_QUOTES
                    .argumentIn(hint)
                    .filter(_ -> isQuoted(text, place))
                    .map(value -> write(value, place)))
        .or(
            () ->
                FixHint.WITH_QUOTES.argumentIn(hint).map(value -> write(value, word(text, place))))
        .or(() -> FixHint.CLOSE.argumentIn(hint).map(sign -> closing(lines, place, sign)))
        .or(() -> FixHint.OPERATOR.argumentIn(hint).map(word -> write(word, place)))
        .or(() -> FixHint.REMOVE.argumentIn(hint).map(_ -> new FixIt("Remove it", place, "")));
  }

  private static FixIt write(String text, TextRange place) {
    return new FixIt("Write " + text, place, text);
  }

  private static Optional<FixIt> replaceWord(String text, TextRange place, String name) {
    TextRange word =
        isQuoted(text, place)
            ? new TextRange(place.start() + 1, place.end() - 1)
            : word(text, place);
    return word.start() == word.end()
        ? Optional.empty()
        : Optional.of(new FixIt("Change to " + name, word, name));
  }

  private static boolean isQuoted(String text, TextRange place) {
    boolean wide = place.end() - place.start() > 1 && place.end() <= text.length();
    char first = wide ? text.charAt(place.start()) : ' ';
    return (first == '"' || first == '\'' || first == '`') && text.charAt(place.end() - 1) == first;
  }

  /** The word at the beginning of a position; empty if there is no word. */
  private static TextRange word(String text, TextRange place) {
    Matcher word = WORD.matcher(text);
    if (place.start() >= text.length()
        || !word.find(place.start())
        || word.start() != place.start()) {
      return new TextRange(place.start(), place.start());
    }
    // A place of at most one character only marks the beginning of the word.
    int end = place.end() > place.start() + 1 ? Math.min(place.end(), word.end()) : word.end();
    return new TextRange(place.start(), end);
  }

  /** Adds a closing quote at the end of the line, or a closing bracket at the given position. */
  private static FixIt closing(TextLines lines, TextRange place, String sign) {
    boolean quote = sign.equals("\"") || sign.equals("'") || sign.equals("`");
    int at = quote ? lines.offset(lines.line(place.start()), Integer.MAX_VALUE / 2) : place.start();
    return new FixIt("Close it with " + sign, new TextRange(at, at), sign);
  }
}
