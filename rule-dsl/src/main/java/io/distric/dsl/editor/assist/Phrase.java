package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.read.Lexeme;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Consecutive terms, such as a clause, an entry of a map or an expression. It can be incomplete.
 */
record Phrase(List<Term> terms) {

  static final Phrase EMPTY = new Phrase(List.of());

  int size() {
    return terms.size();
  }

  /** Returns {@link Term#NONE} for an index outside the phrase. */
  Term at(int index) {
    return index >= 0 && index < size() ? terms.get(index) : Term.NONE;
  }

  /** The first word, or the key of an entry. */
  String keyword() {
    return at(0).name();
  }

  Phrase from(int index) {
    return new Phrase(terms.subList(Math.clamp(index, 0, size()), size()));
  }

  Phrase to(int index) {
    return new Phrase(terms.subList(0, Math.clamp(index, 0, size())));
  }

  /** The index of the term with the cursor, or -1. */
  int cursor() {
    return indexOf(Term::hasCursor);
  }

  boolean hasCursor() {
    return cursor() >= 0;
  }

  /** The term with the cursor. */
  Term current() {
    return at(cursor());
  }

  /** Whether the term with the cursor directly follows one of these words or signs. */
  boolean follows(String... written) {
    return at(cursor() - 1).is(written);
  }

  /** Whether the cursor follows a whole value, and is not in brackets. */
  boolean followsValue() {
    return current().isCursor() && endsValue(cursor() - 1);
  }

  boolean endsValue(int index) {
    Term term = at(index);
    if (term.lexeme().kind() == Lexeme.Kind.SIGN) {
      return term.is("(", "[", "{");
    }
    return term.isText() || at(index - 1).is(".") || !Vocabulary.isOperator(term.lexeme().text());
  }

  int indexOf(String written) {
    return indexOf(term -> term.is(written));
  }

  private int indexOf(Predicate<Term> wanted) {
    return IntStream.range(0, size()).filter(i -> wanted.test(at(i))).findFirst().orElse(-1);
  }

  boolean has(String written) {
    return indexOf(written) >= 0;
  }

  /** The terms after a word or sign; none if the phrase lacks it. */
  Phrase after(String written) {
    return has(written) ? from(indexOf(written) + 1) : EMPTY;
  }

  /** The content of the first braces. */
  Phrase braces() {
    return at(indexOf("{")).inner();
  }

  /** The names at the beginning that are joined by dots. */
  List<String> names() {
    List<String> names = new ArrayList<>();
    for (int i = 0; at(i).isName() && (i == 0 || at(i - 1).is(".")); i += 2) {
      names.add(at(i).name());
    }
    return names;
  }

  String dotted() {
    return String.join(".", names());
  }

  /** Whether the cursor is at one of the {@link #names}. */
  boolean isInName() {
    return current().isCursor() && cursor() < 2 * names().size() - 1;
  }

  List<String> texts() {
    return terms.stream().filter(it -> it.isText() && !it.hasCursor()).map(Term::name).toList();
  }

  /** The parts between commas. */
  List<Phrase> items() {
    return split((_, index) -> at(index).is(",")).stream()
        .map(item -> item.at(0).is(",") ? item.from(1) : item)
        .toList();
  }

  /** The values of a map by their keys, without the key at the cursor. */
  Map<String, Phrase> entries() {
    Map<String, Phrase> entries = new LinkedHashMap<>();
    for (Phrase item : items()) {
      // A new key has no comma between itself and the next entry yet.
      Phrase entry = item.cursor() == 0 ? item.from(1) : item;
      if (entry.at(1).is(":")) {
        entries.put(entry.keyword(), entry.from(2));
      }
    }
    return entries;
  }

  Phrase value(String key) {
    return entries().getOrDefault(key, EMPTY);
  }

  /** Splits the phrase before each keyword, unless the word is a name at its place. */
  List<Phrase> clauses(Collection<String> keywords) {
    return split(
        (start, index) ->
            at(index).lexeme().kind() == Lexeme.Kind.WORD
                && keywords.contains(at(index).name())
                && !at(index + 1).is(".")
                && endsValue(index - 1)
                && (at(index).startsLine() || !needsMore(start, index - 1, keywords)));
  }

  private boolean needsMore(int start, int index, Collection<String> keywords) {
    if (at(index).isCursor()) {
      // At the beginning of a line, the author types the keyword for the rest of this line.
      return at(index).startsLine();
    }
    if (index == start) {
      return keywords.contains(at(index).name())
          && !at(index).is("stop", "compensate", "commit", "continue");
    }
    return at(index).is("if", "after", "until", "then") && !at(index - 1).is(".");
  }

  /** The test gets the index at which the current part begins, and that of the next term. */
  private List<Phrase> split(BiPredicate<Integer, Integer> begins) {
    List<Phrase> parts = new ArrayList<>();
    int start = 0;
    for (int i = 1; i <= size(); i++) {
      if (i == size() || begins.test(start, i)) {
        parts.add(to(i).from(start));
        start = i;
      }
    }
    return parts;
  }

  static Phrase withCursor(List<Phrase> phrases) {
    return phrases.stream().filter(Phrase::hasCursor).findFirst().orElse(EMPTY);
  }

  static Phrase withKeyword(List<Phrase> phrases, String keyword) {
    return phrases.stream().filter(it -> it.at(0).is(keyword)).findFirst().orElse(EMPTY);
  }
}
