package io.distric.qa.progress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts the tests in the reports of Surefire and Failsafe. One thread at a time uses it. */
final class Reports {

  private static final int DEPTH_MAX = 3;
  private static final List<String> FOLDERS =
      List.of("target/surefire-reports", "target/failsafe-reports");
  private static final Pattern OUTPUT = Pattern.compile("(?s)<!\\[CDATA\\[.*?]]>");
  private static final Pattern TEST = Pattern.compile("<testcase ");
  private static final Pattern FAILED = Pattern.compile("<(failure|error)[ />]");
  private static final Pattern SKIPPED = Pattern.compile("<skipped[ />]");

  private final Path root;
  private final long sinceMillis;
  private final List<File> modules = new ArrayList<>();

  /** The counts of complete reports, by their paths and times. */
  private final Map<String, Count> known = new HashMap<>();

  /** Ignores the reports that are older than {@code sinceMillis}: other builds have left them. */
  Reports(Path root, long sinceMillis) {
    this.root = root;
    this.sinceMillis = sinceMillis;
    addModules(root.toFile(), 0);
  }

  /** Returns the tests that have ended, by the folders of their modules. */
  Map<String, Count> count() {
    Map<String, Count> counts = new TreeMap<>();
    for (File module : modules) {
      for (String folder : FOLDERS) {
        for (File file : list(new File(module, folder))) {
          if (file.getName().matches("TEST-.*\\.xml") && file.lastModified() >= sinceMillis) {
            counts.merge(root.relativize(module.toPath()).toString(), count(file), Count::plus);
          }
        }
      }
    }
    counts.values().removeIf(Count.NONE::equals);
    return counts;
  }

  private Count count(File report) {
    String key = report + " " + report.lastModified();
    if (!known.containsKey(key)) {
      String xml = read(report);
      if (!xml.stripTrailing().endsWith("</testsuite>")) {
        return Count.NONE;
      }
      known.put(key, count(OUTPUT.matcher(xml).replaceAll("")));
    }
    return known.getOrDefault(key, Count.NONE);
  }

  /** The attributes of the suite are not used, because they can lack nested classes. */
  private static Count count(String xml) {
    Count count = Count.NONE;
    for (String test : TEST.splitAsStream(xml).skip(1).toList()) {
      if (FAILED.matcher(test).find()) {
        count = count.plus(new Count(0, 1, 0));
      } else {
        count = count.plus(SKIPPED.matcher(test).find() ? new Count(0, 0, 1) : new Count(1, 0, 0));
      }
    }
    return count;
  }

  private static String read(File report) {
    try {
      return Files.readString(report.toPath(), ISO_8859_1);
    } catch (IOException beingReplaced) {
      return "";
    }
  }

  private void addModules(File folder, int depth) {
    if (new File(folder, "pom.xml").isFile()) {
      modules.add(folder);
    }
    for (File child : depth < DEPTH_MAX ? list(folder) : List.<File>of()) {
      if (child.isDirectory() && !child.getName().matches("\\..*|src|target|node_modules")) {
        addModules(child, depth + 1);
      }
    }
  }

  private static List<File> list(File folder) {
    File[] files = folder.listFiles();
    return files == null ? List.of() : List.of(files);
  }
}
