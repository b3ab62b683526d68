package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.CommentPlaces;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the warnings about one workflow, except those that a comment marks as intended. */
final class Slips {

  private final Comments comments;
  private final Map<String, String> places;
  private final boolean isOrdered;
  private final List<FlowWarnings.Warning> found = new ArrayList<>();

  Slips(Workflow written) {
    this.comments = written.comments();
    this.places = CommentPlaces.ofSteps(written);
    this.isOrdered = written.isOrdered();
  }

  /** Returns whether the workflow was written with {@code steps}. */
  boolean isOrdered() {
    return isOrdered;
  }

  /** Returns the text that fits the form of the workflow. */
  String byForm(String ofGraph, String ofSteps) {
    return isOrdered ? ofSteps : ofGraph;
  }

  /** Returns whether a step or its workflow has a comment such as {@code intended: R528, R529}. */
  boolean isIntended(DiagnosticCode code, FlowStep step) {
    return Stream.of(places.getOrDefault(step.id(), Comments.SELF), Comments.SELF)
        .flatMap(place -> comments.before(place).stream())
        .anyMatch(line -> line.strip().startsWith("intended:") && line.contains(code.code()));
  }

  /** Adds a warning at a step, unless it is intended. */
  void add(DiagnosticCode code, FlowStep step, String message, String remedy) {
    add(code, step, step.source.span(), message, remedy);
  }

  /** Adds a warning at a part of a step, unless it is intended. */
  void add(DiagnosticCode code, FlowStep step, Span span, String message, String remedy) {
    if (step.isUnnamed()) {
      addOfClause(code, span, message, remedy);
    } else if (!isIntended(code, step)) {
      String hint =
          "%s. If this is intended, write the comment 'intended: %s' above '%s'"
              .formatted(remedy, code.code(), step.id());
      found.add(new FlowWarnings.Warning(code, span, message, hint));
    }
  }

  /** Adds a warning at a clause of the workflow, unless a comment in it calls the code intended. */
  void addOfClause(DiagnosticCode code, Span span, String message, String remedy) {
    if (!comments.intends(code.code())) {
      found.add(new FlowWarnings.Warning(code, span, message, code.unlessIntended(remedy)));
    }
  }

  List<FlowWarnings.Warning> list() {
    return found.stream().sorted(Comparator.comparingInt(it -> it.span().line())).toList();
  }
}
