package io.distric.verticle.catalog;

import io.distric.api.ProblemJson;
import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.ItemChange;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogVersion;
import io.distric.codec.JsonText;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.value.CronTimes;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Writes catalog items and results of changes as JSON. */
final class CatalogJson {

  /** Maximum number of listed changes. The counts include all. */
  private static final int CHANGES_SHOWN = 1_000;

  private static final int NEXT_RUNS = 5;

  private CatalogJson() {}

  /**
   * Writes an item with its metadata.
   *
   * @param scheduleState writes further fields of the schedule with an id
   */
  static JsonText item(
      JsonText out, CatalogItem item, Instant now, BiConsumer<JsonText, String> scheduleState) {
    head(out, item, now);
    if (item.key().kind() == ItemKind.SCHEDULE) {
      scheduleState.accept(out, item.key().id());
    }
    return content(out, item);
  }

  /** Returns the item that a request stored, or would store, with warnings. */
  static JsonText stored(CatalogItem item, Done done, Instant now) {
    JsonText out = head(new JsonText(item.content().length() + 512), item, now);
    if (done.dryRun()) {
      outcome(out, done);
    } else {
      diagnostics(out, done);
    }
    return content(out, item);
  }

  private static JsonText head(JsonText out, CatalogItem item, Instant now) {
    out.object().name(item.key().kind().word() + "_id").text(item.key().id());
    out.name("version").number(item.version());
    out.name("origin").text(item.origin());
    out.name("created_at").time(item.createdAt());
    out.name("updated_at").time(item.updatedAt());
    if (item.key().kind() == ItemKind.SCHEDULE) {
      JsonObject schedule = new JsonObject(item.content());
      boolean either = Schedule.EITHER.equals(schedule.getValue(Schedule.DAYS));
      CronTimes times =
          new CronTimes(schedule.getString("cron"), schedule.getString("zone"), either);
      out.name("next_runs").list();
      times.after(now, NEXT_RUNS).forEach(time -> out.time(time.toEpochMilli()));
      out.endList();
    }
    return out;
  }

  /** Adds the fields and the end of the item's content, a JSON object with at least an id. */
  private static JsonText content(JsonText out, CatalogItem item) {
    String fields = item.content().substring(item.content().indexOf('{') + 1);
    return out.raw(fields.getBytes(StandardCharsets.UTF_8));
  }

  static JsonText done(Done done) {
    JsonText out = new JsonText(512).object();
    outcome(out, done);
    return out.endObject();
  }

  static void outcome(JsonText out, Done done) {
    out.name("catalog_version").number(done.catalogVersion());
    out.name("dry_run").bool(done.dryRun());
    if (done.dryRun()) {
      out.name("upgraded").bool(done.upgraded());
    }
    counts(out, done.changes());
    out.name("changes").list();
    for (ItemChange change : done.changes().stream().limit(CHANGES_SHOWN).toList()) {
      out.object();
      out.name("kind").text(change.key().kind().word());
      out.name("id").text(change.key().id());
      out.name("change").text(change.type().name().toLowerCase(Locale.ROOT));
      out.name("version").number(change.version());
      out.endObject();
    }
    out.endList();
    diagnostics(out, done);
  }

  private static void counts(JsonText out, List<ItemChange> changes) {
    out.name("counts").object();
    for (ChangeType type : ChangeType.values()) {
      long count = changes.stream().filter(change -> change.type() == type).count();
      out.name(type.name().toLowerCase(Locale.ROOT)).number(count);
    }
    out.endObject();
  }

  private static void diagnostics(JsonText out, Done done) {
    if (!done.warnings().isEmpty()) {
      out.name("diagnostics").list();
      done.warnings().forEach(warning -> ProblemJson.write(out, warning));
      out.endList();
    }
  }

  /** Writes a version without the end of its object. */
  static JsonText version(JsonText out, CatalogVersion version) {
    out.object();
    out.name("catalog_version").number(version.version());
    out.name("created_at").time(version.when());
    out.name("who").text(version.who());
    out.name("what").text(version.what());
    out.name("from").text(version.from());
    out.name("rule_count").number(version.rules());
    out.name("workflow_count").number(version.workflows());
    out.name("root").text(version.root());
    out.name("audit_previous").text(version.previous());
    return out.name("audit_hash").text(version.hash());
  }
}
