package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.workflow.text.ChosenServer;
import io.distric.dsl.expand.EndpointSettings;
import java.util.ArrayList;
import java.util.List;

/** Lists the hosts and the roles of endpoints that an operator has to allow at engine level 13. */
final class HostChanges {
  private HostChanges() {}

  static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    // A client can start a workflow with any input, also if rules pass on only written hosts.
    ChosenServer.in(model).forEach(it -> changes.add(of(it)));
    for (Configured endpoint : model.endpoints()) {
      List<String> roles = EndpointSettings.roles(endpoint);
      if (!roles.isEmpty()) {
        changes.add(
            new BehaviourChange(
                DeclarationKind.ENDPOINT,
                endpoint.name(),
                "it refuses all requests unless the coordinators list its roles",
                "ingest.endpointRoles: " + String.join(",", roles)));
      }
    }
    return changes;
  }

  private static BehaviourChange of(ChosenServer server) {
    boolean hasSecrets = !server.secrets().isEmpty();
    String except =
        server.written().isEmpty() ? "" : " if it is not " + String.join(" or ", server.written());
    return new BehaviourChange(
        DeclarationKind.WORKFLOW,
        server.workflow(),
        "task '%s' takes its host from data%s, and %s unless the workers list the host"
            .formatted(
                server.task(), except, hasSecrets ? "sends no secret" : "calls no private address"),
        hasSecrets
            ? "secrets.hosts: " + String.join("=HOST,", server.secrets()) + "=HOST"
            : "execute.privateHosts: HOST");
  }
}
