package io.distric.dsl.explore;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Test;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.TaskFacts;
import java.util.ArrayList;
import java.util.List;

/**
 * The findings of a search, and how far it has looked.
 *
 * @param tests number of tests from which stories were derived
 * @param singles number of stories with one disturbance
 * @param pairs number of stories with two
 * @param accepted a sentence for each {@code accept}, which says if it has hidden nothing
 * @param unreached the steps and branches that no story has reached
 * @param unmocked the tasks that have lacked a mock, as {@code WORKFLOW.TASK}
 * @param limits a sentence for each limit that has ended a part of the search
 */
public record Exploration(
    List<Finding> findings,
    int tests,
    int singles,
    int pairs,
    List<String> accepted,
    List<String> unreached,
    List<String> unmocked,
    List<String> limits) {

  /** A position in a declaration. */
  public record Place(DeclarationKind part, String id, Span span) {

    static Place of(TaskFacts task) {
      return new Place(DeclarationKind.WORKFLOW, task.workflow().id(), task.owner().span());
    }

    static Place of(Rule rule) {
      return new Place(DeclarationKind.RULE, rule.id(), rule.span());
    }
  }

  /**
   * One cause of wrong stories.
   *
   * @param check the word of a {@link Test.Check}, or {@code always}
   * @param subjects the rules, workflows or tasks that have this cause; that of the story first
   * @param origin name of the test from which the story is derived
   * @param story the disturbances, and then the harm
   * @param test the shortest test that was found to fail for this reason
   */
  public record Finding(
      String check,
      List<String> subjects,
      Place place,
      String origin,
      String story,
      String cure,
      Test test) {

    /** Returns the test in the rule language. */
    public String testText() {
      return LanguagePrinter.print(Model.EMPTY.withTests(List.of(test)));
    }

    /** Returns the lines that follow the story in a report. */
    public List<String> details() {
      List<String> lines = new ArrayList<>();
      if (subjects.size() > 1) {
        lines.add("same cause: " + String.join(", ", subjects.subList(1, subjects.size())));
      }
      lines.add("cure: " + cure);
      if (!check.equals(Harm.ALWAYS)) {
        lines.add(
            "if this does no harm, add to a test: accept %s %s \"the reason\""
                .formatted(check, subjects.getFirst()));
      }
      testText().lines().forEach(lines::add);
      return lines;
    }
  }

  /** Returns the lines that say how far the search has looked. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s in %d stories from %s; %d stories had two disturbances"
            .formatted(
                count(findings.size(), "finding"), singles + pairs, count(tests, "test"), pairs));
    accepted.forEach(it -> lines.add("  accepted: " + it));
    if (!unreached.isEmpty()) {
      lines.add("  not reached: " + String.join(", ", unreached));
    }
    if (!unmocked.isEmpty()) {
      lines.add("  tasks without a mock: " + String.join(", ", unmocked));
    }
    limits.forEach(it -> lines.add("  limit: " + it));
    lines.add("  This is no proof: other stories can still go wrong.");
    return lines;
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
