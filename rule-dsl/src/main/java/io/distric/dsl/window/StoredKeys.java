package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;

/**
 * Converts keys to texts in whose order a binary search finds prefixes, networks and ranges, and
 * does this search. The log and snapshots contain these texts, so their form must not change.
 */
public final class StoredKeys {

  /** Begins the stored form of networks and ranges. Unicode reserves it for internal use. */
  static final String MARK = "\uffff";

  private StoredKeys() {}

  /**
   * Returns the stored form of a key.
   *
   * @param key as users write it; for a range a JSON list of two texts
   */
  public static String of(KeyMatch match, String key) throws BadKeyException {
    return switch (match) {
      case EXACT -> key;
      case PREFIX -> prefix(key);
      case NETWORK -> NetworkKeys.stored(key);
      case RANGE -> RangeKeys.stored(key);
    };
  }

  private static String prefix(String key) throws BadKeyException {
    if (key.isEmpty()) {
      throw new BadKeyException(
          "the prefix is empty", "remove the row, and give a default with ?? in the rule");
    }
    if (key.endsWith("*")) {
      throw new BadKeyException(
          "the prefix '" + key + "' ends with '*'", "remove it; a prefix needs no wildcard");
    }
    return key;
  }

  /** Returns a stored key as users write it. */
  public static String written(String stored) {
    if (NetworkKeys.isNetwork(stored)) {
      return NetworkKeys.written(stored);
    }
    return RangeKeys.isRange(stored) ? RangeKeys.written(stored) : stored;
  }

  /** Returns the row for a value, or missing. */
  public static Value find(KeyMatch match, OrderedRows rows, String value) {
    return switch (match) {
      case EXACT -> rows.row(value);
      case PREFIX -> longestPrefix(rows, value);
      case NETWORK -> NetworkKeys.find(rows, value);
      case RANGE -> RangeKeys.find(rows, value);
    };
  }

  /** Each key between a prefix and the value begins with that prefix, so it limits its length. */
  private static Value longestPrefix(OrderedRows rows, String value) {
    int length = value.length();
    while (length > 0) {
      String key = rows.keyBefore(value.substring(0, length) + '\0');
      if (key == null) {
        break;
      }
      length = sharedChars(key, value);
      if (length == key.length()) {
        if (rows.row(key) instanceof Value.Fields row) {
          return row;
        }
        length--;
      }
    }
    return Value.Missing.MISSING;
  }

  private static int sharedChars(String one, String other) {
    int limit = Math.min(one.length(), other.length());
    int shared = 0;
    while (shared < limit && one.charAt(shared) == other.charAt(shared)) {
      shared++;
    }
    return shared;
  }
}
