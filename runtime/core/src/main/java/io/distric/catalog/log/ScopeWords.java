package io.distric.catalog.log;

import io.distric.access.KeyScope;
import io.distric.access.NamePatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the scope of an access key as words among its roles. A release that does not know such a
 * word refuses the data, instead of using the key without its scope.
 */
final class ScopeWords {

  private static final String WORKFLOW = "workflow:";
  private static final String TASK_TYPE = "task:";
  private static final String TABLE = "table:";
  private static final String RATE = "rate:";
  private static final String HIDE_DATA = "hide:data";

  private ScopeWords() {}

  static List<String> of(KeyScope scope) {
    List<String> words = new ArrayList<>();
    scope.workflows().patterns().forEach(pattern -> words.add(WORKFLOW + pattern));
    scope.taskTypes().patterns().forEach(pattern -> words.add(TASK_TYPE + pattern));
    scope.tables().patterns().forEach(pattern -> words.add(TABLE + pattern));
    KeyScope.Rate rate = scope.rate();
    if (rate != null) {
      words.add(RATE + rate.count() + "/" + rate.period().toMillis());
    }
    if (scope.hidesData()) {
      words.add(HIDE_DATA);
    }
    return words;
  }

  static boolean includes(String word) {
    return word.equals(HIDE_DATA)
        || Stream.of(WORKFLOW, TASK_TYPE, TABLE, RATE).anyMatch(word::startsWith);
  }

  /** Returns the scope in a list that also has other words. */
  static KeyScope read(List<String> words) {
    return new KeyScope(
        new NamePatterns(values(words, WORKFLOW)),
        new NamePatterns(values(words, TASK_TYPE)),
        new NamePatterns(values(words, TABLE)),
        values(words, RATE).stream().map(ScopeWords::rate).findFirst().orElse(null),
        words.contains(HIDE_DATA));
  }

  private static List<String> values(List<String> words, String prefix) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .toList();
  }

  private static KeyScope.Rate rate(String text) {
    String[] parts = text.split("/", -1);
    return new KeyScope.Rate(
        Integer.parseInt(parts[0]), Duration.ofMillis(Long.parseLong(parts[1])));
  }
}
