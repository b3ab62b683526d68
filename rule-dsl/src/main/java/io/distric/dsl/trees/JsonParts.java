package io.distric.dsl.trees;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds and counts the parts of one file. Equal parts are often shared. Confined to one thread.
 */
final class JsonParts {

  /** XGBoost writes at least three bytes of JSON for a part, so 64 MiB have fewer. */
  static final int COUNT_MAX = 25_000_000;

  private static final int SHARED_MAX = 100_000;

  private final int countMax;
  private final Map<String, JsonPart> numbers = new HashMap<>();
  private final Map<String, JsonPart> texts = new HashMap<>();
  private int count;

  JsonParts(int countMax) {
    this.countMax = countMax;
  }

  /** Refuses the file if it has no room for so many further parts. */
  void expect(int more) {
    if (more > countMax - count) {
      throw ModelException.of(
          "it has more than " + countMax + " values; train fewer or smaller trees");
    }
  }

  JsonPart scalar(String text, boolean isNumber) {
    Map<String, JsonPart> shared = isNumber ? numbers : texts;
    JsonPart part = shared.get(text);
    if (part == null) {
      part = new JsonPart(text, isNumber, List.of(), Map.of());
      if (shared.size() < SHARED_MAX) {
        shared.put(text, part);
      }
    }
    return counted(part);
  }

  JsonPart list(List<JsonPart> items) {
    return counted(items.isEmpty() ? JsonPart.EMPTY : new JsonPart("", false, items, Map.of()));
  }

  JsonPart map(Map<String, JsonPart> fields) {
    return counted(fields.isEmpty() ? JsonPart.EMPTY : new JsonPart("", false, List.of(), fields));
  }

  private JsonPart counted(JsonPart part) {
    expect(1);
    count++;
    return part;
  }
}
