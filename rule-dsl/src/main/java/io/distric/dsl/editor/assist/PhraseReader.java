package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.read.Lexeme;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Groups the words of a declaration by their brackets and quotes. Brackets that are not closed end
 * with the declaration. Confined to one thread.
 */
final class PhraseReader {

  /** Deeper brackets count as plain signs, which limits the stack. */
  private static final int DEPTH_MAX = 64;

  private static final Map<String, String> CLOSERS =
      Map.of("(", ")", "[", "]", "{", "}", "${", "}");

  private final TextLines lines;
  private final List<Lexeme> words;
  private final int cursor;
  private int at;

  private PhraseReader(Document document, List<Lexeme> words, int cursor) {
    this.lines = document.lines();
    this.words = words;
    this.cursor = cursor;
  }

  static Phrase read(Document document, TextRange range) {
    return new PhraseReader(document, words(document, range), -1).phrase("", 0);
  }

  /** Reads with an empty name in place of the word at the cursor, even if there is no word yet. */
  static Phrase read(Document document, TextRange range, int offset) {
    List<Lexeme> words = new ArrayList<>(words(document, range));
    words.removeIf(it -> it.isName() && it.touches(offset));
    int cursor = (int) words.stream().filter(it -> it.end() <= offset).count();
    words.add(cursor, new Lexeme(Lexeme.Kind.WORD, "", offset, offset));
    return new PhraseReader(document, words, cursor).phrase("", 0);
  }

  private static List<Lexeme> words(Document document, TextRange range) {
    List<Lexeme> all = document.lexemes();
    Lexeme first = new Lexeme(Lexeme.Kind.WORD, "", range.start(), range.start());
    int found = Collections.binarySearch(all, first, Comparator.comparingInt(Lexeme::start));
    return all.subList(found < 0 ? -found - 1 : found, all.size()).stream()
        .takeWhile(it -> it.start() < range.end())
        .filter(it -> it.kind() != Lexeme.Kind.COMMENT)
        .toList();
  }

  private Phrase phrase(String closer, int depth) {
    List<Term> terms = new ArrayList<>();
    while (at < words.size()) {
      if (depth > 0 && words.get(at).is(closer)) {
        at++;
        break;
      }
      if (depth > 0 && words.get(at).is("}")) {
        // A brace also ends the other brackets inside it.
        break;
      }
      terms.add(term(depth));
    }
    return new Phrase(terms);
  }

  private Term term(int depth) {
    int first = at++;
    Lexeme word = words.get(first);
    boolean startsLine =
        first == 0 || lines.line(words.get(first - 1).start()) < lines.line(word.start());
    Phrase inner = Phrase.EMPTY;
    String closer = CLOSERS.get(word.text());
    if (word.kind() == Lexeme.Kind.RAW_TEXT) {
      word = text(word, word.text().replace("'", ""));
    } else if (word.kind() == Lexeme.Kind.OPEN_TEXT) {
      StringBuilder content = new StringBuilder();
      inner = text(content, depth);
      word = text(word, content.toString());
    } else if (closer != null && depth < DEPTH_MAX) {
      inner = phrase(closer, depth + 1);
    }
    return new Term(word, inner, startsLine, first <= cursor && cursor < at);
  }

  /** Reads the rest of a text, and returns its expressions. */
  private Phrase text(StringBuilder content, int depth) {
    List<Term> parts = new ArrayList<>();
    while (at < words.size() && words.get(at).kind() != Lexeme.Kind.CLOSE_TEXT) {
      if (words.get(at).kind() == Lexeme.Kind.OPEN_PART) {
        parts.add(term(depth));
      } else {
        String characters = words.get(at++).text();
        boolean isEscaped = characters.equals("\\\"") || characters.equals("\\\\");
        content.append(isEscaped ? characters.substring(1) : characters);
      }
    }
    at++;
    return new Phrase(parts);
  }

  private static Lexeme text(Lexeme quote, String content) {
    return new Lexeme(Lexeme.Kind.CHARACTERS, content, quote.start(), quote.end());
  }
}
