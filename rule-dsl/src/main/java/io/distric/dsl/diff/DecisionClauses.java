package io.distric.dsl.diff;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.print.CellText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/** Compares the rows of two versions of a decision table, wherever they are written. */
final class DecisionClauses {
  private DecisionClauses() {}

  /** Lists changed, removed and added rows, and the first place at which the order differs. */
  static List<Change.Clause> rows(Decision before, Decision after) {
    List<Integer> removed = onlyIn(before, after);
    List<Integer> added = onlyIn(after, before);
    List<Change.Clause> clauses = new ArrayList<>();
    Map<Integer, String> replaced = new HashMap<>();
    added.forEach(row -> replaced.put(row, text(after, row)));
    for (int row : removed) {
      String now = replaced.remove(row);
      clauses.add(
          new Change.Clause(before.rowName(row), text(before, row), now == null ? "" : now));
    }
    added.stream()
        .filter(replaced::containsKey)
        .forEach(row -> clauses.add(new Change.Clause(after.rowName(row), "", text(after, row))));
    List<Integer> old = kept(before, removed);
    List<Integer> now = kept(after, added);
    for (int i = 0; i < old.size(); i++) {
      if (!before.rows().get(old.get(i)).equals(after.rows().get(now.get(i)))) {
        String name = "order at " + after.rowName(now.get(i));
        clauses.add(new Change.Clause(name, text(before, old.get(i)), text(after, now.get(i))));
        break;
      }
    }
    return clauses;
  }

  /** Stands for a DMN file, which is too long to show. */
  static String summary(String content) {
    CRC32 checksum = new CRC32();
    checksum.update(content.getBytes(StandardCharsets.UTF_8));
    return "%s characters, checksum %08x".formatted(content.length(), checksum.getValue());
  }

  private static List<Integer> onlyIn(Decision one, Decision other) {
    Map<Decision.Row, Integer> left = new HashMap<>();
    other.rows().forEach(row -> left.merge(row, 1, Integer::sum));
    List<Integer> only = new ArrayList<>();
    for (int row = 0; row < one.rows().size(); row++) {
      if (left.merge(one.rows().get(row), -1, Integer::sum) < 0) {
        only.add(row);
      }
    }
    return only;
  }

  private static List<Integer> kept(Decision decision, List<Integer> others) {
    return IntStream.range(0, decision.rows().size())
        .filter(row -> Collections.binarySearch(others, row) < 0)
        .boxed()
        .toList();
  }

  private static String text(Decision decision, int position) {
    Decision.Row row = decision.rows().get(position);
    return row.when().stream().map(CellText::inBlock).collect(Collectors.joining(", "))
        + " => "
        + String.join(", ", CellText.results(row));
  }
}
