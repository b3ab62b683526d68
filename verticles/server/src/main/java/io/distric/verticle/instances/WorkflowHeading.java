package io.distric.verticle.instances;

import io.distric.catalog.ActiveCatalog;
import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest version of a workflow in the catalog.
 *
 * @param title for people; can be empty
 */
record WorkflowHeading(String id, String title, long version) {
  /** Returns the heading of a workflow, if the catalog has it. */
  static Optional<WorkflowHeading> find(ActiveCatalog catalog, String id) {
    return catalog.model().workflows().stream()
        .filter(workflow -> workflow.id().equals(id))
        .flatMap(workflow -> of(catalog, workflow))
        .findFirst();
  }

  /** Returns the headings of all workflows. */
  static Stream<WorkflowHeading> all(ActiveCatalog catalog) {
    return catalog.model().workflows().stream().flatMap(workflow -> of(catalog, workflow));
  }

  private static Stream<WorkflowHeading> of(ActiveCatalog catalog, Workflow workflow) {
    Entry.Definition definition = catalog.workflows().get(workflow.id());
    return definition == null
        ? Stream.empty()
        : Stream.of(new WorkflowHeading(workflow.id(), workflow.title(), definition.version()));
  }
}
