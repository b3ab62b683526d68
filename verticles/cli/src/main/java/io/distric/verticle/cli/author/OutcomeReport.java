package io.distric.verticle.cli.author;

import io.distric.codec.JsonText;
import io.distric.dsl.ast.Test;
import io.distric.dsl.explore.Outcome;
import io.distric.dsl.explore.OutcomeFile;
import io.distric.dsl.explore.OutcomeTable;
import io.distric.dsl.explore.OutcomeTable.Row;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.Failure;
import io.distric.dsl.testing.TestOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Prints the table of outcomes, and how it differs from its file. */
record OutcomeReport(OutcomeTable table, Optional<Comparison> comparison) {

  private static final String INDENT = "      ";

  /**
   * The result of {@code --outcomes}.
   *
   * @param unexplored the workflows of the file that no test starts
   */
  record Comparison(
      String file,
      boolean existed,
      boolean updated,
      OutcomeFile.Changes changes,
      SortedSet<String> unexplored) {}

  /** Returns a failed case for each reason of exit code 1. */
  List<TestReport.Case> cases() {
    if (comparison.isEmpty()) {
      return List.of();
    }
    Comparison it = comparison.get();
    List<TestReport.Case> cases = new ArrayList<>();
    if (it.updated) {
      table
          .gaps()
          .forEach((id, gap) -> cases.add(failed(it, "KEPT  " + id, 1, kept(gap), List.of())));
    } else if (!it.existed) {
      String advice = "read the table, and then write the file with --update";
      cases.add(failed(it, "NO FILE " + it.file, 1, advice, List.of()));
    } else {
      for (Row row : it.changes.added()) {
        cases.add(
            failed(
                it,
                "NEW   " + row.outcome().text(),
                1,
                "The file lacks this ending. A test of it:",
                test(row)));
      }
      it.changes.vanished().forEach(gone -> cases.add(vanished(it, gone)));
    }
    return cases;
  }

  private static String kept(OutcomeTable.Gap gap) {
    return "the rows of this workflow were not updated, because " + gap.words();
  }

  private static TestReport.Case vanished(Comparison comparison, OutcomeFile.Vanished gone) {
    List<String> details = new ArrayList<>();
    if (comparison.unexplored.contains(gone.entry().workflow())) {
      details.add(unexplored(gone.entry().workflow()));
    }
    gone.instead()
        .ifPresent(
            row -> {
              details.add("this story leads to: " + row.outcome().text());
              details.addAll(test(row));
            });
    String story = gone.entry().story();
    if (gone.instead().isEmpty() && !story.isEmpty()) {
      details.add("this story cannot be played again");
    }
    return failed(
        comparison,
        "GONE  " + gone.entry().text(),
        gone.entry().line(),
        story.isEmpty() ? "No story ends in this way." : "Its story was: " + story,
        details);
  }

  private static String unexplored(String workflow) {
    return "no test starts '%s', so --update keeps its rows; add a test, or delete them"
        .formatted(workflow);
  }

  /** Returns the lines of the test of a row, with its story as a comment. */
  static List<String> test(Row row) {
    return Stream.concat(row.comments().stream().map("// "::concat), row.test().get().lines())
        .toList();
  }

  private static TestReport.Case failed(
      Comparison comparison, String name, int line, String sentence, List<String> details) {
    Span span = new Span(line, 1, line, 1);
    Test test = new Test(name, Optional.empty(), List.of(), List.of(), List.of(), span);
    return new TestReport.Case(
        comparison.file, new TestOutcome(test, List.of(new Failure(span, sentence, details))), 0);
  }

  /**
   * Returns the lines behind those of the tests.
   *
   * @param showsTable whether to print the rows also if their file exists
   */
  String text(boolean showsTable) {
    List<String> lines = new ArrayList<>();
    if (!table.rows().isEmpty()
        && (showsTable || comparison.filter(it -> !it.existed).isPresent())) {
      lines.add("");
      lines.addAll(table.lines());
      lines.add("");
      lines.add(
          "--row NUMBER prints the story of a row as a test."
              + (comparison.isEmpty() ? " --outcomes FILE --update keeps the table." : ""));
    }
    for (TestReport.Case one : cases()) {
      Failure failure = one.outcome().failures().getFirst();
      lines.add(one.test().name());
      lines.add(INDENT + failure.sentence());
      failure.details().forEach(line -> lines.add(INDENT + line));
    }
    comparison.filter(it -> it.existed || it.updated).ifPresent(it -> addSummary(it, lines));
    return String.join("\n", lines);
  }

  private void addSummary(Comparison it, List<String> lines) {
    for (OutcomeFile.Moved moved : it.changes.moved()) {
      lines.add("NOTE  " + moved.entry().text());
      lines.add(INDENT + "The row stays, but its example was: " + moved.entry().story());
      lines.add(INDENT + "this story leads to: " + moved.instead().outcome().text());
    }
    if (it.updated && !table.canUpdate()) {
      lines.add("%s is not written: no workflow was explored completely".formatted(it.file));
      return;
    }
    if (it.updated) {
      List<Row> added =
          it.changes.added().stream().filter(row -> isWritten(row.outcome().workflow())).toList();
      List<OutcomeFile.Entry> gone =
          it.changes.vanished().stream()
              .map(OutcomeFile.Vanished::entry)
              .filter(row -> isWritten(row.workflow()) && !it.unexplored.contains(row.workflow()))
              .toList();
      if (it.existed) {
        added.forEach(row -> lines.add("+ " + row.outcome().text()));
        for (OutcomeFile.Entry row : gone) {
          lines.add("- " + row.text());
          row.ownComments().forEach(own -> lines.add(INDENT + "removed with its row: " + own));
        }
      }
      it.unexplored.forEach(workflow -> lines.add(unexplored(workflow)));
      lines.add(
          "%s is written: %s added, %d removed"
              .formatted(it.file, TestReport.count(added.size(), "row"), gone.size()));
      return;
    }
    table
        .gaps()
        .forEach(
            (id, gap) ->
                lines.add("'%s' was not explored completely: %s".formatted(id, gap.words())));
    lines.add(
        it.changes.isEmpty()
            ? "%s: %s, no change".formatted(it.file, TestReport.count(table.rows().size(), "row"))
            : "%s: %s, %d gone; if the business can live with this, add --update"
                .formatted(
                    it.file,
                    TestReport.count(it.changes.added().size(), "new row"),
                    it.changes.vanished().size()));
  }

  private boolean isWritten(String workflow) {
    return !table.gaps().containsKey(workflow);
  }

  void addTo(JsonText json) {
    json.name("outcomes").object().name("rows").list();
    table.rows().forEach(row -> add(row, json));
    json.endList().name("stories").number(table.stories()).name("incomplete").list();
    table
        .gaps()
        .forEach(
            (id, gap) ->
                json.object().name("workflow").text(id).name("reason").text(word(gap)).endObject());
    json.endList();
    comparison.ifPresent(it -> add(it, json));
    json.endObject();
  }

  private void add(Comparison it, JsonText json) {
    json.name("file").text(it.file).name("existed").bool(it.existed);
    json.name("updated").bool(it.updated && table.canUpdate()).name("new");
    json.texts(it.changes.added().stream().map(row -> row.outcome().text()).toList());
    json.name("gone").list();
    for (OutcomeFile.Vanished gone : it.changes.vanished()) {
      json.object().name("row").text(gone.entry().text()).name("line").number(gone.entry().line());
      json.name("story").text(gone.entry().story());
      gone.instead()
          .ifPresent(
              row ->
                  json.name("leads_to")
                      .text(row.outcome().text())
                      .name("test")
                      .text(row.test().get()));
      json.endObject();
    }
    json.endList();
  }

  /** Adds the object of a row. */
  static void add(Row row, JsonText json) {
    Outcome outcome = row.outcome();
    json.object().name("row").text(outcome.text()).name("workflow").text(outcome.workflow());
    json.name("ending").text(word(outcome.ending()));
    json.name("reasons").texts(outcome.why().texts());
    outcome.facts().forEach((label, names) -> json.name(word(label)).texts(names));
    json.name("story").text(row.story()).name("steps").text(row.steps());
    json.name("test").text(row.test().get()).endObject();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
