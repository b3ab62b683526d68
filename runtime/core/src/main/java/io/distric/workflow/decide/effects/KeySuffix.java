package io.distric.workflow.decide.effects;

import io.distric.workflow.state.effects.CountedKey;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The end of a default key, which tells the effects of one task apart. Immutable.
 *
 * @param upgraded whether the task is in an {@code on_failure} that may have run without a record
 * @param again number of the superseded effects before this one
 * @param hashed whether it ends with the hash of the parameters
 */
record KeySuffix(boolean upgraded, int again, boolean hashed) {

  private static final Pattern TEXT =
      Pattern.compile("(:upgraded)?(?::again(\\d{1,8}))?(:\\p{XDigit}+)?");

  // The parts of the number, which is stored.
  private static final int HASHED = 1;
  private static final int UPGRADED = 2;
  private static final int AGAIN = 4;

  /** Returns null if a text is no such suffix. */
  static @Nullable KeySuffix parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    String again = parts.group(2);
    return new KeySuffix(
        parts.group(1) != null,
        again == null ? 0 : Integer.parseInt(again),
        parts.group(3) != null);
  }

  static KeySuffix of(CountedKey key) {
    int number = key.ending();
    return new KeySuffix((number & UPGRADED) != 0, number / AGAIN, (number & HASHED) != 0);
  }

  /** Returns the value for {@link CountedKey#ending}. */
  int number() {
    return again * AGAIN + (upgraded ? UPGRADED : 0) + (hashed ? HASHED : 0);
  }

  String text(long hash) {
    return (upgraded ? ":upgraded" : "")
        + (again == 0 ? "" : ":again" + again)
        + (hashed ? ":" + Long.toHexString(hash) : "");
  }
}
