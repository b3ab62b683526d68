package io.distric.erasure.copies;

import io.distric.command.Erasure;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.erasure.FoundIds;
import io.distric.facts.Forget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the value of an erasure, and the ids of its data, in texts. Immutable. */
public final class Mentions {

  private static final Pattern INSTANCE =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private static final Pattern LABEL = Pattern.compile("^[^:\\s]++:(.+)");
  private static final Pattern QUOTED = Pattern.compile("'([^']*+)'");

  private final Erasure erasure;
  private final ErasureHints hints;
  private final Set<UUID> instances;
  private final FoundIds earlier;

  /** The business keys and message ids. */
  private final Set<String> ids;

  private final boolean onlyInstances;

  public Mentions(Erasure erasure, Erased erased) {
    this.erasure = erasure;
    this.hints = ErasureHints.of(erasure);
    this.instances = erased.instances();
    this.earlier = erased.earlier();
    this.ids =
        Stream.concat(
                erased.businessKeys().stream(), erased.messages().stream().map(Forget.Message::id))
            .filter(id -> !id.isEmpty())
            .collect(Collectors.toUnmodifiableSet());
    this.onlyInstances = false;
  }

  private Mentions(Mentions all) {
    this.erasure = all.erasure;
    this.hints = all.hints;
    this.instances = all.instances;
    this.earlier = all.earlier;
    this.ids = all.ids;
    this.onlyInstances = true;
  }

  /** Returns the search for a text of some time. After the request, only instances count. */
  public Mentions inTextFrom(long time) {
    return time <= erasure.time() ? this : new Mentions(this);
  }

  /** Returns whether a text has the id of an erased instance. */
  public boolean hasInstance(String text) {
    return !(instances.isEmpty() && earlier.isEmpty())
        && instancesIn(text).anyMatch(id -> instances.contains(id) || earlier.hasInstance(id));
  }

  /**
   * For a restore: returns whether the erasure has covered a bulk action in the original cluster.
   */
  public boolean hasBulkAction(String id) {
    return earlier.has(FoundIds.Kind.BULK_ACTION, List.of(id));
  }

  /** Returns the ids of instances in a text. */
  static Stream<UUID> instancesIn(String text) {
    return INSTANCE.matcher(text).results().map(it -> UUID.fromString(it.group()));
  }

  /** Returns whether a text has the value, a business key, a message id or an instance. */
  public boolean isIn(String text) {
    return hasInstance(text) || (!onlyInstances && (hasWholeId(text) || hasValueAsWords(text)));
  }

  /** An id such as {@code 1} is also an ordinary word, so it must be a text, a label or quoted. */
  private boolean hasWholeId(String text) {
    return isId(text)
        || LABEL.matcher(text).results().anyMatch(it -> isId(it.group(1)))
        || QUOTED.matcher(text).results().anyMatch(it -> isId(it.group(1)));
  }

  private boolean isId(String text) {
    return ids.contains(text)
        || (!text.isEmpty() && earlier.has(FoundIds.Kind.TEXT, List.of(text)))
        || (!text.isEmpty() && text.length() == hints.length() && erasure.hasValue(text));
  }

  private boolean hasValueAsWords(String text) {
    int length = hints.length();
    return length > 0
        && !hints.digits()
        && IntStream.rangeClosed(0, text.length() - length)
            .filter(start -> isEdge(text, start) && isEdge(text, start + length))
            .anyMatch(start -> erasure.hasValue(text.substring(start, start + length)));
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

  /**
   * Does the same as {@link #isIn} for JSON, which can be cut off. Names of fields do not count.
   */
  boolean isInJson(String json) {
    int start = json.indexOf('"') + 1;
    while (start > 0) {
      int end = start;
      while (end < json.length() && json.charAt(end) != '"') {
        end += json.charAt(end) == '\\' ? 2 : 1;
      }
      if (!isName(json, end + 1)
          && isIn(unescaped(json.substring(start, Math.min(end, json.length()))))) {
        return true;
      }
      start = json.indexOf('"', end + 1) + 1;
    }
    return false;
  }

  private static boolean isName(String json, int after) {
    int next = after;
    while (next < json.length() && Character.isWhitespace(json.charAt(next))) {
      next++;
    }
    return json.startsWith(":", next);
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
