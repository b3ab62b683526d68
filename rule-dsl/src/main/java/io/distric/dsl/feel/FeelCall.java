package io.distric.dsl.feel;

import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operation as an engine computes it. Expressions call it by its {@link #function}.
 *
 * @param keepsZones whether the time of a date and time keeps its zone, and not only its offset
 */
public record FeelCall(FeelOperation operation, DmnEngine engine, boolean keepsZones) {

  private static final Map<String, FeelCall> BY_FUNCTION =
      Arrays.stream(FeelOperation.values())
          .flatMap(FeelCall::variants)
          .collect(Collectors.toUnmodifiableMap(FeelCall::function, it -> it));

  private static Stream<FeelCall> variants(FeelOperation operation) {
    return Arrays.stream(DmnEngine.values())
        .flatMap(
            it -> Stream.of(new FeelCall(operation, it, false), new FeelCall(operation, it, true)));
  }

  public static Optional<FeelCall> named(String function) {
    return Optional.ofNullable(BY_FUNCTION.get(function));
  }

  /** A name that no function or macro can have. */
  public String function() {
    return (engine + "'" + operation + (keepsZones ? "'zoned" : "")).toLowerCase(Locale.ROOT);
  }

  /** Evaluates a call. FEEL's null is a missing value or null. */
  public Value apply(Value[] arguments) {
    Value result =
        keepsZones
            ? operation.applyWithZones(arguments, engine)
            : operation.apply(arguments, engine);
    // A field is a part of an argument, and needs no further memory.
    return operation == FeelOperation.FIELD && !(arguments[0] instanceof Value.Items)
        ? result
        : ValueBudget.built(result, arguments);
  }
}
