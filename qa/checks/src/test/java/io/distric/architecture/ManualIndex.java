package io.distric.architecture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds pages of the manual that their index omits or repeats. The index of a page is the README.md
 * of its folder, or else that of the manual. The site takes the order of its pages from these.
 */
final class ManualIndex {

  private static final String MANUAL = "docs/";
  private static final String INDEX = "README.md";

  private ManualIndex() {}

  static List<Finding> check(Map<String, String> textByPath) {
    List<Finding> findings = new ArrayList<>();
    for (String page : new TreeSet<>(textByPath.keySet())) {
      if (!page.startsWith(MANUAL) || page.equals(MANUAL + INDEX)) {
        continue;
      }
      String own = page.substring(0, page.lastIndexOf('/') + 1);
      String folder =
          textByPath.containsKey(own + INDEX) && !page.equals(own + INDEX) ? own : MANUAL;
      String target = page.substring(folder.length());
      String index = textByPath.getOrDefault(folder + INDEX, "");
      long links =
          Pattern.compile("](" + target + ")", Pattern.LITERAL).matcher(index).results().count();
      if (links != 1) {
        findings.add(
            new Finding(folder + INDEX, 1, "link to " + target + " once, not " + links + " times"));
      }
    }
    return findings;
  }
}
