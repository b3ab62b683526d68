package io.distric.architecture;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the test methods that a page names, but that do not exist. */
final class NamedTests {

  static final Pattern METHOD = Pattern.compile("`(\\w+)\\.(should\\w+)`");

  private NamedTests() {}

  static List<String> missing(String page, Map<String, String> sources) {
    return METHOD
        .matcher(page)
        .results()
        .filter(method -> !exists(method, sources))
        .map(MatchResult::group)
        .toList();
  }

  private static boolean exists(MatchResult method, Map<String, String> sources) {
    return sources.entrySet().stream()
        .filter(source -> source.getKey().endsWith("/" + method.group(1) + ".java"))
        .anyMatch(source -> source.getValue().contains(" " + method.group(2) + "("));
  }
}
