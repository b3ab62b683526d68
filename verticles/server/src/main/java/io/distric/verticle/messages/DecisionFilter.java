package io.distric.verticle.messages;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects past decisions. An empty text selects all.
 *
 * @param since earliest time, in milliseconds since the epoch
 * @param before first time after the period
 * @param rule a rule that has matched
 * @param id the beginning of the id of the message
 * @param reply a part of the JSON of the reply, in upper or lower case
 * @param text a part of the JSON of the message, in upper or lower case
 */
record DecisionFilter(long since, long before, String rule, String id, String reply, String text) {

  /** The spaces after the name of a field, and before it. */
  private static final Pattern LAYOUT = Pattern.compile("(?<=\":)\\s+|(?<=[,{])\\s+(?=\")");

  /** Tests everything but the time. */
  boolean selects(String messageId, List<String> matched, byte @Nullable [] answer, byte[] json) {
    return messageId.startsWith(id)
        && (rule.isEmpty() || matched.contains(rule))
        && contains(answer, reply)
        && contains(json, text);
  }

  private static boolean contains(byte @Nullable [] json, String part) {
    if (part.isEmpty()) {
      return true;
    }
    if (json == null) {
      return false;
    }
    String stored = new String(json, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT);
    String wanted = part.toLowerCase(Locale.ROOT);
    // People copy a field from formatted JSON.
    return stored.contains(wanted)
        || (wanted.contains("\": ") && stored.contains(LAYOUT.matcher(wanted).replaceAll("")));
  }
}
