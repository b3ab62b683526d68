package io.distric.workflow.state.views;

import io.distric.dsl.ast.Workflow;
import java.util.List;
import java.util.Optional;

/**
 * A version of a workflow that has open instances or dead letters.
 *
 * @param all the workflow, and then the versions of the workflows that these instances can start
 * @param instances their number, without the instances inside them
 */
public record OpenVersion(List<Workflow> all, long version, long instances) {

  public OpenVersion {
    all = List.copyOf(all);
  }

  public Workflow workflow() {
    return all.getFirst();
  }

  /** Finds one of {@link #all}. */
  public Optional<Workflow> find(String id) {
    return all.stream().filter(it -> it.id().equals(id)).findFirst();
  }

  /** Adds the instances of the same versions in another partition. */
  public OpenVersion plus(OpenVersion other) {
    return new OpenVersion(all, version, instances + other.instances);
  }
}
