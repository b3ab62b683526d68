package io.distric.config;

import io.distric.config.LoadedConfig.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Checks limits that depend on a value in another section. */
final class CrossSectionLimits {

  /** The factor 2 leaves space in a log entry for the other data of a message or result. */
  private static final List<Pair> PAIRS =
      List.of(
          new Pair("coordinate.entryBytesMax", "replica.entryBytesMax", 1),
          new Pair("catalog.entryBytesMax", "replica.entryBytesMax", 1),
          new Pair("ingest.messageBytesMax", "replica.entryBytesMax", 2),
          new Pair("execute.resultBytesMax", "replica.entryBytesMax", 2),
          new Pair("execute.heartbeat", "coordinate.leaseDuration", 2));

  private CrossSectionLimits() {}

  /**
   * Two keys. The value of {@code larger} must be at least {@code times} the value of {@code
   * smaller}.
   */
  private record Pair(String smaller, String larger, int times) {

    String sentence(Setting limit) {
      return "must be at most %s%s, which is %s (%s)"
          .formatted(times == 1 ? "" : "half of ", larger, limit.value(), limit.origin());
    }
  }

  /**
   * Checks all pairs of keys.
   *
   * @param settings gets the errors
   * @param values the values that could be read, by key
   */
  static void check(ConfigSettings settings, Map<String, Object> values) {
    for (Pair pair : PAIRS) {
      Object smaller = values.get(pair.smaller);
      Object larger = values.get(pair.larger);
      if (smaller != null && larger != null && amount(smaller) > amount(larger) / pair.times) {
        settings.fault(settings.get(pair.smaller), pair.sentence(settings.get(pair.larger)));
      }
    }
    checkSingleSignOn(settings, values);
  }

  private static void checkSingleSignOn(ConfigSettings settings, Map<String, Object> values) {
    Setting issuer = settings.get("oidc.issuer");
    if (!issuer.value().isEmpty() && Boolean.TRUE.equals(values.get("http.insecure"))) {
      settings.fault(issuer, "has no effect with http.insecure; remove one of them");
    }
    Setting client = settings.get("oidc.clientId");
    if (!client.value().isEmpty()
        && Boolean.TRUE.equals(values.get("console.enabled"))
        && settings.get("console.url").value().isEmpty()) {
      settings.fault(client, "needs console.url, to which the provider sends browsers back");
    }
  }

  private static long amount(Object value) {
    return value instanceof Duration time ? time.toMillis() : ((Number) value).longValue();
  }
}
