package io.distric.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.json.JsonIndex;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/** JSON texts in many spellings, some of them invalid. All are long enough to get an index. */
public final class RandomJson {

  private static final List<String> NUMBERS =
      words(
          """
          0 -0 0.0 -0.0 -0.5 100 1.50 1e2 1E+2 1e-7 0e5 0.000001 0.0000001 0.0000000 1.0000001
          1e30 1e31 1e-32 12.5e40 123456789012345678 9223372036854775808 -9223372036854775808
          10000000 100000000000000000 0.12345678901234567 1000000000000000000000000000000000
          0.00000000000000000000000000000000001\
          """);

  private static final List<String> CHARACTERS =
      words(
          """
          a word abcdefghijk / , : { ] ä € 😀 \177 \\" \\\\ \\/ \\b \\f \\n \\r \\t \\u0000 \\u001f
          \\u001F \\u000a \\u0022 \\u0061 \\u00e4 \\u2028 \\uffff \\ud83d\\ude00 \\uD83D\\uDE00\
          """);

  private static final List<String> FAULTS =
      words(
          """
          "\\ud83d" "\\ude00" "\\x" 01 1. .5 - +1 1e 1e99999 1e99999999999 tru nulll [1,] [,1] [1}
          {"a":1,} {"a"} {a:1} {"a":1,"a":2} {"a":1,"\\u0061":2} {"ä":1,"\\u00e4":2} []]\
          """);

  private final SplittableRandom random = Seed.random();
  private boolean spaced;

  private RandomJson() {}

  /** Returns the edge cases, and random texts. */
  public static List<byte[]> texts() {
    List<String> edges = new ArrayList<>(FAULTS);
    edges.addAll(NUMBERS);
    CHARACTERS.forEach(it -> edges.add('"' + it + '"'));
    CHARACTERS.forEach(it -> edges.add("{\"" + it.repeat(50) + "\":\"" + it.repeat(9000) + "\"}"));
    for (int depth : new int[] {511, 512, 513, 1201}) {
      edges.add("[".repeat(depth) + "]".repeat(depth));
    }
    edges.addAll(List.of("", "9".repeat(200), "0." + "0".repeat(1100), "\ufeff{}"));
    edges.add("{\"" + "k".repeat(60_000) + "\":1}");
    List<byte[]> texts = new ArrayList<>();
    edges.forEach(edge -> texts.addAll(List.of(padded(edge), padded("{\"a\":" + edge + "}"))));
    RandomJson json = new RandomJson();
    for (int i = Cases.of(2000, 10_000); i > 0; i--) {
      texts.add(json.next());
    }
    return texts;
  }

  private static List<String> words(String text) {
    return List.of(text.split("\\s+"));
  }

  private static byte[] padded(String json) {
    return (" ".repeat(JsonIndex.USEFUL_BYTES_MIN) + json).getBytes(UTF_8);
  }

  private byte[] next() {
    spaced = random.nextBoolean();
    byte[] json = padded(object(random.nextInt(4)));
    int at = random.nextInt(JsonIndex.USEFUL_BYTES_MIN, json.length);
    if (random.nextInt(8) == 0) {
      json[at] = (byte) random.nextInt(256);
    }
    return random.nextInt(30) == 0 ? Arrays.copyOf(json, at) : json;
  }

  private String value(int depth) {
    String value =
        switch (random.nextInt(depth == 0 ? 5 : 8)) {
          case 0 -> pick(NUMBERS);
          case 1 -> random.nextInt(-99, 9999) + "." + random.nextLong(1L << random.nextInt(50));
          case 2 -> pick(List.of("true", "false", "null", "7"));
          case 3, 4 -> '"' + characters(random.nextInt(8)) + '"';
          case 5 -> list(depth - 1);
          default -> object(depth - 1);
        };
    return blank() + value + blank();
  }

  private String object(int depth) {
    StringJoiner fields = new StringJoiner(",", "{" + blank(), "}");
    for (int i = random.nextInt(random.nextInt(12) == 0 ? 40 : 5); i > 0; i--) {
      String key = i < 3 ? "k" + i : characters(random.nextInt(3)) + i;
      key = random.nextInt(150) == 0 ? "k1" : key;
      fields.add(blank() + '"' + key + '"' + blank() + ':' + value(depth));
    }
    return fields.toString();
  }

  private String list(int depth) {
    StringJoiner elements = new StringJoiner(",", "[" + blank(), "]");
    for (int i = random.nextInt(5); i > 0; i--) {
      elements.add(value(depth));
    }
    return elements.toString();
  }

  private String characters(int count) {
    return count == 0 ? "" : pick(CHARACTERS) + characters(count - 1);
  }

  private String blank() {
    return spaced && random.nextInt(6) == 0 ? pick(List.of(" ", "\r\n\t")) : "";
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
