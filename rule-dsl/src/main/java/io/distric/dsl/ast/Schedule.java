package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;

/**
 * Starts a workflow at regular times.
 *
 * @param id unique in a catalog
 * @param title for people, may be empty
 * @param cron five fields: minute, hour, day of the month, month, day of the week
 * @param zone time zone of the cron expression, such as {@code Europe/Berlin}
 * @param options options of its tasks; {@link Options#more} can contain {@link #OVERLAP}, {@link
 *     #MISSED} and {@link #DAYS}
 */
public record Schedule(
    String id,
    String title,
    String cron,
    String zone,
    String workflow,
    List<Expr.Entry> params,
    Options options,
    Comments comments,
    Span span)
    implements Commented<Schedule> {

  /** Option that says what happens if an instance of the schedule still runs. */
  public static final String OVERLAP = "overlap";

  /** Option that says what happens after a time in which no node was running. */
  public static final String MISSED = "missed";

  /** Value of {@link #MISSED}: the workflow runs once for each missed time. */
  public static final String EACH = "each";

  /** Option that says whether a day must match both day fields of the cron expression. */
  public static final String DAYS = "days";

  /** Value of {@link #DAYS}: one of the fields is enough. */
  public static final String EITHER = "either";

  /** The default time zone. */
  public static final String UTC = "UTC";

  public Schedule {
    params = List.copyOf(params);
  }

  /** Returns whether the workflow runs for each missed time, and not once for all of them. */
  public boolean runsEachMissedTime() {
    return has(MISSED, EACH);
  }

  /** Returns whether it runs on each day that matches one of the two day fields. */
  public boolean runsOnEitherDay() {
    return has(DAYS, EITHER);
  }

  private boolean has(String option, String value) {
    return options.find(option).orElse(null) instanceof Expr.Literal(Value.Text(String word), _)
        && word.equals(value);
  }

  @Override
  public Schedule withComments(Comments others) {
    return new Schedule(id, title, cron, zone, workflow, params, options, others, span);
  }

  public Schedule withOptions(Options others) {
    return new Schedule(id, title, cron, zone, workflow, params, others, comments, span);
  }

  /** A schedule without comments. */
  public Schedule(
      String id,
      String title,
      String cron,
      String zone,
      String workflow,
      List<Expr.Entry> params,
      Options options,
      Span span) {
    this(id, title, cron, zone, workflow, params, options, Comments.NONE, span);
  }
}
