package io.distric.erasure.copies;

import io.distric.command.Erasure;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.facts.Forget;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the value of an erasure, and the ids of its data, in texts. Immutable. */
public final class Mentions {

  private static final Pattern INSTANCE =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final Erasure erasure;
  private final int length;
  private final Set<UUID> instances;

  /** The business keys and message ids, by their lengths. */
  private final Map<Integer, Set<String>> ids;

  public Mentions(Erasure erasure, Erased erased) {
    this.erasure = erasure;
    this.length = ErasureHints.of(erasure).length();
    this.instances = erased.instances();
    this.ids =
        Stream.concat(
                erased.businessKeys().stream(), erased.messages().stream().map(Forget.Message::id))
            .filter(id -> !id.isEmpty())
            .collect(Collectors.groupingBy(String::length, TreeMap::new, Collectors.toSet()));
  }

  /** Returns whether a text has the id of an erased instance. */
  public boolean hasInstance(String text) {
    return !instances.isEmpty()
        && INSTANCE
            .matcher(text)
            .results()
            .anyMatch(it -> instances.contains(UUID.fromString(it.group())));
  }

  /** Returns whether a text has the value, a business key or a message id as whole words. */
  public boolean isIn(String text) {
    for (int start = 0; start < text.length(); start++) {
      if (isEdge(text, start) && beginsAt(text, start)) {
        return true;
      }
    }
    return hasInstance(text);
  }

  private boolean beginsAt(String text, int start) {
    if (length > 0
        && isEdge(text, start + length)
        && erasure.hasValue(text.substring(start, start + length))) {
      return true;
    }
    return ids.entrySet().stream()
        .anyMatch(
            it ->
                isEdge(text, start + it.getKey())
                    && it.getValue().contains(text.substring(start, start + it.getKey())));
  }

  /** So {@code c-7} is neither in {@code c-71} nor in {@code c-7-1}, and {@code 7} not in both. */
  private static boolean isEdge(String text, int at) {
    return at == 0
        || at == text.length()
        || (at < text.length() && !(isOfWord(text.charAt(at - 1)) && isOfWord(text.charAt(at))));
  }

  private static boolean isOfWord(char c) {
    return Character.isLetterOrDigit(c) || c == '-' || c == '_';
  }

  /** Does the same as {@link #isIn} for the texts of JSON, which can be cut off. */
  boolean isInJson(String json) {
    int start = json.indexOf('"') + 1;
    while (start > 0) {
      int end = start;
      while (end < json.length() && json.charAt(end) != '"') {
        end += json.charAt(end) == '\\' ? 2 : 1;
      }
      if (isIn(unescaped(json.substring(start, Math.min(end, json.length()))))) {
        return true;
      }
      start = json.indexOf('"', end + 1) + 1;
    }
    return false;
  }

  private static String unescaped(String content) {
    try {
      return Json.parse(('"' + content + '"').getBytes(StandardCharsets.UTF_8))
              instanceof Value.Text(String text)
          ? text
          : content;
    } catch (MalformedJson _) {
      return content;
    }
  }
}
