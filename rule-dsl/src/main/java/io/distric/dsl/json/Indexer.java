package io.distric.dsl.json;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.JsonWords;
import io.distric.dsl.value.KeyHash;
import io.distric.dsl.value.MalformedJson;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Validates one text, and collects the entries of its {@link JsonIndex}.
 * Methods take the position of a token, and return the position after it.
 */
final class Indexer {

  /** Parsers differ in their limits for longer keys and numbers. */
  private static final int TOKEN_BYTES_MAX = 900;

  /** The keys of a larger object go into a hash table to find duplicates. */
  private static final int PAIRED_KEYS_MAX = 24;

  /** A number with more decimal places can be small enough to be written with an exponent. */
  private static final int PLAIN_SCALE_MAX = 6;

  /** Result of the fast methods for a token that needs the scanner. */
  private static final int UNUSUAL = -1;

  private static final int FIRST_ENTRIES_MAX = 4096;
  private static final int USUAL_TOKEN_BYTES = 7;

  private final JsonScanner scanner = new JsonScanner();
  private final byte[] bytes;
  private long[] entries;
  private int count;

  /** The hashes of the keys of all open objects. */
  private long[] keys = new long[16];

  private int keyCount;

  /** The marks of the innermost open object or list so far. */
  private int marks;

  private Indexer(byte[] bytes) {
    this.bytes = bytes;
    this.entries = new long[Math.min(FIRST_ENTRIES_MAX, bytes.length / USUAL_TOKEN_BYTES + 8)];
    scanner.reset(bytes, 0, bytes.length, Integer.MAX_VALUE);
  }

  /** Returns null if the text cannot be indexed. */
  static long @Nullable [] entries(byte[] json) {
    Indexer indexer = new Indexer(json);
    try {
      int end = indexer.blank(indexer.value(indexer.blank(0), 0));
      return end == json.length ? indexer.entries : null;
    } catch (MalformedJson _) {
      return null;
    }
  }

  private int value(int at, int depth) throws MalformedJson {
    return switch (scanner.at(at)) {
      case '"' -> add(at, scanner.text(at), scanner.marks());
      case '{' -> container(at, '}', depth + 1);
      case '[' -> container(at, ']', depth + 1);
      case 't' -> add(at, scanner.word(at, "true"), 0);
      case 'f' -> add(at, scanner.word(at, "false"), 0);
      case 'n' -> add(at, scanner.word(at, "null"), 0);
      default -> number(at);
    };
  }

  private int container(int from, char close, int depth) throws MalformedJson {
    require(depth <= Json.DEPTH_MAX, from);
    int token = reserve(2);
    int outerMarks = marks;
    int firstKey = keyCount;
    int size = 0;
    marks = JsonIndex.CONTAINER;
    int at = blank(from + 1);
    for (; scanner.at(at) != close; size++) {
      if (size > 0) {
        require(scanner.at(at) == ',', at);
        at = blank(at + 1);
      }
      int after = close == '}' ? usualField(at) : UNUSUAL;
      at = blank(after == UNUSUAL ? value(close == '}' ? key(at) : at, depth) : after);
    }
    require(areDistinct(firstKey), from);
    keyCount = firstKey;
    entries[token] = JsonIndex.entry(from, at + 1, marks);
    entries[token + 1] = JsonIndex.extent(size, count);
    marks |= outerMarks;
    return at + 1;
  }

  /**
   * Reads a field with a short number or an ASCII text without escapes, or else changes nothing.
   */
  private int usualField(int quote) {
    byte[] json = bytes;
    int colon = plainText(json, quote);
    if (colon == UNUSUAL || colon + 2 + Long.BYTES > json.length || json[colon] != ':') {
      return UNUSUAL;
    }
    boolean spaced = json[colon + 1] == ' ';
    int from = colon + (spaced ? 2 : 1);
    int to = json[from] == '"' ? plainText(json, from) : plainNumber(json, from);
    if (to == UNUSUAL || colon - quote > TOKEN_BYTES_MAX) {
      return UNUSUAL;
    }
    int token = reserve(2);
    entries[token] = JsonIndex.entry(quote, colon, 0);
    entries[token + 1] = JsonIndex.entry(from, to, 0);
    marks |= spaced ? JsonIndex.SPACED : 0;
    addKey(KeyHash.of(json, quote + 1, colon - 1));
    return to;
  }

  private static int plainText(byte[] json, int quote) {
    for (int at = quote + 1; at + Long.BYTES <= json.length; at += Long.BYTES) {
      long special = JsonWords.notPlain(JsonWords.at(json, at));
      if (special != 0) {
        int last = at + (Long.numberOfTrailingZeros(special) >>> 3);
        return json[quote] == '"' && json[last] == '"' ? last + 1 : UNUSUAL;
      }
    }
    return UNUSUAL;
  }

  private static int plainNumber(byte[] json, int from) {
    long number = JsonWords.shortNumber(JsonWords.at(json, from));
    int to = from + JsonWords.length(number);
    return number == 0 || (JsonWords.scale(number) > 0 && json[to - 1] == '0') ? UNUSUAL : to;
  }

  /** Returns the position of the key's value. */
  private int key(int at) throws MalformedJson {
    require(scanner.at(at) == '"', at);
    int colon = blank(add(at, scanner.key(at), scanner.marks()));
    require(scanner.at(colon) == ':' && colon - at <= TOKEN_BYTES_MAX, at);
    addKey(scanner.hash());
    return blank(colon + 1);
  }

  private void addKey(long hash) {
    if (keyCount == keys.length) {
      keys = Arrays.copyOf(keys, keyCount * 2);
    }
    keys[keyCount++] = hash;
  }

  /** Different keys with the same hash only send the text to a parser. */
  private boolean areDistinct(int first) {
    if (keyCount - first > PAIRED_KEYS_MAX) {
      return areManyDistinct(first);
    }
    for (int i = first + 1; i < keyCount; i++) {
      for (int other = first; other < i; other++) {
        if (keys[other] == keys[i]) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean areManyDistinct(int first) {
    long[] table = new long[Integer.highestOneBit(keyCount - first) * 4];
    int shift = Long.numberOfLeadingZeros(table.length - 1L);
    for (int i = first; i < keyCount; i++) {
      long key = KeyHash.mix(keys[i], 0) | 1;
      int slot = (int) (key >>> shift);
      for (; table[slot] != 0; slot = (slot + 1) & (table.length - 1)) {
        if (table[slot] == key) {
          return false;
        }
      }
      table[slot] = key;
    }
    return true;
  }

  private int number(int at) throws MalformedJson {
    require(at < bytes.length, at);
    int end = scanner.number(at);
    require(end - at <= TOKEN_BYTES_MAX, at);
    int scale = scanner.scale();
    if (!scanner.isShort()
        || (bytes[at] == '-' && scanner.digits() == 0)
        || (scale > PLAIN_SCALE_MAX
            && bytes[end - scale] == '0'
            && bytes[end - scale + 1] == '0')) {
      return add(at, end, JsonIndex.RARE_NUMBER);
    }
    return add(at, end, scale > 0 && bytes[end - 1] == '0' ? JsonIndex.FINAL_ZERO : 0);
  }

  private int blank(int from) {
    int at = scanner.blank(from);
    if (at != from) {
      marks |= JsonIndex.SPACED;
    }
    return at;
  }

  private int add(int from, int to, int ownMarks) {
    int token = reserve(1);
    entries[token] = JsonIndex.entry(from, to, ownMarks);
    marks |= ownMarks;
    return to;
  }

  private int reserve(int more) {
    if (count + more > entries.length) {
      entries = Arrays.copyOf(entries, entries.length * 2);
    }
    count += more;
    return count - more;
  }

  private void require(boolean condition, int at) throws MalformedJson {
    if (!condition) {
      throw scanner.fault(MalformedJson.Kind.SYNTAX, "the text cannot be indexed", at);
    }
  }
}
