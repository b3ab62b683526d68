package io.distric.dsl.corpus;

import static io.distric.dsl.corpus.Draw.test;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Generates rules that compare computed values: sums, products, texts, times, networks and lists.
 */
record Formulas(Draw draw) implements Corpus.Source {

  private static final int NUMBERS = 8;
  private static final int TEXTS = 4;

  @Override
  public Condition condition() {
    return draw.chance(0.3)
        ? formula(0.01)
        : new Condition.All(
            List.of(
                formula(0.1),
                draw.chance(0.5) ? formula(0.1) : draw.range(number(), 1_000, 2, 0.1)));
  }

  private Condition formula(double share) {
    String first = number();
    String second = "number" + draw.below(2);
    String text = "text" + draw.below(TEXTS);
    return switch (draw.below(8)) {
      case 0 ->
          between(
              first + " * count",
              fields -> both(fields, first, "count", BigDecimal::multiply),
              3_000,
              share);
      case 1 ->
          between(
              "at - @1970-01-01",
              "s",
              fields ->
                  fields.get("at") instanceof String at
                      ? BigDecimal.valueOf(Instant.parse(at).getEpochSecond())
                      : null,
              100_000,
              share);
      case 2 -> {
        String head = draw.hex(share < 0.1 ? 2 : 1);
        yield new Condition.Computed(
            "lower(" + text + ") starts_with \"" + head + "\"",
            fields ->
                fields.get(text) instanceof String own
                    ? own.toLowerCase(Locale.ROOT).startsWith(head)
                    : null);
      }
      case 3 -> {
        String head = "10." + draw.below(50) + ".";
        yield new Condition.Computed(
            "ip in \"" + head + "0.0/16\"",
            fields -> fields.get("ip") instanceof String ip && ip.startsWith(head));
      }
      case 4 -> {
        String tag = draw.hex(2);
        yield new Condition.Computed(
            "tags[*] == \"x" + tag + "\"",
            fields -> test("tags", "contains", "x" + tag).of(fields));
      }
      default ->
          between(
              first + " + " + second,
              fields -> both(fields, first, second, BigDecimal::add),
              2_000,
              share);
    };
  }

  private Condition between(
      String expression,
      Function<Map<String, Object>, @Nullable BigDecimal> value,
      int bound,
      double share) {
    return between(expression, "", value, bound, share);
  }

  private Condition between(
      String expression,
      String unit,
      Function<Map<String, Object>, @Nullable BigDecimal> value,
      int bound,
      double share) {
    BigDecimal low = draw.number(bound, 0);
    BigDecimal high = low.add(BigDecimal.valueOf((long) (bound * share)));
    return new Condition.Computed(
        expression + " in " + low + unit + ".." + high + unit,
        fields ->
            Optional.ofNullable(value.apply(fields))
                .map(own -> own.compareTo(low) >= 0 && own.compareTo(high) <= 0)
                .orElse(null));
  }

  private static @Nullable BigDecimal both(
      Map<String, Object> fields,
      String left,
      String right,
      BiFunction<BigDecimal, BigDecimal, BigDecimal> operation) {
    return fields.get(left) instanceof BigDecimal a && fields.get(right) instanceof BigDecimal b
        ? operation.apply(a, b)
        : null;
  }

  private String number() {
    return "number" + draw.below(NUMBERS);
  }

  @Override
  public Map<String, Object> message(int number) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", "f-" + number);
    fields.put("count", BigDecimal.valueOf(1 + draw.below(5)));
    fields.put("at", Instant.ofEpochSecond(draw.below(100_000)).toString());
    fields.put("ip", "10." + draw.below(50) + "." + draw.below(256) + ".1");
    fields.put("tags", List.of("x" + draw.hex(2), "x" + draw.hex(2), "x" + draw.hex(2)));
    for (int i = 0; i < NUMBERS; i++) {
      if (draw.chance(0.95)) {
        fields.put("number" + i, draw.number(1_000, 2));
      }
    }
    for (int i = 0; i < TEXTS; i++) {
      fields.put("text" + i, draw.hex(12).toUpperCase(Locale.ROOT));
    }
    return fields;
  }
}
