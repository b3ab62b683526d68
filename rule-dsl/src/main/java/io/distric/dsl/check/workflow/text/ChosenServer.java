package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.text.ServerText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP or mail task whose server a value chooses.
 *
 * @param written the origins that authors pass on to it. Each other one comes from data
 */
public record ChosenServer(
    String workflow, String task, Expr address, List<String> secrets, List<String> written) {

  /** Finds these tasks in a model without errors. */
  public static List<ChosenServer> in(Model model) {
    WorkflowConstants constants = new WorkflowConstants(model);
    TextOrigins origins = new TextOrigins(model);
    return model.workflows().stream()
        .filter(it -> TextChecker.calls(it).stream().anyMatch(call -> address(call).isPresent()))
        .flatMap(it -> in(it.withConstants(constants.of(it)), origins).stream())
        .toList();
  }

  /** Finds these tasks in a workflow that has its constants. */
  static List<ChosenServer> in(Workflow workflow, TextOrigins origins) {
    List<ChosenServer> chosen = new ArrayList<>();
    for (Step.Undo call : TextChecker.calls(workflow)) {
      Expr address = address(call).orElse(null);
      TextSite site = address == null ? null : TextSite.of(workflow, call.id());
      if (address != null && site != null && ServerText.of(site.reader(), address).hasData()) {
        List<String> written = new ArrayList<>(written(site, address, origins));
        if (readsResult(site, address)) {
          written.addAll(ofAllTasks(workflow, origins));
        }
        List<String> secrets =
            SecretCalls.names(TaskSettings.addTo(call.params(), call.type(), call.options()));
        chosen.add(
            new ChosenServer(
                workflow.id(), call.id(), address, secrets, written.stream().distinct().toList()));
      }
    }
    return chosen;
  }

  private static Optional<Expr> address(Step.Undo call) {
    return ServerText.parameter(call.type(), call.params());
  }

  private static List<String> written(TextSite site, Expr address, TextOrigins origins) {
    return ServerText.of(site.reader(), address, it -> origins.addresses(site, it, new HashSet<>()))
        .origins();
  }

  private static boolean readsResult(TextSite site, Expr address) {
    return ReadPaths.of(site.reader().meant(address)).stream()
        .anyMatch(
            it -> !List.of("input", "message").contains(it.head()) && !site.reader().isWritten(it));
  }

  /** A response can link to a server that the workflow calls anyway, such as to its next page. */
  private static List<String> ofAllTasks(Workflow workflow, TextOrigins origins) {
    return TextChecker.calls(workflow).stream()
        .flatMap(
            call ->
                address(call).stream()
                    .flatMap(it -> written(TextSite.of(workflow, call.id()), it, origins).stream()))
        .toList();
  }
}
