package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.value.Builtin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the names that are valid at the cursor in a workflow. */
record WorkflowNames(Declarations declarations, WorkflowOutline workflow, NameScope scope) {

  private static final List<Field> INSTANCE =
      List.of(
          new Field("id", "The id of the instance."),
          new Field("started_by", "The client that started it."));

  /** Adds the names that have a value before an instance starts. */
  void addEarly(boolean hasClock) {
    scope.addFunctions(
        it -> !it.readsSender() && it != Builtin.IS_VALID && (hasClock || it != Builtin.CLOCK));
    scope.addConstants(declarations);
    variable("input", workflow.input(), "The parameters of this workflow.", 1);
    variable("message", Shape.UNKNOWN, "The message that started this workflow.", 2);
    Shape configuration = workflow.map("configuration");
    if (!configuration.fields().get().isEmpty()) {
      variable("configuration", configuration, "The constant values of this workflow.", 2);
    }
  }

  /**
   * Adds the instance, its error and its steps.
   *
   * @param unread the steps that cannot have ended at the cursor
   */
  void addLate(Set<String> unread) {
    List<StepOutline> steps = workflow.steps().filter(it -> !it.isUndo()).toList();
    for (StepOutline step : steps) {
      Shape shape = new StepValues(declarations).of(step);
      scope.addHidden(step.name(), shape);
      if (!unread.contains(step.name())
          && step.around().noneMatch(it -> it.is("foreach") && !it.body().hasCursor())) {
        scope.add(new Field(step.name(), shape, step.kind(), "", 1), Kind.VARIABLE);
      }
    }
    variable("instance", Shape.of(() -> INSTANCE), "This instance of the workflow.", 2);
    Shape task = Shape.of(() -> List.of(new Field("task", "The step that has failed.")));
    Shape error = Shape.union(Stream.of(StepValues.error(steps), task));
    variable("error", error, "The error with which the workflow has failed.", 2);
    for (StepOutline loop : steps) {
      if (loop.is("foreach") && loop.body().hasCursor()) {
        Phrase list = loop.withoutBody().head().after("in");
        variable(loop.head().keyword(), scope.ofEnd(list).element(), "The current element.", 1);
      }
    }
  }

  /** The steps whose results are missing in the expressions of the step with the cursor. */
  Set<String> unread(StepOutline step) {
    Set<String> unread = new HashSet<>();
    if (step.is("carry") || step.isUndo()) {
      return unread;
    }
    unread.addAll(step.isOrdered() ? notBefore(step) : later(step));
    step.all().forEach(it -> unread.add(it.name()));
    step.around().filter(it -> it.is("repeat", "switch")).forEach(it -> unread.remove(it.name()));
    if (step.is("repeat") && step.head().hasCursor()) {
      step.all().forEach(it -> unread.remove(it.name()));
    } else if (step.option(OptionWord.WHERE.word()).hasCursor()) {
      unread.remove(step.name());
    }
    workflow.topLevel().stream()
        .filter(it -> it.is("on") && !it.phrase().hasCursor())
        .flatMap(StepOutline::all)
        .forEach(it -> unread.add(it.name()));
    return unread;
  }

  /** In written order: the steps around a step, behind it, and in other branches of a parallel. */
  private Set<String> notBefore(StepOutline step) {
    Stream<StepOutline> beside =
        step.around()
            .filter(it -> it.is("parallel"))
            .flatMap(StepOutline::inner)
            .filter(it -> !it.phrase().hasCursor())
            .flatMap(StepOutline::all);
    return Stream.of(
            step.around(), beside, workflow.steps().filter(it -> it.start() > step.start()))
        .flatMap(steps -> steps.map(StepOutline::name))
        .collect(Collectors.toSet());
  }

  /** A step, the steps around it, and all steps that wait for one of them. */
  Set<String> later(StepOutline step) {
    Set<String> own = new HashSet<>(Set.of(step.name()));
    step.around().forEach(it -> own.add(it.name()));
    Map<String, List<String>> waiting = new HashMap<>();
    for (StepOutline each : workflow.steps().toList()) {
      Set<String> around = each.around().map(StepOutline::name).collect(Collectors.toSet());
      // A step starts after those for which the steps around it wait, but not after their end.
      Stream.concat(each.awaited(), around.stream())
          .filter(it -> !(around.contains(it) && own.contains(it)))
          .forEach(it -> waiting.computeIfAbsent(it, _ -> new ArrayList<>()).add(each.name()));
    }
    Set<String> later = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(own);
    while (!open.isEmpty()) {
      String name = open.remove();
      if (later.add(name)) {
        open.addAll(waiting.getOrDefault(name, List.of()));
      }
    }
    return later;
  }

  private void variable(String name, Shape shape, String doc, int rank) {
    scope.add(new Field(name, shape, doc).ranked(rank), Kind.VARIABLE);
  }
}
