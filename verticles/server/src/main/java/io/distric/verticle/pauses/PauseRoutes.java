package io.distric.verticle.pauses;

import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.instances.InstanceRoutes;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes that pause and resume work, and list the pauses. Thread-safe. */
record PauseRoutes(
    PausedWork work, Instances instances, InstanceRoutes answers, BlockingReads threads)
    implements Routes {

  private static final int NAME_CHARS_MAX = 200;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listPauses", this::list);
    handlers.on("pauseInstance", this::pauseInstance);
    handlers.on("resumeInstance", this::resumeInstance);
    bind(handlers, "TaskType", Pause.Kind.TASK_TYPE);
    bind(handlers, "Connection", Pause.Kind.CONNECTION);
    bind(handlers, "Schedule", Pause.Kind.SCHEDULE);
    bind(handlers, "Workflow", Pause.Kind.WORKFLOW);
  }

  private void bind(Handlers handlers, String name, Pause.Kind kind) {
    handlers.on("pause" + name, call -> pause(call, target(call, kind)));
    handlers.on("resume" + name, call -> resume(call, target(call, kind)));
  }

  private void pause(Call call, Pause.Target target) {
    String reason = reason(call);
    threads.json(
        call, () -> json(work.pause(target, reason, call.client().who(), call.warnings()::add)));
  }

  private void resume(Call call, Pause.Target target) {
    threads.json(call, () -> json(work.resume(target)));
  }

  private void pauseInstance(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    String reason = reason(call);
    threads.json(
        call,
        () ->
            answers.json(
                call,
                instances.pause(instances.within(call.workflows(), id), reason, call.client())));
  }

  private void resumeInstance(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    threads.json(
        call,
        () -> {
          Changed<InstanceRecord> resumed =
              instances.resume(instances.within(call.workflows(), id));
          PauseMark other = PauseMark.of(resumed.value().fields());
          if (other != null && !other.cause().equals(Pause.Target.of(id))) {
            call.warningsWithoutData().add("the instance still waits for " + other.awaited());
          }
          return answers.json(call, resumed);
        });
  }

  private static Pause.Target target(Call call, Pause.Kind kind) {
    String name = call.pathParam("id");
    if (kind == Pause.Kind.TASK_TYPE && name.length() > NAME_CHARS_MAX) {
      throw RefusedException.badParameter(
          "a task type has at most " + NAME_CHARS_MAX + " characters", "id");
    }
    return new Pause.Target(kind, name);
  }

  /** Reads the reason of a pause, which is empty by default. */
  static String reason(Call call) {
    String reason = Objects.requireNonNullElse(call.request().getParam("reason"), "");
    if (reason.length() > Pause.REASON_CHARS_MAX) {
      throw RefusedException.badParameter(
          "the reason of a pause has at most %d characters; found %d"
              .formatted(Pause.REASON_CHARS_MAX, reason.length()),
          "reason");
    }
    return reason;
  }

  private void list(Call call) {
    String word = call.request().getParam("kind");
    Pause.Kind kind =
        word == null ? null : Pause.Kind.find(word).orElseThrow(() -> unknownKind(word));
    int limit = Parameters.limit(call.request());
    Pause.Target after = after(Parameters.after(call.request()));
    threads.json(call, () -> page(work, kind, after, limit));
  }

  private static RefusedException unknownKind(String word) {
    List<String> words = Stream.of(Pause.Kind.values()).map(Pause.Kind::word).toList();
    return RefusedException.badParameter(
        "kind must be one of %s; found '%s'".formatted(String.join(", ", words), word), "kind");
  }

  private static Pause.@Nullable Target after(String cursor) {
    if (cursor.isEmpty()) {
      return null;
    }
    String[] parts = cursor.split(" ", 2);
    return Pause.Kind.find(parts[0])
        .filter(_ -> parts.length == 2)
        .map(kind -> new Pause.Target(kind, parts[1]))
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.BAD_PAGE.at(
                        "cursor must be the value of \"next\" of the previous page", "cursor")));
  }

  /** Returns a page of the list. */
  static JsonText page(
      PausedWork work, Pause.@Nullable Kind kind, Pause.@Nullable Target after, int limit) {
    JsonText out = new JsonText(1024).object();
    out.name("waiting_instances").number(work.waitingInstances());
    return PageJson.end(
        out,
        "pauses",
        work.list(kind, after, limit + 1).stream(),
        limit,
        pause -> write(out, pause, work.isComplete(pause.target())),
        pause -> pause.target().kind().word() + " " + pause.target().name());
  }

  private static JsonText json(Changed<Pause> changed) {
    JsonText out = new JsonText(256);
    write(out, changed.value(), true);
    return PositionJson.add(out, changed.position());
  }

  static void write(JsonText out, Pause pause, boolean complete) {
    out.object().name("kind").text(pause.target().kind().word());
    out.name("name").text(pause.target().name());
    out.name("reason").text(pause.reason()).name("who").text(pause.who());
    out.name("paused_at").time(pause.at());
    out.name("complete").bool(complete).endObject();
  }
}
