package io.distric.dsl.lint;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.expand.DecisionSpace;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds gaps, overlaps and rows without an effect in one decision table. With the policies all and
 * sum, gaps and overlaps are intended.
 */
final class DecisionLint {
  /** Maximum number of findings of each kind. */
  private static final int SHOWN_MAX = 20;

  private final Decision decision;
  private final DecisionSpace space;
  private final Findings findings;
  private final LintBudget budget;
  private final long start;
  private final Map<DiagnosticCode, Integer> counts = new HashMap<>();

  /** Rows that are the first match of some message. */
  private final BitSet reached = new BitSet();

  /** For each row the column from which on it accepts everything. */
  private final int[] openFrom;

  private boolean complete = true;

  private DecisionLint(Decision decision, Findings findings, LintBudget budget, long start) {
    this.decision = decision;
    this.space = new DecisionSpace(decision);
    this.findings = findings;
    this.budget = budget;
    this.start = start;
    this.openFrom = IntStream.range(0, decision.rows().size()).map(this::openFrom).toArray();
  }

  static void check(List<Decision> decisions, LintBudget budget, Findings findings) {
    long start = decisions.isEmpty() ? 0 : budget.nanoClock().getAsLong();
    for (Decision decision : decisions.stream().flatMap(DecisionLint::searched).toList()) {
      if (!decision.hit().takesAll()
          && !decision.when().isEmpty()
          && findings.shows(DeclarationKind.DECISION, decision.name())) {
        new DecisionLint(decision, findings, budget, start).check();
      }
    }
  }

  /** The findings for the tables of a DMN file have the name and place of its declaration. */
  private static Stream<Decision> searched(Decision decision) {
    if (decision.dmn().isEmpty()) {
      return Stream.of(decision);
    }
    return decision.dmn().get().translation().stream()
        .flatMap(translation -> translation.searchable().stream())
        .map(table -> placed(table, decision));
  }

  private static Decision placed(Decision table, Decision owner) {
    List<Decision.Row> rows =
        table.rows().stream()
            .map(row -> new Decision.Row(row.when(), row.then(), row.line(), owner.span()))
            .toList();
    return new Decision(
        owner.name(),
        "",
        table.from(),
        table.sheet(),
        table.when(),
        table.then(),
        table.hit(),
        rows,
        owner.comments(),
        owner.span());
  }

  private void check() {
    BitSet all = new BitSet();
    all.set(0, decision.rows().size());
    visit(all, 0, new int[2 * decision.when().size()]);
    if (complete) {
      all.andNot(reached);
      all.stream().forEach(this::reportUnreached);
    }
    if (complete && decision.hit() == Decision.Hit.FIRST) {
      space.overlaps(this::checkOverlap);
    }
    if (!complete || counts.values().stream().anyMatch(count -> count > SHOWN_MAX)) {
      add(
          DiagnosticCode.DECISION_LINT_LIMIT,
          Severity.WARNING,
          decision.span(),
          complete
              ? "has more findings than the %s of each kind that are shown".formatted(SHOWN_MAX)
              : "was not searched completely for gaps and overlaps",
          complete ? "correct these to see the others" : "run distric lint with more --seconds");
    }
  }

  private int openFrom(int row) {
    int column = decision.when().size();
    if (decision.rows().get(row).computesCondition()) {
      // Such a row can always leave a message to later ones.
      return column + 1;
    }
    while (column > 0 && isOpen(space.runs(column - 1, row), column - 1)) {
      column--;
    }
    return column;
  }

  private boolean isOpen(int[] runs, int column) {
    return runs.length == 2 && runs[0] == 0 && runs[1] > space.scale(column).missing();
  }

  /**
   * Divides the values of a column by the rows that accept them, and continues with each division.
   *
   * @param rows the rows that accept the chosen values of the earlier columns
   * @param chosen the parts of these values, as a pair for each column
   */
  private void visit(BitSet rows, int column, int[] chosen) {
    int first = rows.nextSetBit(0);
    if (first < 0) {
      reportGap(column, chosen);
      return;
    }
    if (openFrom[first] <= column) {
      reached.set(first);
      return;
    }
    if (column == decision.when().size()) {
      reachUpToCertain(rows);
      return;
    }
    int missing = space.scale(column).missing();
    NavigableMap<Integer, List<Integer>> edges = edges(rows, column);
    edges.putIfAbsent(0, List.of());
    edges.putIfAbsent(missing, List.of());
    BitSet accepting = new BitSet();
    for (Map.Entry<Integer, List<Integer>> edge : edges.headMap(missing, true).entrySet()) {
      edge.getValue().forEach(accepting::flip);
      Integer next = edges.higherKey(edge.getKey());
      chosen[2 * column] = edge.getKey();
      chosen[2 * column + 1] = next == null ? missing + 1 : next;
      if (!hasTime()) {
        return;
      }
      visit(accepting, column + 1, chosen);
    }
  }

  private void reachUpToCertain(BitSet rows) {
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      reached.set(row);
      if (openFrom[row] <= decision.when().size()) {
        return;
      }
    }
  }

  /** Returns the rows that begin or cease to accept values at each part. */
  private NavigableMap<Integer, List<Integer>> edges(BitSet rows, int column) {
    NavigableMap<Integer, List<Integer>> edges = new TreeMap<>();
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      for (int edge : space.runs(column, row)) {
        edges.computeIfAbsent(edge, _ -> new ArrayList<>()).add(row);
      }
      if (openFrom[row] <= column) {
        break;
      }
    }
    return edges;
  }

  private boolean hasTime() {
    complete &= budget.nanoClock().getAsLong() - start < budget.timeMax().toNanos();
    return complete;
  }

  private void reportGap(int columns, int[] chosen) {
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < columns; i++) {
      if (chosen[2 * i] == space.scale(i).missing() && !decision.when().get(i).optional()) {
        return;
      }
      parts.add(space.scale(i).describe(chosen[2 * i], chosen[2 * i + 1]));
    }
    add(
        DiagnosticCode.DECISION_GAP,
        Severity.WARNING,
        decision.span(),
        "has no row for messages in which " + String.join(", ", parts),
        "add a row; without one, '" + decision.name() + "' is missing for these messages");
  }

  private void reportUnreached(int row) {
    add(
        DiagnosticCode.ROW_UNREACHED,
        Severity.WARNING,
        decision.rows().get(row).span(),
        "never uses %s, because %s"
            .formatted(
                decision.rowName(row),
                space.isEmpty(row) ? "it accepts no value" : "earlier rows take all its messages"),
        DiagnosticCode.ROW_UNREACHED.unlessIntended("move the row up, correct it, or remove it"));
  }

  /** A special case above a general row is the purpose of hit first, and is not reported. */
  private boolean checkOverlap(int earlier, int later) {
    int columns = decision.when().size();
    boolean special =
        IntStream.range(0, columns).allMatch(it -> space.contains(it, later, earlier));
    Decision.Row one = decision.rows().get(earlier);
    Decision.Row other = decision.rows().get(later);
    if (!special
        && reached.get(earlier)
        && reached.get(later)
        && !one.computesCondition()
        && !other.computesCondition()
        && !one.hasResultsOf(other)) {
      List<Decision.Column> differing =
          IntStream.range(0, columns)
              .filter(it -> !one.when().get(it).equals(other.when().get(it)))
              .mapToObj(decision.when()::get)
              .toList();
      add(
          DiagnosticCode.ROWS_OVERLAP,
          Severity.WARNING,
          other.span(),
          "has %s and %s, which both match if %s"
              .formatted(
                  decision.rowName(earlier), decision.rowName(later), space.common(earlier, later)),
          "the earlier row wins; " + overlapHint(differing));
    }
    return hasTime() && counts.getOrDefault(DiagnosticCode.ROWS_OVERLAP, 0) <= SHOWN_MAX;
  }

  private static String overlapHint(List<Decision.Column> differing) {
    if (differing.stream().anyMatch(Decision.Column::isOrdered)) {
      return "10..20 includes 20, and 10..<20 does not";
    }
    return differing.stream().anyMatch(Decision.Column::ip)
        ? "give the smaller network a row of its own, above the larger one"
        : "if that is not intended, remove the common values from it";
  }

  private void add(DiagnosticCode code, Severity severity, Span span, String text, String hint) {
    if (!decision.comments().intends(code.code())
        && counts.merge(code, 1, Integer::sum) <= SHOWN_MAX) {
      String message = "decision table '" + decision.name() + "' " + text;
      findings.add(DeclarationKind.DECISION, decision.name(), code, severity, span, message, hint);
    }
  }
}
