package io.distric.dsl.read.mapping;

import io.distric.dsl.read.expression.JsonPointer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the comments of a YAML or JSON file until their declaration is built. Confined to one
 * thread.
 */
final class PendingComments {

  private final Map<String, List<String>> byPlace = new LinkedHashMap<>();

  /**
   * Adds a comment.
   *
   * @param place path of the key or list element that follows the comment
   */
  void add(String place, List<String> lines) {
    if (!lines.isEmpty()) {
      byPlace.computeIfAbsent(place, _ -> new ArrayList<>()).addAll(lines);
    }
  }

  /**
   * Removes and returns all comments, by the path of their key relative to the given position.
   * Comments from outside get an empty path.
   */
  Map<String, List<String>> take(JsonPointer pointer) {
    if (byPlace.isEmpty()) {
      return Map.of();
    }
    String root = pointer.path();
    Map<String, List<String>> below = new LinkedHashMap<>();
    byPlace.forEach(
        (place, lines) -> {
          boolean inside = place.startsWith(root) && place.length() > root.length();
          String rest = inside ? place.substring(root.length() + 1) : "";
          // The keys of a model have no alternatives.
          String key = root.contains("models/") ? rest : canonical(rest);
          below.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(lines);
        });
    byPlace.clear();
    return below;
  }

  /**
   * Replaces alternative keys by the usual ones. Comments in a list of conditions get the path of
   * the whole condition.
   */
  private static String canonical(String place) {
    int end = place.indexOf('/') < 0 ? place.length() : place.indexOf('/');
    return switch (place.substring(0, end)) {
      case "conditions", "all", "any", "not" -> "when";
      case "once", "other_input", "on_running" -> "key";
      case "inputs" -> "input" + place.substring(end);
      default -> place;
    };
  }
}
