package io.distric.dsl.editor;

import io.distric.dsl.read.Lexeme;
import io.distric.dsl.read.Lexemes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Proposes where the rule language can take an option, a clause or a comment. */
final class LanguageInsertions implements Insertions {

  private final String text;
  private final TextLines lines;
  private final int at;
  private final List<Lexeme> words;

  LanguageInsertions(String text, int at) {
    this.text = text;
    this.lines = new TextLines(text);
    this.at = at;
    this.words = Lexemes.of(text).stream().filter(it -> it.kind() != Lexeme.Kind.COMMENT).toList();
  }

  @Override
  public Stream<Edit> option(String option) {
    return lines.enclosing(at).stream()
        .limit(2)
        .flatMap(
            line -> {
              List<Lexeme> outer = statement(line, 0);
              return Stream.concat(
                  merged("with", option, outer), appended(" with { " + option + " }", outer));
            });
  }

  @Override
  public Stream<Edit> emptyUndo() {
    return lines.enclosing(at).stream()
        .limit(1)
        .flatMap(line -> appended(" undo {}", statement(line, 0)));
  }

  private Stream<Edit> appended(String part, List<Lexeme> statement) {
    return statement.reversed().stream()
        .filter(word -> isLastOfLine(word) || beginsBlock(word, statement))
        .map(word -> Edit.insert(word.end(), part));
  }

  @Override
  public Stream<Edit> clause(String word, String value) {
    List<Lexeme> body = statement(lines.enclosing(at).getLast(), 1);
    Stream<Edit> added =
        body.stream()
            .filter(it -> it.is("{"))
            .limit(1)
            .map(
                it ->
                    Edit.insert(it.end(), (isLastOfLine(it) ? "\n  " : " ") + word + " " + value));
    // A clause that has one value is replaced.
    Stream<Edit> replaced =
        body.stream()
            .filter(it -> it.is(word))
            .map(it -> new Edit(new TextRange(it.end(), lines.endOfLine(it.end())), " " + value));
    return Stream.concat(
        Insertions.members(value).map(it -> merged(word, it, body)).orElse(replaced), added);
  }

  @Override
  public Stream<Edit> comment(String comment) {
    return lines.enclosing(at).stream().map(line -> Edit.lineAbove(lines, line, "// " + comment));
  }

  /** Adds members to each map that follows a keyword. */
  private static Stream<Edit> merged(String keyword, String members, List<Lexeme> words) {
    List<Edit> edits = new ArrayList<>();
    for (int i = 1; i < words.size(); i++) {
      if (words.get(i - 1).is(keyword) && words.get(i).is("{")) {
        edits.add(Edit.insert(words.get(i).end(), " " + members + ","));
      }
    }
    return edits.stream();
  }

  /** Returns the words of the statement that begins at an offset, down to a depth of brackets. */
  private List<Lexeme> statement(int start, int depthMax) {
    List<Lexeme> found = new ArrayList<>();
    int depth = 0;
    for (Lexeme word : words.stream().filter(it -> it.start() >= start).toList()) {
      boolean isNext =
          lines.line(word.start()) > lines.line(start)
              && lines.character(word.start()) <= lines.character(start);
      if (depth == 0 && isNext) {
        break;
      }
      depth -= word.is("}") || word.is(")") || word.is("]") ? 1 : 0;
      if (depth < 0) {
        break;
      } else if (depth <= depthMax) {
        found.add(word);
      }
      depth += word.is("{") || word.is("${") || word.is("(") || word.is("[") ? 1 : 0;
    }
    return found;
  }

  private boolean isLastOfLine(Lexeme word) {
    String rest = text.substring(word.end(), Math.max(word.end(), lines.endOfLine(word.end())));
    return rest.isBlank() || rest.strip().startsWith("//");
  }

  private static boolean beginsBlock(Lexeme word, List<Lexeme> statement) {
    int next = statement.indexOf(word) + 1;
    return next == statement.size()
        || Stream.of("{", "on", "while").anyMatch(statement.get(next)::is);
  }
}
