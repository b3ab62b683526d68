package io.distric.qa.released;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of {@code differences.txt}, each below a quotation of its upgrade step. */
final class DeliberateDifferences {

  private static final int QUOTED_WORDS_MIN = 4;

  private record Entry(String line, Pattern difference) {}

  private final List<Entry> entries = new ArrayList<>();

  /** Reads the file. Each quotation must stand in the changelog above the release. */
  DeliberateDifferences(String text, String changelog, String release) {
    String steps = changelog.substring(0, changelog.indexOf("\n## " + release + "\n"));
    String quotation = "";
    for (String line : text.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList()) {
      if (!line.startsWith(" ")) {
        quotation = line.strip();
      } else if (steps.contains(quotation) && quotation.split(" ", -1).length >= QUOTED_WORDS_MIN) {
        entries.add(new Entry(line.strip(), glob(line.strip())));
      } else {
        throw new IllegalArgumentException(
            "quote at least %d words of an upgrade step since %s in CHANGELOG.md, not '%s', above:%s"
                .formatted(QUOTED_WORDS_MIN, release, quotation, line));
      }
    }
  }

  /** Returns the differences that have no entry. */
  List<String> unexplained(List<String> differences) {
    return differences.stream()
        .filter(it -> entries.stream().noneMatch(entry -> entry.difference.matcher(it).matches()))
        .toList();
  }

  /** Returns the entries that match none of the differences. */
  List<String> unused(List<String> differences) {
    return entries.stream()
        .filter(entry -> differences.stream().noneMatch(entry.difference.asMatchPredicate()))
        .map(Entry::line)
        .toList();
  }

  private static Pattern glob(String text) {
    return Pattern.compile(
        Stream.of(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
  }
}
