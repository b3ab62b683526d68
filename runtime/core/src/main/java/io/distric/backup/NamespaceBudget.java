package io.distric.backup;

import io.distric.config.Scope;
import java.util.Optional;
import java.util.Properties;

/**
 * The share of the memory and the rate of a namespace, as backups store them.
 *
 * @param ratePerSecond 0: no limit
 */
public record NamespaceBudget(int memoryPercent, int ratePerSecond) {

  private static final String MEMORY = "memory_percent";
  private static final String RATE = "rate_per_second";

  /** Returns the current budget of a namespace; empty for {@code default}, which has the rest. */
  public static Optional<NamespaceBudget> of(Scope scope) {
    int percent = (int) Math.round(100 * scope.memoryPart().getAsDouble());
    return scope.isDefault()
        ? Optional.empty()
        : Optional.of(new NamespaceBudget(percent, scope.rate().perSecond()));
  }

  /** Returns lines in the format of {@link Properties}. */
  String text() {
    return MEMORY + "=" + memoryPercent + "\n" + RATE + "=" + ratePerSecond + "\n";
  }

  /**
   * Reads the budget, if there is one.
   *
   * @throws IllegalArgumentException if a value is not a number
   */
  static Optional<NamespaceBudget> read(Properties values) {
    return Optional.ofNullable(values.getProperty(MEMORY))
        .map(
            percent ->
                new NamespaceBudget(
                    Integer.parseInt(percent), Integer.parseInt(values.getProperty(RATE))));
  }
}
