package io.distric.dsl.expand;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Converts a schedule to a rule, so that its parameters are checked and computed like those of
 * rules. The rule matches a message with the fields {@code schedule}, {@code planned_at} and {@code
 * day}.
 */
public final class ScheduledRule {

  /** Field of the message with the id of the schedule. */
  public static final String SCHEDULE = "schedule";

  /** All fields of the message. */
  public static final List<String> FIELDS = List.of(SCHEDULE, "planned_at", "day");

  private static final DateTimeFormatter WITH_MILLIS =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private ScheduledRule() {}

  /** Returns the id of the rule. Instances that the schedule has started show it as their rule. */
  public static String id(String schedule) {
    return SCHEDULE + ":" + schedule;
  }

  /**
   * Returns the message for the rule, as JSON.
   *
   * @param planned time in milliseconds since the epoch
   */
  public static byte[] message(Schedule schedule, long planned) {
    Instant time = Instant.ofEpochMilli(planned);
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put(SCHEDULE, new Value.Text(schedule.id()));
    fields.put("planned_at", new Value.Text(WITH_MILLIS.format(time)));
    fields.put(
        "day", new Value.Text(LocalDate.ofInstant(time, ZoneId.of(schedule.zone())).toString()));
    return Json.write(new Value.Fields(fields));
  }

  public static Rule of(Schedule schedule) {
    Span span = schedule.span();
    Expr name = new Expr.Path(List.of(new Expr.Segment.Name(SCHEDULE)), span);
    Expr when =
        new Expr.Binary(Expr.BinaryOperator.EQUAL, name, literal(schedule.id(), span), span);
    Effect run = new Effect.Run(schedule.workflow(), schedule.params(), options(schedule), span);
    return new Rule(
        id(schedule.id()),
        schedule.title(),
        Optional.empty(),
        0,
        true,
        false,
        List.of(),
        List.of(),
        Optional.of(when),
        List.of(),
        List.of(run),
        span);
  }

  /** Converts {@code overlap} to a limit for instances with the same business key. */
  private static Options options(Schedule schedule) {
    List<Expr.Entry> more = new ArrayList<>();
    for (Expr.Entry option : schedule.options().more()) {
      switch (option.key()) {
        case Schedule.OVERLAP -> {
          more.add(
              new Expr.Entry(StartOptions.KEY, literal(id(schedule.id()), option.value().span())));
          more.add(new Expr.Entry(StartOptions.ON_RUNNING, option.value()));
        }
        case Schedule.MISSED, Schedule.DAYS -> {
          // Applies to the schedule, not to its instances.
        }
        default -> more.add(option);
      }
    }
    return schedule.options().withMore(more);
  }

  private static Expr literal(String text, Span span) {
    return new Expr.Literal(new Value.Text(text), span);
  }
}
