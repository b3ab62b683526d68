package io.distric.verticle.workers;

import io.distric.codec.JsonText;
import io.distric.command.TaskLimit;
import io.distric.config.ValueParser;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Routes that limit how often the tasks of a type start, and how many run at once. Thread-safe. */
record TaskLimitRoutes(Limits limits, BlockingReads threads) implements Routes {

  private static final int TYPE_LENGTH_MAX = 200;
  private static final Pattern RATE = Pattern.compile("(\\d{1,6})/(\\S+)");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");
  private static final Duration PERIOD_MIN = Duration.ofSeconds(1);
  private static final Duration PERIOD_MAX = Duration.ofDays(1);

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listTaskLimits", call -> threads.json(call, this::list));
    handlers.on("limitTasks", this::set);
    handlers.on("removeTaskLimit", this::remove);
  }

  private void set(Call call) {
    TaskLimit limit = limit(call.request());
    String type = type(call);
    threads.json(call, () -> json(type, limits.set(type, limit)));
  }

  private void remove(Call call) {
    String type = type(call);
    threads.json(call, () -> json(type, limits.remove(type)));
  }

  private static String type(Call call) {
    String type = call.pathParam("id");
    if (type.length() > TYPE_LENGTH_MAX) {
      throw RefusedException.badParameter(
          "a task type has at most " + TYPE_LENGTH_MAX + " characters", "id");
    }
    return type;
  }

  private JsonText list() {
    JsonText out = new JsonText(512).object().name("limits").list();
    limits.all().forEach((type, limit) -> write(out, type, limit));
    return out.endList().endObject();
  }

  private TaskLimit limit(HttpServerRequest request) {
    String rate = request.getParam("rate");
    String running = request.getParam("running");
    if (rate == null && running == null) {
      throw RefusedException.badParameter(
          "add the parameter rate, running or both, such as rate=10/1s&running=5", "rate");
    }
    int starts = 0;
    Duration period = PERIOD_MIN;
    if (rate != null) {
      Matcher parts = RATE.matcher(rate);
      if (!parts.matches()) {
        throw badRate(rate);
      }
      starts = sharedNumber(parts.group(1), "rate");
      period = period(rate, parts.group(2));
    }
    return new TaskLimit(
        starts, period.toMillis(), running == null ? 0 : sharedNumber(running, "running"));
  }

  private static Duration period(String rate, String text) {
    try {
      Duration period = ValueParser.duration(text);
      if (period.compareTo(PERIOD_MIN) >= 0 && period.compareTo(PERIOD_MAX) <= 0) {
        return period;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like a period that is too short or too long.
    }
    throw badRate(rate);
  }

  private static RefusedException badRate(String rate) {
    return RefusedException.badParameter(
        "rate must be a number of tasks and a period from 1s to 24h, such as 10/1s; found '%s'"
            .formatted(rate),
        "rate");
  }

  /** Reads a number of which each partition must get a share. */
  private int sharedNumber(String text, String name) {
    int number = NUMBER.matcher(text).matches() ? Integer.parseInt(text) : 0;
    int partitions = limits.shares();
    if (number < partitions) {
      throw RefusedException.badParameter(
          partitions == 1
              ? "%s must be a number from 1 to 999999; found '%s'".formatted(name, text)
              : "%s must have a number from %d to 999999, because %d partitions share it; found '%s'"
                  .formatted(name, partitions, partitions, text),
          name);
    }
    return number;
  }

  private static JsonText json(String type, Changed<TaskLimit> changed) {
    JsonText out = new JsonText(128);
    write(out, type, changed.value());
    return PositionJson.add(out, changed.position());
  }

  private static void write(JsonText out, String type, TaskLimit limit) {
    out.object().name("task_type").text(type);
    out.name("rate").text(limit.starts() == 0 ? null : limit.rate());
    out.name("running");
    if (limit.running() == 0) {
      out.nothing();
    } else {
      out.number(limit.running());
    }
    out.endObject();
  }
}
