package io.distric.verticle.cli;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;
import java.util.Optional;

/** Says which names and types the declarations of a catalog fix, without asking the checker. */
record KnownNames(Model model, Optional<Rule> rule, Optional<Workflow> workflow) {

  private static final String UNDECLARED = "a field of a value whose fields are not declared";

  KnownNames(Model model, Rule rule) {
    this(model, Optional.of(rule), Optional.empty());
  }

  KnownNames(Model model, Workflow workflow) {
    this(model, Optional.empty(), Optional.of(workflow));
  }

  /** Why each name is possible at a position of a path; empty if only some are. */
  String excuse(Expr.Path path, int position) {
    if (position == 0) {
      return workflow.isPresent() || !schema().isEmpty()
          ? ""
          : "a rule without a schema, in which each name can be a field of the message";
    }
    if (type(path, position).orElse(null) instanceof Schema.Type.ObjectType) {
      return "";
    }
    Step step = step(path).orElse(null);
    if (step == null) {
      boolean fixed =
          workflow.isPresent() && List.of("instance", "configuration").contains(path.head());
      return position == 1 && (fixed || isWindowValue(path)) ? "" : UNDECLARED;
    }
    if (position == 1 || (position == 2 && hasKnownResult(step))) {
      return "";
    }
    return step instanceof Step.Task task && TaskDescriptions.of(task.type()).isEmpty()
        ? "a field of the result of a user's task"
        : UNDECLARED;
  }

  boolean hasType(Expr.Path path) {
    boolean status =
        step(path).isPresent()
            && path.segments().size() == 2
            && path.segments().getLast().equals(new Expr.Segment.Name("status"));
    return status
        || type(path, path.segments().size())
            .filter(
                type -> type != Schema.Type.Scalar.ANY && !(type instanceof Schema.Type.ListType))
            .isPresent();
  }

  private Optional<Schema.Type> type(Expr.Path path, int length) {
    List<Expr.Segment> segments = path.segments().subList(0, length);
    return workflow
        .filter(it -> path.head().equals("input") && !it.inputs().isEmpty())
        .map(it -> FieldPaths.type(it.inputs(), segments.subList(1, length)))
        .orElseGet(() -> FieldPaths.type(schema(), segments));
  }

  private List<Schema.Field> schema() {
    return model.schemas().stream()
        .filter(schema -> rule.flatMap(Rule::on).equals(Optional.of(schema.name())))
        .flatMap(schema -> schema.fields().stream())
        .toList();
  }

  private boolean isWindowValue(Expr.Path path) {
    return model.windows().stream().anyMatch(window -> window.name().equals(path.head()));
  }

  private Optional<Step> step(Expr.Path path) {
    return workflow.stream()
        .flatMap(it -> it.allSteps().stream())
        .filter(step -> step.id().equals(path.head()))
        .findFirst();
  }

  private static boolean hasKnownResult(Step step) {
    return switch (step) {
      case Step.Task task ->
          task.type().equals("core.echo")
              || TaskDescriptions.of(task.type()).filter(it -> !it.results().isEmpty()).isPresent();
      case Step.Wait pause -> !pause.answer().payload().isEmpty();
      case Step.Child _, Step.Repeat _, Step.Foreach _ -> true;
      case Step.Switch _, Step.Fail _, Step.Finish _, Control _, Step.Detached _ -> false;
    };
  }
}
