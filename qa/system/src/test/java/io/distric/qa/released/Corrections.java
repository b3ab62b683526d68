package io.distric.qa.released;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of {@code corrections.txt}: the differences that a release may have to today. */
final class Corrections {

  private static final Pattern REASON = Pattern.compile("(corrects|released by \\w+): \\S.*");

  /** Comments, and the lines that the scripts in {@code scripts/previous} check. */
  private static final Pattern OTHER_LINE =
      Pattern.compile("(#| +(violates:|effect:|changelog:|\\w+: (new )?test) ).*");

  private record Entry(String line, Pattern difference) {}

  private final List<Entry> entries = new ArrayList<>();

  /** Reads the entries for one of the releases. */
  Corrections(String text, String release, List<String> releases) {
    String reason = "";
    for (String line : text.lines().filter(it -> !OTHER_LINE.matcher(it).matches()).toList()) {
      if (!line.startsWith(" ")) {
        reason = line;
        continue;
      }
      String[] parts = line.strip().split(": ", 2);
      List<String> named = List.of(parts[0].split(" "));
      if (!REASON.matcher(reason).matches() || parts.length < 2 || !releases.containsAll(named)) {
        throw new IllegalArgumentException(
            "write 'corrects: WRONG RESULT', and below it '  RELEASES: DIFFERENCE', not: " + line);
      }
      if (named.contains(release)) {
        entries.add(new Entry(line.strip(), glob(parts[1])));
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
