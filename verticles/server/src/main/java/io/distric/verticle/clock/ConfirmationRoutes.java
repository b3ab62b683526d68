package io.distric.verticle.clock;

import io.distric.catalog.ActiveSchedules.ActiveSchedule;
import io.distric.codec.JsonText;
import io.distric.command.Pause;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.coordinate.LeaderClock.Confirmation;
import io.distric.verticle.coordinate.time.ClockLag;
import io.distric.verticle.diagnosis.ClockFindings;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.DueWork;
import io.distric.workflow.PartitionEngine;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;

/** The routes that show how far engine time is behind, and confirm the wall clock. Thread-safe. */
public final class ConfirmationRoutes implements Routes {

  private final RunningNamespace namespace;
  private final LeaderClocks clocks;
  private final InstantSource wall;

  public ConfirmationRoutes(
      RunningNamespace namespace, List<CoordinateVerticle> partitions, InstantSource wall) {
    this.wall = wall;
    this.namespace = namespace;
    this.clocks = new LeaderClocks(namespace, List.copyOf(partitions));
  }

  @Override
  public void bind(Handlers handlers) {
    handlers
        .vertx()
        .eventBus()
        .<byte[]>localConsumer(
            Addresses.question(Question.CLOCKS),
            question -> {
              var _ = clocks.answer(question.body()).thenAccept(question::reply);
            });
    handlers.on(
        "getClock", call -> namespace.reads.json(call, () -> begin(clocks.lags()).endObject()));
    handlers.on("previewClock", call -> namespace.reads.json(call, this::preview));
    handlers.on("confirmClock", this::confirm);
  }

  /** Returns the status as an object that is still open. */
  private JsonText begin(List<ClockLag> lags) {
    ClockLag lag = lags.stream().reduce(ClockLag.NONE, ClockLag::max);
    JsonText out = new JsonText(512).object().name("time").time(wall.millis());
    out.name("behind_seconds").number(lag.behindSeconds());
    out.name("wait_seconds").number(lag.waitSeconds());
    if (lag.isBehind()) {
      Finding late =
          ClockFindings.late(
              namespace.config.scope().name(), lag.behindSeconds(), lag.waitSeconds());
      out.name("notice").text(late.what()).name("advice").text(late.advice());
    }
    return out;
  }

  private JsonText preview() throws InterruptedException {
    RefusedException.ifPresent(namespace.gateway.catchUp().join());
    List<ClockLag> lags = clocks.lags();
    JsonText out = begin(lags).name("expiring").list();
    dueWork(lags)
        .counts()
        .forEach(
            (group, count) -> {
              out.object().name("kind").text(group.kind().name().toLowerCase(Locale.ROOT));
              out.optional("workflow_id", group.workflow().isEmpty() ? null : group.workflow());
              out.name("count").number(count).name("effect").text(group.kind().effect).endObject();
            });
    return out.endList().endObject();
  }

  private DueWork dueWork(List<ClockLag> lags) {
    long now = namespace.config.scope().clock().millis();
    DueWork due = new DueWork(now);
    for (int p = 0; p < lags.size(); p++) {
      if (lags.get(p).isBehind()) {
        namespace.partitions.machine(p).count(due);
      }
    }
    // The first partition runs all schedules.
    if (lags.getFirst().isBehind()) {
      due.add(
          DueWork.Kind.SCHEDULE,
          "",
          namespace.activeCatalog().schedules().schedules().stream()
              .filter(it -> isDue(it, now))
              .count());
    }
    return due;
  }

  private boolean isDue(ActiveSchedule active, long now) {
    PartitionEngine engine = namespace.partitions.machine(0).engine();
    String id = active.schedule().id();
    long from = Math.max(active.changedAt(), engine.plannedTimes().all().getOrDefault(id, 0L));
    return engine.pauses().find(Pause.Kind.SCHEDULE, id) == null
        && active
            .times()
            .after(Instant.ofEpochMilli(from))
            .filter(it -> it.toEpochMilli() <= now)
            .isPresent();
  }

  private void confirm(Call call) {
    Confirmation confirmation =
        new Confirmation(time(call), Parameters.flag(call.request(), "force"));
    namespace.reads.json(
        call,
        () -> {
          clocks.confirm(confirmation);
          return begin(clocks.lags()).endObject();
        });
  }

  private static long time(Call call) {
    String text = call.request().getParam("time", "");
    try {
      return Instant.parse(text).toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException _) {
      throw RefusedException.badParameter(
          "'time' must be the current time in the form 2026-05-04T10:00:00Z, not '%s'"
              .formatted(text),
          "time");
    }
  }
}
