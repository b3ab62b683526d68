package io.distric.verticle.instances;

import io.distric.api.InstanceRecord;
import io.distric.codec.JsonText;
import io.distric.command.MoveOptions;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.dsl.value.Value;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.GivenValues;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.RestartEffects;
import io.distric.verticle.repair.UnrecordedEffects;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import io.distric.workflow.outcome.MoveEffect;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Routes that cancel a workflow instance, retry, repair or restart it, or move it to another
 * version. Thread-safe.
 *
 * @param answers writes instances as JSON
 */
record OperatorRoutes(
    Instances instances, InstanceRoutes answers, RepairWarnings warnings, BlockingReads threads)
    implements Routes {

  /** Maximum size of a body with a result or an input, in bytes. */
  private static final int BYTES_MAX = 1 << 20;

  /** Maximum number of steps in the parameter {@code run}. */
  private static final int STEPS_MAX = 100;

  private static final String DRY_RUN = "dry_run";
  private static final String KEEP_DETACHED = "keep_detached";
  private static final String RESEND_SIGNALS = "resend_signals";

  @Override
  public void bind(Handlers handlers) {
    handlers.on("cancelInstance", this::cancel);
    handlers.on("retryInstance", this::retry);
    handlers.on("previewRetry", this::previewRetry);
    handlers.on("moveInstance", this::move);
    handlers.on("repairInstance", this::repair);
    handlers.on("restartInstance", this::restart);
  }

  private void cancel(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    String reason =
        Objects.requireNonNullElse(call.request().getParam("reason"), "an operator cancelled it");
    boolean now = Parameters.flag(call.request(), "now");
    threads.json(
        call,
        () -> answers.json(call, instances.cancel(within(call, id), reason, now, call.client())));
  }

  private void retry(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    String from = call.request().getParam("from");
    boolean confirmed = isConfirmed(call.request());
    threads.json(call, () -> retry(call, within(call, id), from, confirmed));
  }

  private JsonText retry(Call call, UUID id, @Nullable String from, boolean confirmed)
      throws IOException {
    List<MoveEffect> effects =
        Losses.expected(
            () -> instances.previewOfDeadLetter(id, Retry.from(from), confirmed, call.client()));
    Changed<InstanceRecord> retried = instances.retry(id, from, confirmed, call.client());
    if (confirmed) {
      AuditedActions.describe(
          call, List.of("done: retry instance " + id + UnrecordedEffects.forAudit(true)));
    }
    if (!retried.value().id().equals(id)) {
      InstanceRecord ended = instances.local(id);
      instances
          .effectsOfNewStart(ended, ended, ended.input(), call.client())
          .warnings(false)
          .forEach(call.warnings()::add);
    }
    Losses.warnings(effects).forEach(call.warnings()::add);
    return answers.json(call, retried);
  }

  private void previewRetry(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    String from = call.request().getParam("from");
    boolean confirmed = isConfirmed(call.request());
    threads.json(
        call,
        () -> {
          List<MoveEffect> effects =
              instances.previewRetry(within(call, id), from, confirmed, call.client());
          return MoveEffectJson.add(answers.json(call, instances.find(id)), effects);
        });
  }

  private void move(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    OptionalLong to = WorkflowMoves.parseVersion(call.request().getParam("to"));
    MoveOptions options = moveOptions(call.request(), Parameters.flag(call.request(), "retry"));
    if (Parameters.flag(call.request(), DRY_RUN)) {
      threads.json(call, () -> preview(call, within(call, id), to, options));
    } else {
      threads.json(call, () -> move(call, within(call, id), to, options));
    }
  }

  /** Warns of a business key that stays, because the moved instance does not show this effect. */
  private JsonText move(Call call, UUID id, OptionalLong to, MoveOptions options)
      throws IOException {
    List<MoveEffect> effects =
        Losses.expected(() -> instances.previewMove(id, to, options, call.client()));
    JsonText moved = answers.json(call, instances.move(id, to, options, call.client()));
    String choices =
        GivenValues.forAudit(options) + UnrecordedEffects.forAudit(options.acceptsUnrecorded());
    if (!choices.isEmpty()) {
      String what = "done: move instance " + id + " to another workflow version";
      AuditedActions.describe(call, List.of(what + choices));
    }
    Losses.warnings(effects).forEach(call.warnings()::add);
    for (MoveEffect effect : effects) {
      if (effect.kind() == MoveEffect.Kind.KEY) {
        String subject = effect.step().isEmpty() ? "the instance" : "'" + effect.step() + "'";
        call.warnings()
            .add(subject + " " + effect.detail() + "; rules that use the new key do not find it");
      }
    }
    return moved;
  }

  private JsonText preview(Call call, UUID id, OptionalLong to, MoveOptions options)
      throws IOException {
    List<MoveEffect> effects = instances.previewMove(id, to, options, call.client());
    return MoveEffectJson.add(answers.json(call, instances.find(id)), effects);
  }

  private void repair(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    boolean dryRun = Parameters.flag(call.request(), DRY_RUN);
    boolean confirmed = isConfirmed(call.request());
    JsonBody.read(
        call,
        BYTES_MAX,
        Set.of("skip", "complete", "result", "undo", DRY_RUN),
        threads,
        body -> {
          if (flag(body, "undo")) {
            return undo(call, within(call, id), body, flag(body, DRY_RUN) || dryRun);
          }
          Repair repair = repair(body);
          if (flag(body, DRY_RUN) || dryRun) {
            return preview(call, within(call, id), repair, confirmed);
          }
          UUID allowed = within(call, id);
          List<MoveEffect> effects =
              Losses.expected(
                  () -> instances.previewOfDeadLetter(allowed, repair, confirmed, call.client()));
          Changed<InstanceRecord> changed =
              instances.repair(allowed, repair, confirmed, call.client());
          Losses.warnings(effects).forEach(call.warnings()::add);
          warnings.ofRepair(changed.value(), repair).ifPresent(call.warningsWithoutData()::add);
          String what = repair.result() == null ? "skip" : "supply the result of";
          AuditedActions.describe(
              call,
              List.of(
                  "done: %s step %s of instance %s%s"
                      .formatted(what, repair.step(), id, UnrecordedEffects.forAudit(confirmed))));
          return answers.json(call, changed);
        });
  }

  private JsonText undo(Call call, UUID id, JsonBody body, boolean dryRun) throws IOException {
    if (!Set.of("undo", DRY_RUN).containsAll(body.fields().fields().keySet())) {
      throw RefusedException.badParameter(
          "\"undo\" undoes the whole instance; leave out the step and its result", "undo");
    }
    Retry undo = new Retry.UndoOnly(false);
    if (dryRun) {
      List<MoveEffect> effects = instances.previewOfDeadLetter(id, undo, false, call.client());
      AuditedActions.describe(call, List.of("done: dry run of an undo of instance " + id));
      InstanceRecord failed = instances.find(id);
      List<MoveEffect> undos =
          RestartEffects.undos(InstanceRoutes.visibleTo(call.client(), failed));
      return MoveEffectJson.add(
          answers.json(call, failed), Stream.concat(undos.stream(), effects.stream()).toList());
    }
    Changed<InstanceRecord> changed = instances.repair(id, undo, false, call.client());
    AuditedActions.describe(call, List.of("done: undo instance " + id));
    return answers.json(call, changed);
  }

  private static boolean flag(JsonBody body, String name) {
    if (body.fields().fields().getOrDefault(name, Value.Bool.of(false))
        instanceof Value.Bool(boolean set)) {
      return set;
    }
    throw RefusedException.badParameter("\"" + name + "\" must be true or false", name);
  }

  private JsonText preview(Call call, UUID id, Repair repair, boolean confirmed)
      throws IOException {
    List<MoveEffect> effects = instances.previewOfDeadLetter(id, repair, confirmed, call.client());
    InstanceRecord failed = instances.find(id);
    warnings.ofRepair(failed, repair).ifPresent(call.warningsWithoutData()::add);
    AuditedActions.describe(call, List.of("done: dry run of a repair of instance " + id));
    return MoveEffectJson.add(answers.json(call, failed), effects);
  }

  private static Repair repair(JsonBody body) {
    Set<String> keys = new HashSet<>(body.fields().fields().keySet());
    keys.removeAll(Set.of(DRY_RUN, "undo"));
    if (keys.equals(Set.of("skip"))) {
      return new Repair(body.text("skip"), null);
    }
    if (keys.equals(Set.of("complete", "result"))) {
      return new Repair(
          body.text("complete"), new String(body.json("result"), StandardCharsets.UTF_8));
    }
    throw RefusedException.badParameter(
        "the body must be {\"skip\": STEP} or {\"complete\": STEP, \"result\": VALUE}", "");
  }

  private void restart(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    Set<String> keys = Set.of("input", "undo", KEEP_DETACHED, RESEND_SIGNALS, DRY_RUN);
    JsonBody.read(call, BYTES_MAX, keys, threads, body -> restart(call, id, body));
  }

  private JsonText restart(Call call, UUID id, JsonBody body) throws IOException {
    if (!(body.fields().fields().get("input") instanceof Value.Fields)) {
      throw RefusedException.badParameter(
          "the body needs \"input\", an object with the whole new input", "input");
    }
    InstanceRecord ended = instances.find(within(call, id));
    boolean undo = flag(body, "undo");
    InstanceRestarts.Order order =
        new InstanceRestarts.Order(
            body.json("input"), flag(body, KEEP_DETACHED), flag(body, RESEND_SIGNALS));
    InstanceRestarts restart = instances.restarts(order, call.client(), call.warnings()::add);
    if (flag(body, DRY_RUN)) {
      List<MoveEffect> effects = restart.preview(id, undo);
      warnings.ofRestart(ended).ifPresent(call.warningsWithoutData()::add);
      AuditedActions.describe(call, List.of("done: dry run of a restart of instance " + id));
      return MoveEffectJson.add(answers.json(call, ended), effects);
    }
    Changed<InstanceRecord> started = undo ? restart.afterUndo(id) : restart.atOnce(id);
    warnings.ofRestart(ended).ifPresent(call.warningsWithoutData()::add);
    String what =
        "done: %s instance %s with a changed input as %s"
                .formatted(undo ? "undo and restart" : "restart", id, started.value().id())
            + (order.resendsSignals() ? ", with all repeated signals" : "");
    AuditedActions.describe(
        call, List.of(what + (order.keepsDetached() ? ", and keep its detached instances" : "")));
    return answers.json(call, started);
  }

  /** Reads the options of a move. */
  static MoveOptions moveOptions(HttpServerRequest request, boolean retry) {
    return new MoveOptions(
        stepsToRun(request),
        retry,
        GivenValues.parse(request.params().getAll(GivenValues.CARRY)),
        isConfirmed(request));
  }

  /** Reads whether the sender accepts {@link UnrecordedEffects}. */
  static boolean isConfirmed(HttpServerRequest request) {
    return Parameters.flag(request, UnrecordedEffects.ACCEPT);
  }

  /** Reads the inserted steps that a move runs. */
  private static List<String> stepsToRun(HttpServerRequest request) {
    List<String> steps =
        request.params().getAll("run").stream()
            .flatMap(list -> Arrays.stream(list.split(",", -1)))
            .map(String::strip)
            .toList();
    if (steps.size() > STEPS_MAX || steps.contains("")) {
      throw RefusedException.badParameter(
          "run must be 1 to " + STEPS_MAX + " ids of steps, separated by commas", "run");
    }
    return steps;
  }

  private UUID within(Call call, UUID id) throws IOException {
    return instances.within(call.workflows(), id);
  }
}
