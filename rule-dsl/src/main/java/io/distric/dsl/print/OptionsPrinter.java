package io.distric.dsl.print;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Options;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/** Converts options of tasks, such as timeout and retry, to maps for YAML and JSON. */
record OptionsPrinter(boolean written) {

  private static final Options.Retry STANDARD = Options.Retry.of(1);

  /**
   * Omits default values. Catalogs store options in this form, so that equal options have equal
   * hashes.
   */
  static final OptionsPrinter BARE = new OptionsPrinter(false);

  /** Prints default values if the author wrote them. */
  static final OptionsPrinter WRITTEN = new OptionsPrinter(true);

  Value.Fields print(Options options) {
    return new MapBuilder()
        .putIfPresent("timeout", options.timeout().map(OptionsPrinter::duration))
        .putIfPresent("timeout", options.find(ComputedTimes.TIMEOUT).map(Parameters::computed))
        .putIfPresent("retry", options.retry().map(retry -> retry(retry, options)))
        .putIfPresent("priority", options.priority().map(p -> Value.Num.of(p)))
        .putIfPresent("deadline", options.deadline().map(OptionsPrinter::duration))
        .putIfPresent("deadline", options.find(ComputedTimes.DEADLINE).map(Parameters::computed))
        .putIfPresent("affinity", options.affinity().map(Parameters::value))
        .putIfPresent("idempotency_key", options.idempotencyKey().map(Parameters::value))
        .putAll(Parameters.entries(ComputedTimes.without(options).more()))
        // This replaces the expression among the other options.
        .putIfPresent(Options.RETENTION, options.retention().map(OptionsPrinter::duration))
        .done();
  }

  static Value duration(Duration duration) {
    return new Value.Text(Times.spell(duration));
  }

  private Value retry(Options.Retry retry, Options options) {
    // The copy does not contain which default values the author wrote.
    Options.Retry shown =
        written
            ? retry
            : new Options.Retry(retry.attempts(), retry.backoff(), retry.jitter(), retry.on());
    return new MapBuilder()
        .put("attempts", retry.attempts())
        .putUnlessEmpty("backoff", backoffUnlessStandard(shown, options))
        .putUnlessEmpty("jitter", jitterUnlessStandard(shown))
        .putUnlessEmpty("on", MapBuilder.texts(retry.on()))
        .done();
  }

  /** Prints the backoff; empty if it is the default and the author did not write it. */
  static String backoffUnlessStandard(Options.Retry retry, Options options) {
    Optional<String> first =
        options.find(ComputedTimes.BACKOFF_FIRST).map(ExpressionPrinter::print);
    Optional<String> max = options.find(ComputedTimes.BACKOFF_MAX).map(ExpressionPrinter::print);
    if (first.isPresent() && max.isPresent()) {
      return backoff(first.get(), max.get(), retry.backoff().factorPercent());
    }
    return retry.backoff().equals(STANDARD.backoff()) && !retry.written().has("backoff")
        ? ""
        : backoff(retry.backoff());
  }

  /** Prints the jitter; empty if it is the default and the author did not write it. */
  static String jitterUnlessStandard(Options.Retry retry) {
    return retry.jitter() == STANDARD.jitter() && !retry.written().has("jitter")
        ? ""
        : percent(retry.jitter());
  }

  static String backoff(Options.Backoff backoff) {
    return backoff(
        Times.spell(backoff.first()), Times.spell(backoff.max()), backoff.factorPercent());
  }

  private static String backoff(String first, String max, int factorPercent) {
    if (factorPercent == 100 && first.equals(max)) {
      return "fixed(" + first + ")";
    }
    if (factorPercent == 200) {
      return "exponential(" + first + ", " + max + ")";
    }
    BigDecimal factor = BigDecimal.valueOf(factorPercent, 2).stripTrailingZeros();
    return "exponential(" + first + ", " + max + ", " + factor.toPlainString() + ")";
  }

  static String percent(int thousandths) {
    return BigDecimal.valueOf(thousandths, 1).stripTrailingZeros().toPlainString() + "%";
  }
}
