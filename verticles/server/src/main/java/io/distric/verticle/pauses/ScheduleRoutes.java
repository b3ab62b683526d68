package io.distric.verticle.pauses;

import io.distric.api.ReceiptJson;
import io.distric.codec.JsonText;
import io.distric.command.Pause;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.workflow.state.messages.PlannedTimes;
import java.util.Optional;
import java.util.UUID;

/** Runs a schedule at once, and adds its state to the routes of the catalog. Thread-safe. */
record ScheduleRoutes(Schedules schedules, PausedWork pauses, BlockingReads threads)
    implements Routes {

  private static final int ACCEPTED = 202;
  private static final int KEY_CHARS_MAX = 200;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("runSchedule", this::run);
  }

  private void run(Call call) {
    String id = call.pathParam("id");
    String key = call.request().getHeader("Idempotency-Key");
    if (key != null && (key.isEmpty() || key.length() > KEY_CHARS_MAX)) {
      throw RefusedException.badParameter(
          "the idempotency key must have 1 to " + KEY_CHARS_MAX + " characters", "Idempotency-Key");
    }
    String messageId = key == null ? UUID.randomUUID().toString() : key;
    String plannedAt = call.request().getParam("planned_at");
    threads.run(
        call,
        () -> schedules.run(id, call.client(), messageId, plannedAt),
        receipt -> {
          JsonText out = new JsonText(256);
          ReceiptJson.write(out, receipt);
          HttpResponses.json(call.request(), ACCEPTED, out);
        });
  }

  /** Writes the fields with the state of a schedule into its open object. */
  void writeState(JsonText out, String id) {
    PlannedTimes.Runs runs = schedules.runs(id);
    out.name("last_run").timeOrNothing(runs.lastRun());
    out.name("skipped_runs").number(runs.skipped());
    out.name("last_skipped").timeOrNothing(runs.lastSkipped());
    Pause.Target target = new Pause.Target(Pause.Kind.SCHEDULE, id);
    Optional<Pause> pause = pauses.find(target);
    out.name("paused").bool(pause.isPresent());
    pause.ifPresent(it -> PauseRoutes.write(out.name("pause"), it, pauses.isComplete(target)));
  }
}
