package io.distric.verticle.monitoring;

import io.distric.catalog.log.CatalogVersion;
import io.distric.codec.JsonText;
import io.distric.counts.Bars;
import io.distric.counts.Chart;
import io.distric.counts.CountKey;
import io.distric.counts.Measure;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The route with the counts over time. Thread-safe. */
record CountRoute(RunningNamespace namespace, CountCopies copies) implements Routes {

  /** A chart does not wait long for a coordinator, because it lacks only its last seconds. */
  private static final Duration WAIT = Duration.ofMillis(200);

  private static final int VERSIONS_MAX = 1000;

  @Override
  public void bind(Handlers handlers) {
    copies.bind(handlers);
    handlers.on(
        "getCounts",
        call -> {
          CountQuery query = CountQuery.of(call, namespace.config.scope().clock().millis());
          namespace.reads.json(call, () -> answer(query));
        });
  }

  private JsonText answer(CountQuery query) throws InterruptedException {
    boolean ofRules = query.measure() == Measure.MATCHES;
    // Each coordinator counts the instances of all partitions itself.
    List<String> missing = ofRules ? copies.fetch(WAIT) : List.of();
    Bars bars = query.bars();
    Chart chart = namespace.partitions.counts().chart(query.measure(), bars, query::seriesOf);
    JsonText out = new JsonText(4096).object();
    out.name("since").time(bars.since()).name("before").time(bars.before());
    out.name("bar_minutes").number(bars.minutes());
    out.name("counting").bool(true);
    if (chart.oldestHour() > 0) {
      out.name("oldest_hour").time(chart.oldestHour());
    }
    out.name("totals").object();
    chart.totals().forEach((status, counts) -> write(out.name(status), counts));
    List<Chart.Series> series = chart.series();
    out.endObject().name("series_count").number(series.size()).name("series").list();
    series.stream().limit(query.limit()).forEach(it -> write(out, it, ofRules));
    out.endList().name("catalog_versions").list();
    if (!query.client().scope().workflows().isLimited()) {
      namespace.catalog.queries().versions().stream()
          .filter(it -> bars.contain(it.when()))
          .sorted(Comparator.comparingLong(CatalogVersion::version).reversed())
          .limit(VERSIONS_MAX)
          .forEach(it -> write(out, it));
    }
    return out.endList().name("missing_coordinators").texts(missing).endObject();
  }

  private static void write(JsonText out, CatalogVersion version) {
    out.object().name("catalog_version").number(version.version());
    out.name("created_at").time(version.when()).endObject();
  }

  private static void write(JsonText out, Chart.Series series, boolean ofRules) {
    CountKey key = series.key();
    out.object().optional(ofRules ? "rule_id" : "workflow_id", orNull(key.name()));
    out.name("status").text(key.status()).optional("failed_step", orNull(key.step()));
    out.optional("error_code", orNull(key.errorCode()));
    out.optional("error_kind", orNull(key.errorKind()));
    out.name("count").number(series.total());
    out.name("first_at").time(series.first()).name("last_at").time(series.last());
    write(out.name("counts"), series.counts());
    out.endObject();
  }

  private static void write(JsonText out, long[] counts) {
    out.list();
    Arrays.stream(counts).forEach(out::number);
    out.endList();
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
