package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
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
          "workflow_id", Clause.keys(Clause.Parent.WORKFLOW), Keys.of("inputs", "tasks"));

  private static final Set<String> ON_FAILURE = Keys.of("compensate", "tasks");

  Workflow workflow(CheckedMap section) {
    Optional<String> input = section.oneOf(List.of("input", "inputs"), "the workflow");
    Allowed allowed =
        section.get("allow").map(new AllowReader(context)::allow).orElse(Allowed.NONE);
    return new Workflow(
            Ids.id(section, "workflow_id", "the workflow", context),
            section.text("title"),
            input.flatMap(section::get).map(n -> fields.fields(n, "input")).orElse(List.of()),
            parameters.entries(section, "configuration"),
            section.map("defaults", Keys.OPTIONS).map(options::options).orElse(Options.NONE),
            section.require("tasks", "the workflow").map(steps::steps).orElse(List.of()),
            section.map("on_failure", ON_FAILURE).map(this::onFailure),
            parameters.entries(section, "output"),
            section.get("key").map(parameters::value),
            parameters.entries(section, "labels"),
            allowed.allow(),
            List.of(),
            Comments.NONE,
            section.node().span())
        .withState(parameters.entries(section, "state"), allowed.readers());
  }

  private Workflow.OnFailure onFailure(CheckedMap section) {
    return new Workflow.OnFailure(
        section.isTrue("compensate"),
        section.get("tasks").map(steps::steps).orElse(List.of()),
        section.node().span());
  }
}
