package io.distric.verticle.messages;

import io.distric.verticle.refusal.RefusedException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;

/**
 * A place in the list of decisions, which has the newest first.
 *
 * @param identity client and id of a message; empty for the place before all messages of the time
 */
record DecisionPlace(long time, String identity) implements Comparable<DecisionPlace> {

  private static final Comparator<DecisionPlace> ORDER =
      Comparator.comparingLong(DecisionPlace::time)
          .reversed()
          .thenComparing(DecisionPlace::identity);

  static DecisionPlace of(long time, String client, String id) {
    return new DecisionPlace(time, client + "\n" + id);
  }

  static DecisionPlace parse(String cursor) {
    try {
      int dot = cursor.indexOf('.');
      long time = Long.parseLong(cursor.substring(0, Math.max(0, dot)));
      byte[] identity = Base64.getUrlDecoder().decode(cursor.substring(dot + 1));
      return new DecisionPlace(time, new String(identity, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      throw RefusedException.badParameter(
          "cursor must be the field 'next' of the previous page", "cursor");
    }
  }

  String cursor() {
    byte[] bytes = identity.getBytes(StandardCharsets.UTF_8);
    return time + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  boolean isAfter(DecisionPlace other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(DecisionPlace other) {
    return ORDER.compare(this, other);
  }
}
