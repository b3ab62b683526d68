package io.distric.verticle.monitoring;

import io.distric.access.Client;
import io.distric.counts.Bars;
import io.distric.counts.Chart;
import io.distric.counts.CountKey;
import io.distric.counts.Measure;
import io.distric.verticle.instances.Conditions;
import io.distric.verticle.instances.PageRequest;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request for counts over time.
 *
 * @param name the only rule or workflow, or null
 * @param limit maximum number of series in the answer
 */
record CountQuery(Measure measure, Bars bars, @Nullable String name, int limit, Client client) {

  private static final int BARS_MAX = 1500;

  static CountQuery of(Call call, long now) {
    Bars bars = bars(call, now);
    int limit = number(call, "limit", 100, Chart.SERIES_MAX);
    String rule = call.request().getParam("rule");
    String workflow = call.request().getParam("workflow");
    Measure measure = measure(Objects.requireNonNullElse(call.request().getParam("of"), ""));
    boolean ofRules = measure == Measure.MATCHES;
    if (ofRules && call.workflows().isLimited()) {
      throw new RefusedException(call.client().scope().refusal("the counts of matches"));
    }
    String own = ofRules ? "rule" : "workflow";
    String other = ofRules ? "workflow" : "rule";
    if ((ofRules ? workflow : rule) != null) {
      throw RefusedException.badParameter(
          "the counts of %s have no filter '%s'; use '%s'".formatted(measure.word(), other, own),
          other);
    }
    return new CountQuery(measure, bars, ofRules ? rule : workflow, limit, call.client());
  }

  private static Measure measure(String word) {
    return Stream.of(Measure.values())
        .filter(it -> it.word().equals(word))
        .findAny()
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    "the parameter 'of' must be matches, ends or failures, not '" + word + "'",
                    "of"));
  }

  private static Bars bars(Call call, long now) {
    long before = PageRequest.time(Conditions.of(call.request()), "before", now + 1);
    if (before < 0 || before > now + Duration.ofDays(365).toMillis()) {
      throw RefusedException.badParameter(
          "before must be between 1970 and a year from now", "before");
    }
    int minutes = number(call, "minutes", 60, Bars.MINUTES_MAX);
    boolean old =
        now - before + minutes * 60_000L > Duration.ofHours(Bars.HOURS_BY_MINUTE).toMillis();
    int bar = number(call, "bar_minutes", old || minutes > BARS_MAX ? 60 : 1, Bars.MINUTES_MAX);
    if (bar % 60 != 0 && 60 % bar != 0) {
      throw badBar("bar_minutes must be a divisor or a multiple of 60, not " + bar);
    }
    if (old && bar < 60) {
      throw badBar(
          "only the last %d hours have counts by the minute; set bar_minutes to 60 or more"
              .formatted(Bars.HOURS_BY_MINUTE));
    }
    if (minutes / bar > BARS_MAX) {
      throw badBar("the period has more than %d bars; raise bar_minutes".formatted(BARS_MAX));
    }
    return Bars.covering(before, minutes, bar);
  }

  private static RefusedException badBar(String message) {
    return RefusedException.badParameter(message, "bar_minutes");
  }

  private static int number(Call call, String name, int otherwise, int max) {
    String text =
        Objects.requireNonNullElse(call.request().getParam(name), Integer.toString(otherwise));
    int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
    if (number < 1 || number > max) {
      throw RefusedException.badParameter(
          "%s must be a whole number from 1 to %d, not '%s'".formatted(name, max, text), name);
    }
    return number;
  }

  /** Returns the series in which the client sees a key, or null. */
  @Nullable CountKey seriesOf(CountKey key) {
    if ((name != null && !name.equals(key.name()))
        || !client.scope().workflows().allows(key.name())) {
      return null;
    }
    if (measure == Measure.ENDS) {
      return CountKey.of(key.name(), key.status());
    }
    // With the time of a failure, its kind would reveal a part of a hidden message.
    return client.hidesData() ? key.withoutKind() : key;
  }
}
