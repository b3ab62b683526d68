package io.distric.verticle.instances;

import io.distric.api.Problem;
import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.instances.WorkflowMoves.Effect;
import io.distric.verticle.repair.GivenValues;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.MoveEffectJson;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.workflow.outcome.MoveEffect;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The route that moves the open instances of a workflow to another version. Thread-safe. */
record MoveAllRoute(WorkflowMoves moves, BlockingReads threads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("moveInstances", this::move);
  }

  private void move(Call call) {
    HttpServerRequest http = call.request();
    WorkflowMoves.Request request =
        new WorkflowMoves.Request(
            call.pathParam("id"),
            WorkflowMoves.parseVersion(http.getParam("to")),
            OperatorRoutes.moveOptions(http, false),
            OperatorRoutes.acceptance(http),
            Parameters.flag(http, "dry_run"),
            Objects.requireNonNullElse(http.getParam("cursor"), ""),
            Parameters.pageLimit(http));
    threads.json(call, () -> move(call, request));
  }

  private JsonText move(Call call, WorkflowMoves.Request request) throws IOException {
    Changed<WorkflowMoves.Page> changed = moves.move(request, call.client());
    WorkflowMoves.Page page = changed.value();
    if (!request.dryRun()) {
      audit(call, request, page);
      List<MoveEffect> effects =
          page.results().stream()
              .filter(it -> it.effect() == Effect.DONE)
              .flatMap(it -> it.effects().stream())
              .toList();
      Losses.warnings(effects, request.accepted()).forEach(call.warnings()::add);
    }
    JsonText out = new JsonText(4096).object();
    out.name("workflow_id").text(request.workflow());
    out.name("workflow_version").number(page.version());
    out.name("dry_run").bool(request.dryRun());
    out.name("results").list();
    page.results().forEach(result -> write(out, result));
    out.endList().name("next").text(page.next().isEmpty() ? null : page.next());
    return out.name("position").text(changed.position()).endObject();
  }

  private static void audit(Call call, WorkflowMoves.Request request, WorkflowMoves.Page page) {
    Map<UUID, Optional<Problem>> outcomes = new LinkedHashMap<>();
    page.results().stream()
        .filter(result -> result.effect() != Effect.UNCHANGED)
        .forEach(it -> outcomes.put(it.instance(), Optional.ofNullable(it.problem())));
    if (!outcomes.isEmpty()) {
      String action =
          "move instances of workflow %s to version %d%s%s:"
              .formatted(
                  request.workflow(),
                  page.version(),
                  GivenValues.forAudit(request.options()),
                  request.accepted().forAudit());
      AuditedActions.describe(call, action, outcomes);
    }
  }

  private static void write(JsonText out, WorkflowMoves.Result result) {
    out.object();
    out.name("workflow_instance_id").id(result.instance());
    out.name("from_version").number(result.fromVersion());
    out.name("status").text(result.effect().name().toLowerCase(Locale.ROOT));
    MoveEffectJson.write(out, result.effects());
    Problem problem = result.problem();
    if (problem != null) {
      out.name("error").object();
      out.name("code").text(problem.code()).name("message").text(problem.detail()).endObject();
    }
    out.endObject();
  }
}
