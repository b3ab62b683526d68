package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.expression.PathTexts;
import io.distric.dsl.read.mapping.AllowReader.Allowed;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts a YAML or JSON node to a workflow. */
record WorkflowReader(
    ReadContext context,
    ParameterReader parameters,
    FieldReader fields,
    OptionsReader options,
    StepReader steps) {

  static final Set<String> KEYS =
      Keys.declaration(
          "workflow_id",
          Clause.keys(Clause.Parent.WORKFLOW),
          Keys.joined(Keys.of("inputs", "tasks"), Keys.KEY_OPTIONS));

  Workflow workflow(CheckedMap section) {
    Workflow workflow = context.limited(read(section));
    parameters.checkTexts(
        section.node(), false, (key, text) -> PathTexts.isPathOf(workflow, key, text));
    return workflow;
  }

  private Workflow read(CheckedMap section) {
    Optional<String> input = section.oneOf(List.of("input", "inputs"), "the workflow");
    StepReader reader = section.has("steps") ? steps.ordered() : steps;
    Allowed allowed =
        section.get("allow").map(new AllowReader(context)::allow).orElse(Allowed.NONE);
    return new Workflow(
        Ids.id(section, "workflow_id", "the workflow", context),
        section.text("title"),
        input.flatMap(section::get).map(n -> fields.fields(n, "input")).orElse(List.of()),
        parameters.entries(section, "configuration"),
        section.map("defaults", Keys.OPTIONS).map(options::options).orElse(Options.NONE),
        body(section, reader),
        section
            .map("on_failure", Keys.of("compensate", reader.listKey()))
            .map(it -> onFailure(it, reader)),
        parameters.entries(section, "output"),
        parameters.entries(section, "state"),
        section.get("key").map(parameters::value),
        keyOptions(section),
        options.otherInput(section),
        parameters.entries(section, "labels"),
        allowed.allow(),
        allowed.readers(),
        List.of(),
        Comments.NONE,
        section.node().span());
  }

  private static List<Step> body(CheckedMap section, StepReader reader) {
    var _ = section.oneOf(List.of("steps", "tasks"), "the workflow");
    Optional<Node> list = section.require(reader.listKey(), "the workflow");
    List<Step> all = list.map(reader::steps).orElse(List.of());
    return reader.isOrdered() ? List.of(new Control.Sequence(all, list.orElseThrow().span())) : all;
  }

  private Workflow.KeyOptions keyOptions(CheckedMap section) {
    Keys.KEY_OPTIONS.stream()
        .filter(section::has)
        .findFirst()
        .ifPresent(option -> section.require("key", "a workflow with '" + option + "'"));
    return options.key(section);
  }

  private static Workflow.OnFailure onFailure(CheckedMap section, StepReader reader) {
    return new Workflow.OnFailure(
        section.isTrue("compensate"),
        section.get(reader.listKey()).map(reader::steps).orElse(List.of()),
        section.node().span());
  }
}
