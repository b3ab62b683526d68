package io.distric.dsl.editor;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the hints of diagnostics into changes that an editor can apply. */
public final class QuickFixes {

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_.$-]+");

  private static final Pattern ESCAPES = Pattern.compile("[\\\\\n]|''");

  private QuickFixes() {}

  /** A change of a text, with its description. */
  public record FixIt(String title, Edit edit) {}

  /**
   * Returns the fixes for a diagnostic, the recommended one first.
   *
   * @param check returns the diagnostics of a changed text
   */
  public static List<FixIt> of(
      Diagnostic found, SourceText source, Function<String, List<Diagnostic>> check) {
    if (found.span().line() <= 0) {
      return List.of();
    }
    String text = source.text();
    TextRange place = new TextLines(text).place(found.span());
    Map<String, Stream<Edit>> proposals = proposals(found.hint(), source, place);
    List<Diagnostic> before = proposals.isEmpty() ? List.of() : check.apply(text);
    List<FixIt> fixes = new ArrayList<>();
    ofSpelling(found.hint(), text, place).ifPresent(fixes::add);
    proposals.forEach(
        (title, edits) ->
            edits
                .filter(edit -> mends(found, before, check.apply(edit.applyTo(text))))
                .findFirst()
                .ifPresent(edit -> fixes.add(new FixIt(title, edit))));
    return fixes;
  }

  /** Returns the edits that can do what a hint says, by the title of their fix. */
  private static Map<String, Stream<Edit>> proposals(
      String hint, SourceText source, TextRange place) {
    FileFormat format = FileFormat.ofFile(source.name()).orElse(FileFormat.DSL);
    Supplier<Insertions> near =
        () ->
            format == FileFormat.DSL
                ? new LanguageInsertions(source.text(), place.start())
                : new MapInsertions(source, place.start(), format == FileFormat.JSON);
    Map<String, Stream<Edit>> all = new LinkedHashMap<>();
    String marked = source.text().substring(place.start(), place.end());
    // In YAML and JSON, a finding in a text with escapes or line breaks marks the whole text.
    FixHint.INSTEAD
        .argumentIn(hint)
        .filter(_ -> format == FileFormat.DSL || !ESCAPES.matcher(marked).find())
        .ifPresent(
            value ->
                all.put(
                    "Write " + value,
                    Stream.of(value, value.replace("\"", "\\\"")).map(it -> new Edit(place, it))));
    FixHint.OPTION.argumentIn(hint).ifPresent(it -> all.put("Add " + it, near.get().option(it)));
    FixHint.CLAUSE
        .argumentIn(hint)
        .map(it -> it.split(" ", 2))
        .ifPresent(it -> all.put("Add " + String.join(" ", it), near.get().clause(it[0], it[1])));
    FixHint.EMPTY_UNDO
        .argumentIn(hint)
        .ifPresent(_ -> all.put("Add undo {}", near.get().emptyUndo()));
    FixHint.INTENDED
        .argumentIn(hint)
        .ifPresent(code -> all.put("Mark as intended", near.get().comment("intended: " + code)));
    return all;
  }

  /** Whether an edit has removed a finding, and caused no other kind of error. */
  private static boolean mends(Diagnostic found, List<Diagnostic> before, List<Diagnostic> after) {
    return count(found, after) < count(found, before)
        && after.stream()
            .noneMatch(it -> it.severity() == Severity.ERROR && count(it, before) == 0);
  }

  private static long count(Diagnostic kind, List<Diagnostic> all) {
    return all.stream().filter(it -> it.code().equals(kind.code())).count();
  }

  /** Corrects a word or a sign. These fixes need no check, and also work beside syntax errors. */
  private static Optional<FixIt> ofSpelling(String hint, String text, TextRange place) {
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
        .or(
            () ->
                FixHint.CLOSE
                    .argumentIn(hint)
                    .map(sign -> closing(new TextLines(text), place, sign)))
        .or(() -> FixHint.OPERATOR.argumentIn(hint).map(word -> write(word, place)))
        .or(
            () ->
                FixHint.REMOVE
                    .argumentIn(hint)
                    .map(_ -> new FixIt("Remove it", new Edit(place, ""))));
  }

  private static FixIt write(String text, TextRange place) {
    return new FixIt("Write " + text, new Edit(place, text));
  }

  private static Optional<FixIt> replaceWord(String text, TextRange place, String name) {
    TextRange word =
        isQuoted(text, place)
            ? new TextRange(place.start() + 1, place.end() - 1)
            : word(text, place);
    return word.start() == word.end()
        ? Optional.empty()
        : Optional.of(new FixIt("Change to " + name, new Edit(word, name)));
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
    int at = quote ? lines.endOfLine(place.start()) : place.start();
    return new FixIt("Close it with " + sign, Edit.insert(at, sign));
  }
}
