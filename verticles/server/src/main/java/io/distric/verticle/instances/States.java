package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.api.ShownState;
import io.distric.codec.JsonText;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Workflow;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.instance.OtherInputs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Reads the state of instances for the clients that may see it. Blocks. Thread-safe.
 *
 * @param catalog returns the current workflows, whose {@code allow.read} counts for all versions
 */
record States(PartitionGateway gateway, InstanceQueries queries, Supplier<List<Workflow>> catalog) {

  /** Maximum number of pages of the history in which an ended instance is searched. */
  private static final int PAGES_MAX = 10;

  /** Size of the further pages, which can begin with requests that had another input. */
  private static final int PAGE_SIZE = 100;

  boolean mayRead(Client client, InstanceRecord instance) {
    return client.scope().workflows().allows(instance.workflow())
        && (client.has(Role.READERS)
            || Starter.isOwner(client.name(), instance.fields())
            || readers(instance.workflow()).stream().anyMatch(client.roleWords()::contains));
  }

  private List<String> readers(String workflow) {
    return catalog.get().stream()
        .filter(it -> it.id().equals(workflow))
        .findFirst()
        .flatMap(Workflow::readers)
        .orElse(List.of());
  }

  /**
   * Returns the state of the open instance with a business key, or else of the newest one that has
   * ended. An instance that the client may not read gets the same answer as a missing one.
   */
  JsonText withKey(Client client, String workflow, String key) throws IOException {
    InstanceRecord instance =
        gateway.confirmed(
            () ->
                find(workflow, key)
                    .filter(it -> mayRead(client, it))
                    .orElseThrow(() -> notFound(workflow, key)));
    ShownState state = queries.state(instance).orElseThrow(() -> noState(instance));
    JsonText out = new JsonText(512).object();
    out.name("workflow_instance_id").id(instance.id());
    out.name("workflow_id").text(workflow);
    out.optional("business_key", instance.fields().text(TaggedFields.Field.BUSINESS_KEY));
    out.name("status").text(instance.status().word());
    state.writeTo(out);
    return out.endObject();
  }

  private Optional<InstanceRecord> find(String workflow, String key) throws IOException {
    Optional<UUID> open = queries.withKey(workflow, key);
    if (open.isPresent()) {
      return queries.find(open.get());
    }
    // Without this, a node that is behind would show an old instance in place of a new one.
    var _ = gateway.catchUp().join();
    InstanceFilter filter =
        new InstanceFilter(
            Set.of(), workflow, null, null, null, 0, Long.MAX_VALUE, Set.of(), null, key);
    InstanceQueries.Page page = queries.list(filter, "", 1);
    for (int read = 1;
        read < PAGES_MAX && owner(page).isEmpty() && !page.next().isEmpty();
        read++) {
      page = queries.list(filter, page.next(), PAGE_SIZE);
    }
    return owner(page);
  }

  private static Optional<InstanceRecord> owner(InstanceQueries.Page page) {
    return page.instances().stream().filter(it -> !OtherInputs.isMarked(it.fields())).findFirst();
  }

  private static RefusedException notFound(String workflow, String key) {
    return new RefusedException(
        ProblemCode.INSTANCE_NOT_FOUND.problem(
            "workflow '%s' has no instance with the business key '%s' that this client may read"
                .formatted(workflow, key)));
  }

  private static RefusedException noState(InstanceRecord instance) {
    return Instances.refused(
        instance,
        "has no state, because version %d of workflow '%s' has no clause state { … }"
            .formatted(instance.version(), instance.workflow()));
  }
}
