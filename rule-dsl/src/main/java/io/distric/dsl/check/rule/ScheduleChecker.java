package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.FunctionChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.flow.MessageTime;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.CronTimes;
import io.distric.dsl.value.Value;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the cron expression, the time zone and the workflow of a schedule. */
public final class ScheduleChecker {

  private static final Set<String> PLANNED_TIME = Set.of("day", "planned_at");

  private ScheduleChecker() {}

  public static void check(Schedule schedule, DeclaredNames declared, ItemDiagnostics diagnostics) {
    Optional<String> fault = CronChecker.fault(schedule.cron());
    if (fault.isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_SCHEDULE,
          schedule.span(),
          "schedule '%s' has the invalid cron expression '%s': %s"
              .formatted(
                  schedule.id(), ExpressionPrinter.shortened(schedule.cron(), 60), fault.get()),
          "write five fields: minute hour day month weekday, for example \"0 2 * * 1-5\"");
    }
    if (!ZoneId.getAvailableZoneIds().contains(schedule.zone())) {
      diagnostics.error(
          DiagnosticCode.BAD_ZONE,
          schedule.span(),
          "schedule '%s' has the unknown time zone '%s'".formatted(schedule.id(), schedule.zone()),
          FunctionChecker.zoneHint(schedule.zone()));
    }
    if (fault.isEmpty()) {
      checkTimes(schedule, diagnostics);
    }
    checkWord(schedule, Schedule.OVERLAP, OptionWord.OVERLAP.texts(), diagnostics);
    checkWord(schedule, Schedule.MISSED, OptionWord.MISSED.texts(), diagnostics);
    checkWord(schedule, Schedule.DAYS, OptionWord.DAYS.texts(), diagnostics);
    if (declared.workflow(schedule.workflow()).isPresent()) {
      new RuleChecker(declared, true)
          .check(ScheduledRule.of(withoutOverlap(schedule)), diagnostics);
      checkNames(schedule, declared, diagnostics);
      checkMissed(schedule, declared, diagnostics);
    } else {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_WORKFLOW,
          schedule.span(),
          "schedule '%s' runs workflow '%s', which does not exist"
              .formatted(schedule.id(), schedule.workflow()),
          declared.workflowHint(schedule.workflow()));
    }
  }

  private static void checkTimes(Schedule schedule, ItemDiagnostics diagnostics) {
    String name = "schedule '" + schedule.id() + "'";
    if (new CronTimes(schedule.cron(), "UTC", schedule.runsOnEitherDay())
        .after(Instant.EPOCH)
        .isEmpty()) {
      diagnostics.doubt(
          DiagnosticCode.BAD_SCHEDULE,
          schedule.span(),
          name + " never runs, because no date fits '" + schedule.cron() + "'",
          "write a day that the months have, or L for their last day");
    }
    for (CronChecker.Doubt doubt : CronChecker.doubts(schedule.cron())) {
      diagnostics.doubt(
          DiagnosticCode.BAD_SCHEDULE,
          schedule.span(),
          "in " + name + ", " + doubt.reason(),
          doubt.hint());
    }
    if (hasBothDays(schedule.cron()) && schedule.options().find(Schedule.DAYS).isEmpty()) {
      diagnostics.doubt(
          DiagnosticCode.BOTH_DAYS,
          schedule.span(),
          name
              + " sets the day of the month and the day of the week, but does not say whether a day"
              + " must match both",
          FixHint.OPTION.of("days: \"both\"") + ", or days: \"either\" if one of them is enough");
    }
  }

  /**
   * A run that knows its planned time may work only on that time. {@code now()} is that time too.
   */
  private static void checkMissed(
      Schedule schedule, DeclaredNames declared, ItemDiagnostics diagnostics) {
    boolean passesTime =
        declared.messagePaths(ScheduledRule.of(schedule)).stream()
                .anyMatch(
                    it ->
                        !it.field().isEmpty()
                            && it.field().getFirst() instanceof Expr.Segment.Name(String name)
                            && PLANNED_TIME.contains(name))
            || MessageTime.readBy(schedule.params().stream().map(Expr.Entry::value)).isPresent();
    if (passesTime && schedule.options().find(Schedule.MISSED).isEmpty()) {
      diagnostics.doubt(
          DiagnosticCode.MISSED_UNDECIDED,
          schedule.span(),
          "schedule '%s' passes its planned time, but does not say which missed times run after a stop or a pause"
              .formatted(schedule.id()),
          FixHint.OPTION.of("missed: \"each\"")
              + ", or missed: \"once\" if the last run covers the others");
    }
  }

  /** Any other name would be a missing field of the message. */
  private static void checkNames(
      Schedule schedule, DeclaredNames declared, ItemDiagnostics diagnostics) {
    for (Expr.Path path : declared.messagePaths(ScheduledRule.of(schedule))) {
      List<Expr.Segment> field = path.field();
      if (!field.isEmpty()
          && field.getFirst() instanceof Expr.Segment.Name(String name)
          && !declared.isWindow(path.head())
          && !declared.isDecision(path.head())
          && (field.size() > 1 || !ScheduledRule.FIELDS.contains(name))) {
        diagnostics.warning(
            DiagnosticCode.UNKNOWN_IN_SCHEDULE,
            path.span(),
            "schedule '%s' reads '%s', which never has a value"
                .formatted(schedule.id(), ExpressionPrinter.print(path)),
            Suggestion.nearest(name, ScheduledRule.FIELDS)
                .filter(_ -> field.size() == 1)
                .map(FixHint.MEANT::of)
                .orElse(
                    "a schedule can read planned_at, day, schedule and constants; write a text in"
                        + " quotes"));
      }
    }
  }

  /** Whether both days are set. Many other programs also run if only one of them matches. */
  private static boolean hasBothDays(String cron) {
    String[] fields = cron.strip().split("\\s+", -1);
    return !fields[2].startsWith("*") && !fields[4].startsWith("*");
  }

  private static void checkWord(
      Schedule schedule, String option, List<String> words, ItemDiagnostics diagnostics) {
    Expr value = schedule.options().find(option).orElse(null);
    boolean known =
        value instanceof Expr.Literal(Value.Text(String word), _) && words.contains(word);
    if (value != null && !known) {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          value.span(),
          option + " must be " + String.join(" or ", words),
          "write %s: \"%s\"".formatted(option, words.getFirst()));
    }
  }

  /**
   * Removes the option {@code overlap}, which is already checked. {@link ScheduledRule} would
   * convert it to {@code on_running}, so that an error would be reported again under this name.
   */
  private static Schedule withoutOverlap(Schedule schedule) {
    return schedule.withOptions(
        schedule
            .options()
            .withMore(
                schedule.options().more().stream()
                    .filter(option -> !option.key().equals(Schedule.OVERLAP))
                    .toList()));
  }
}
