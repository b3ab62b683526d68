package io.distric.verticle.cli.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** The columns {@code CPU} and {@code MEMORY} of {@code distric cluster nodes}. */
final class ResourceColumns {

  private static final long MEBIBYTE = 1 << 20;

  private ResourceColumns() {}

  /** Returns copies of the nodes. Those with resources have the texts "cpu" and "memory". */
  static JsonArray addTo(JsonArray nodes) {
    JsonArray rows = new JsonArray();
    for (int i = 0; i < nodes.size(); i++) {
      JsonObject row = nodes.getJsonObject(i).copy();
      JsonObject resources = row.getJsonObject("resources");
      if (resources != null) {
        row.put("cpu", cpu(resources)).put("memory", memory(resources));
      }
      rows.add(row);
    }
    return rows;
  }

  /** Returns the busy cores and all cores: {@code 0.35/4}. */
  private static String cpu(JsonObject resources) {
    double used = resources.getLong("cpu_used_millicores") / 1000.0;
    return String.format(Locale.ROOT, "%.2f", used) + limit(resources.getLong("cores"));
  }

  /** Returns the memory in use and its limit: {@code 120/512Mi}. */
  private static String memory(JsonObject resources) {
    long used = Math.ceilDiv(resources.getLong("memory_used_bytes"), MEBIBYTE);
    return used + limit(Math.ceilDiv(resources.getLong("memory_limit_bytes"), MEBIBYTE)) + "Mi";
  }

  private static String limit(long limit) {
    return limit == 0 ? "" : "/" + limit;
  }
}
