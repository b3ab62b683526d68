package io.distric.dsl.feel;

import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** An operation as an engine computes it. Expressions call it by its {@link #function}. */
public record FeelCall(FeelOperation operation, DmnEngine engine) {

  private static final Map<String, FeelCall> BY_FUNCTION =
      Arrays.stream(FeelOperation.values())
          .flatMap(it -> Arrays.stream(DmnEngine.values()).map(engine -> new FeelCall(it, engine)))
          .collect(Collectors.toUnmodifiableMap(FeelCall::function, it -> it));

  public static Optional<FeelCall> named(String function) {
    return Optional.ofNullable(BY_FUNCTION.get(function));
  }

  /** A name that no function or macro can have. */
  public String function() {
    return (engine + "'" + operation).toLowerCase(Locale.ROOT);
  }

  /** Evaluates a call. FEEL's null is a missing value or null. */
  public Value apply(Value[] arguments) {
    Value result = operation.apply(arguments, engine);
    // A field is a part of an argument, and needs no further memory.
    return operation == FeelOperation.FIELD && !(arguments[0] instanceof Value.Items)
        ? result
        : ValueBudget.built(result, arguments);
  }
}
