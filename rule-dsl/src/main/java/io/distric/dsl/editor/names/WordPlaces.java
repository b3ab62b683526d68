package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Model;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the positions of words, which syntax trees do not have. Replaces the occurrences of a name
 * by numbered markers, reads the file again, and looks at which words have the markers. So the
 * readers alone know the notations. Confined to one thread.
 */
final class WordPlaces {

  /** Maximum number of characters that one search reads, in all its attempts. */
  static final long CHARACTERS_MAX = 32L << 20;

  private static final Pattern MARKER = Pattern.compile("zq(\\d{1,9})qz");

  private final SourceText source;
  private final List<Word> words;
  private final String name;

  WordPlaces(SourceText source, List<Word> words, String name) {
    this.source = source;
    this.words = words;
    this.name = name;
  }

  /** Returns the offsets at which a text has a name, and not only a part of a longer one. */
  static List<Integer> occurrences(String text, String name) {
    String letter = "[\\p{L}\\p{N}_]";
    String pattern =
        "(?<!%s)%s(?=(?:%s)?(?!%s))"
            .formatted(letter, Pattern.quote(name), Vocabulary.BEFORE, letter);
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::start).toList();
  }

  /**
   * Returns the offset of the name in each of the words with some indexes, as far as it has one.
   */
  Map<Integer, Integer> of(Set<Integer> indexes) {
    Map<Integer, Integer> found = new HashMap<>();
    TextLines lines = new TextLines(source.text());
    List<List<Integer>> attempts = new ArrayList<>(List.of(occurrences(source.text(), name)));
    long read = 0;
    while (!attempts.isEmpty() && found.size() < indexes.size() && read < CHARACTERS_MAX) {
      int missing = indexes.stream().filter(it -> !found.containsKey(it)).findFirst().orElseThrow();
      int line = words.get(missing).line() - 1;
      List<Integer> offsets =
          Collections.min(attempts, Comparator.comparingInt(it -> distance(lines, it, line)));
      attempts.remove(offsets);
      read += source.text().length();
      Map<Integer, Integer> marked = mark(offsets).orElse(null);
      if (marked != null) {
        marked.keySet().retainAll(indexes);
        found.putAll(marked);
      } else if (offsets.size() > 1) {
        attempts.addAll(split(offsets));
      }
    }
    return found;
  }

  /**
   * Returns the offsets by the indexes of their words. Empty if the markers change the structure of
   * the file, because one replaces a keyword.
   */
  Optional<Map<Integer, Integer>> mark(List<Integer> offsets) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (int offset : offsets) {
      text.append(source.text(), copied, offset).append("zq").append(offset).append("qz");
      copied = offset + name.length();
    }
    text.append(source.text(), copied, source.text().length());
    Model model =
        new SourceReader()
            .read(new SourceText(source.name(), text.toString(), source.beside()))
            .model();
    List<Word> marked =
        DeclarationWords.of(model, new NameGraph(), new PossibleSchemas(List.of())).all();
    if (marked.size() != words.size()) {
      return Optional.empty();
    }
    Map<Integer, Integer> found = new TreeMap<>();
    for (int i = 0; i < marked.size(); i++) {
      String word = marked.get(i).text();
      // If a marker replaces a name with a dot, the words around this dot become empty.
      if ((word.isEmpty() && name.contains(".")) || word.equals(words.get(i).text())) {
        continue;
      }
      Matcher marker = MARKER.matcher(word);
      if (!marker.find()) {
        return Optional.empty();
      }
      found.put(i, Integer.parseInt(marker.group(1)));
    }
    return Optional.of(found);
  }

  /** The number of lines between a line and the nearest of some offsets. */
  private static int distance(TextLines lines, List<Integer> offsets, int line) {
    return offsets.stream().mapToInt(it -> Math.abs(lines.line(it) - line)).min().orElse(0);
  }

  /** Keywords mostly have other neighbours than names, so few attempts separate the two. */
  private List<List<Integer>> split(List<Integer> offsets) {
    Map<String, List<Integer>> alike =
        offsets.stream()
            .collect(Collectors.groupingBy(this::neighbours, TreeMap::new, Collectors.toList()));
    int half = offsets.size() / 2;
    return alike.size() > 1
        ? List.copyOf(alike.values())
        : List.of(offsets.subList(0, half), offsets.subList(half, offsets.size()));
  }

  private String neighbours(int offset) {
    String text = source.text();
    return text.substring(
        Math.max(0, offset - 2), Math.min(text.length(), offset + name.length() + 1));
  }
}
