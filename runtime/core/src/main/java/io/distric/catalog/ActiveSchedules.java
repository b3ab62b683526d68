package io.distric.catalog;

import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.value.CronTimes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of a catalog version.
 *
 * @param schedules the schedules, by id
 * @param matcher computes the parameters of their workflows, see {@link ScheduledRule}; null if
 *     there are no schedules
 * @param rules the rules of the matcher, and the declarations that they use
 */
public record ActiveSchedules(
    List<ActiveSchedule> schedules, @Nullable Matcher matcher, Model rules) {

  public static final ActiveSchedules NONE = new ActiveSchedules(List.of(), null, Model.EMPTY);

  public ActiveSchedules {
    schedules = List.copyOf(schedules);
  }

  /**
   * A schedule.
   *
   * @param changedAt last change of its cron expression or zone, in milliseconds since the epoch.
   *     Workflows are not started for earlier times
   */
  public record ActiveSchedule(Schedule schedule, CronTimes times, long changedAt) {}

  /** Creates the schedules of a version. Reuses the matcher of the old version if possible. */
  static ActiveSchedules of(
      Model model,
      CatalogItems items,
      long version,
      CatalogLanguage language,
      ActiveSchedules old) {
    if (model.schedules().isEmpty()) {
      return NONE;
    }
    Map<String, Long> changes = new HashMap<>();
    items
        .page(ItemKind.SCHEDULE, "", Integer.MAX_VALUE)
        .forEach(item -> changes.put(item.key().id(), item.timedAt()));
    List<ActiveSchedule> schedules = new ArrayList<>();
    for (Schedule schedule : model.schedules()) {
      CronTimes times = new CronTimes(schedule.cron(), schedule.zone(), schedule.runsOnEitherDay());
      long changedAt = changes.getOrDefault(schedule.id(), 0L);
      schedules.add(new ActiveSchedule(schedule, times, changedAt));
    }
    // Chains refer to the rules of the catalog, which this model does not contain.
    // A declaration "message" with a wide condition must not refuse a planned time.
    Model rules =
        model
            .withRules(RulesById.of(model.schedules().stream().map(ScheduledRule::of).toList()))
            .withSchemas(model.schemas().stream().filter(it -> !it.isMessage()).toList())
            .withChains(List.of());
    boolean same = old.matcher != null && rules.equals(old.rules);
    Matcher matcher = same ? old.matcher : language.compile(rules, version);
    return new ActiveSchedules(schedules, matcher, rules);
  }
}
