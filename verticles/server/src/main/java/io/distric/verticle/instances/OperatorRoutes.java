package io.distric.verticle.instances;

import io.distric.codec.JsonText;
import io.distric.command.MoveOptions;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.dsl.value.Value;
import io.distric.verticle.instances.InstanceRepairs.Done;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.repair.GivenValues;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.MoveEffectJson;
import io.distric.verticle.repair.RepairAction;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import io.distric.workflow.outcome.MoveEffect;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * Routes that cancel a workflow instance, retry, repair or restart it, or move it to another
 * version. Thread-safe.
 *
 * @param answers writes instances as JSON
 */
record OperatorRoutes(InstanceRepairs repairs, InstanceRoutes answers, BlockingReads threads)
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
    handlers.on("retryInstance", call -> retry(call, false));
    handlers.on("previewRetry", call -> retry(call, true));
    handlers.on("moveInstance", this::move);
    handlers.on("repairInstance", this::repair);
    handlers.on("restartInstance", this::restart);
  }

  private void cancel(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    String reason =
        Objects.requireNonNullElse(call.request().getParam("reason"), "an operator cancelled it");
    boolean now = Parameters.flag(call.request(), "now");
    RepairAction cancel = new RepairAction.Cancel(reason, now);
    Acceptance accepted = acceptance(call.request());
    if (Parameters.flag(call.request(), DRY_RUN)) {
      threads.json(call, () -> preview(call, id, cancel, "a cancellation"));
    } else if (now) {
      threads.json(call, () -> apply(call, id, cancel, accepted, "cancel instance " + id, ""));
    } else {
      // With its undos, a cancellation abandons nothing.
      threads.json(
          call,
          () ->
              answers.json(
                  call,
                  repairs.instances().cancel(within(call, id), reason, false, call.client())));
    }
  }

  private void retry(Call call, boolean dryRun) {
    UUID id = PathIds.parse(call.pathParam("id"));
    RepairAction retry = new RepairAction.Continue(Retry.from(call.request().getParam("from")));
    Acceptance accepted = acceptance(call.request());
    threads.json(
        call,
        () ->
            dryRun
                ? preview(call, id, retry, "a retry")
                : apply(call, id, retry, accepted, "retry instance " + id, ""));
  }

  private void move(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    OptionalLong to = WorkflowMoves.parseVersion(call.request().getParam("to"));
    MoveOptions options = moveOptions(call.request(), Parameters.flag(call.request(), "retry"));
    RepairAction move = new RepairAction.Move(to, options);
    Acceptance accepted = acceptance(call.request());
    String what = "move instance " + id + " to another workflow version";
    if (Parameters.flag(call.request(), DRY_RUN)) {
      threads.json(call, () -> preview(call, id, move, "a move"));
    } else {
      threads.json(
          call, () -> apply(call, id, move, accepted, what, GivenValues.forAudit(options)));
    }
  }

  private JsonText preview(Call call, UUID id, RepairAction action, String name)
      throws IOException {
    var _ = repairs.catchUp();
    repairs.requireNoOldRestart(within(call, id), action);
    List<MoveEffect> effects = repairs.preview(id, action, call.client());
    AuditedActions.describe(call, List.of("done: dry run of " + name + " of instance " + id));
    return MoveEffectJson.add(answers.json(call, repairs.instances().find(id)), effects);
  }

  /**
   * Runs an action that keeps the audit record of its route, unless the sender has made choices.
   */
  private JsonText apply(
      Call call, UUID id, RepairAction action, Acceptance accepted, String what, String choices)
      throws IOException {
    Done done = run(call, id, action, accepted);
    if (!(choices + accepted.forAudit()).isEmpty()) {
      AuditedActions.describe(call, List.of("done: " + what + choices + accepted.forAudit()));
    }
    return json(call, done);
  }

  private Done run(Call call, UUID id, RepairAction action, Acceptance accepted)
      throws IOException {
    RefusedException.ifPresent(repairs.catchUp().apply(id));
    repairs.requireNoOldRestart(within(call, id), action);
    Done done = repairs.apply(id, action, accepted, call.client(), call.warnings()::add);
    Losses.warnings(done.effects(), accepted).forEach(call.warnings()::add);
    return done;
  }

  private JsonText json(Call call, Done done) throws IOException {
    JsonText instance = answers.json(call, done.changed());
    return done.alreadyStarted()
        ? PositionJson.join(
            instance, new JsonText(32).object().name("already_started").bool(true).endObject())
        : instance;
  }

  private void repair(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    boolean dryRun = Parameters.flag(call.request(), DRY_RUN);
    Acceptance accepted = acceptance(call.request());
    JsonBody.read(
        call,
        BYTES_MAX,
        Set.of("skip", "complete", "result", "undo", DRY_RUN),
        threads,
        body -> {
          Retry way = body.flag("undo") ? undo(body) : repair(body);
          RepairAction action = new RepairAction.Continue(way);
          if (body.flag(DRY_RUN) || dryRun) {
            return preview(call, id, action, way instanceof Repair ? "a repair" : "an undo");
          }
          Done done = run(call, id, action, accepted);
          String what = way instanceof Repair repair ? words(repair) : "undo";
          AuditedActions.describe(
              call, List.of("done: %s instance %s%s".formatted(what, id, accepted.forAudit())));
          return json(call, done);
        });
  }

  private static String words(Repair repair) {
    return (repair.result() == null ? "skip" : "supply the result of")
        + " step "
        + repair.step()
        + " of";
  }

  private static Retry undo(JsonBody body) {
    if (!Set.of("undo", DRY_RUN).containsAll(body.fields().fields().keySet())) {
      throw RefusedException.badParameter(
          "\"undo\" undoes the whole instance; leave out the step and its result", "undo");
    }
    return new Retry.UndoOnly(false);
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
    Value given = body.fields().fields().get("input");
    if (given != null && !(given instanceof Value.Fields)) {
      throw RefusedException.badParameter(
          "\"input\" must be an object with the whole new input; leave it out to keep the old one",
          "input");
    }
    String input = given == null ? null : new String(body.json("input"), StandardCharsets.UTF_8);
    var restart = new RepairAction.Restart(input, body.flag("undo"), body.flag(RESEND_SIGNALS));
    boolean keepsDetached = body.flag(KEEP_DETACHED);
    Optional<String> signals =
        repairs.lacks().ofRestart(repairs.instances().find(within(call, id)));
    if (body.flag(DRY_RUN)) {
      JsonText effects = preview(call, id, restart, "a restart");
      signals.ifPresent(call.warningsWithoutData()::add);
      return effects;
    }
    Acceptance accepted = acceptance(call.request());
    Done done =
        run(call, id, restart, keepsDetached ? accepted.with(MoveEffect.Kind.OUTDATED) : accepted);
    signals.ifPresent(call.warningsWithoutData()::add);
    String what =
        "done: %s instance %s%s as %s"
                .formatted(
                    restart.undo() ? "undo and restart" : "restart",
                    id,
                    input == null ? "" : " with a changed input",
                    done.changed().value().id())
            + (restart.resendsSignals() ? ", with all repeated signals" : "")
            + (keepsDetached ? ", and keep its detached instances" : "");
    AuditedActions.describe(call, List.of(what + accepted.forAudit()));
    return json(call, done);
  }

  /** Reads the options of a move. */
  static MoveOptions moveOptions(HttpServerRequest request, boolean retry) {
    return new MoveOptions(
        stepsToRun(request), retry, GivenValues.parse(request.params().getAll(GivenValues.CARRY)));
  }

  /** Reads which effects the sender accepts. */
  static Acceptance acceptance(HttpServerRequest request) {
    return Acceptance.of(name -> Parameters.flag(request, name));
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
    return repairs.instances().within(call.workflows(), id);
  }
}
