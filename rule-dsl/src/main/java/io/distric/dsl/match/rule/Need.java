package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.expand.Prediction;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.util.List;

/** The values that a decision, a model or an option can use. Others can refuse a message. */
public sealed interface Need {

  boolean accepts(Value value);

  /** Whether all texts are accepted. */
  default boolean takesTexts() {
    return false;
  }

  /** Whether all numbers are accepted, or else all whole numbers. */
  default boolean takesNumbers(boolean whole) {
    return false;
  }

  /** The texts that are accepted, if there are only a few. */
  default List<String> texts() {
    return List.of();
  }

  /** Does the same as {@link #accepts} for a slot, and creates no value in the usual cases. */
  default boolean accepts(MessageSlots slots, int slot) {
    if (slots.isText(slot) && takesTexts()) {
      return true;
    }
    boolean whole =
        slots.isExactNumber(slot) && Math.rint(slots.number(slot)) == slots.number(slot);
    return (slots.kind(slot) == MessageSlots.NUMBER && takesNumbers(whole))
        || accepts(slots.value(slot));
  }

  /** A value for a column of a decision table. */
  record Column(Decision.Column column) implements Need {

    @Override
    public boolean accepts(Value value) {
      return Comparison.isAbsent(value) || !(column.typed(value) instanceof Value.Missing);
    }

    @Override
    public boolean takesTexts() {
      return column.type() == Schema.Type.Scalar.STRING && !column.ip();
    }

    @Override
    public boolean takesNumbers(boolean whole) {
      return whole ? column.isNumber() : column.type() == Schema.Type.Scalar.DECIMAL;
    }

    @Override
    public List<String> texts() {
      return column.type() instanceof Schema.Type.Enumeration(var all) ? all : List.of();
    }
  }

  /** An input of a trained model. */
  record Input(Prediction model, int input) implements Need {

    @Override
    public boolean accepts(Value value) {
      return model.accepts(input, value);
    }

    @Override
    public boolean takesTexts() {
      return model.takesText(input);
    }

    @Override
    public boolean takesNumbers(boolean whole) {
      return true;
    }
  }

  /** The needs without parameters. */
  enum Plain implements Need {
    /** An option that a start {@linkplain StartOptions#required requires}. */
    PRESENT,
    /** An option that is a duration, if it has a value. */
    DURATION,
    /** An option that is a time, if it has a value. */
    TIME,
    /** A reason why a DMN decision fails. */
    ABSENT;

    @Override
    public boolean accepts(Value value) {
      return switch (this) {
        case PRESENT -> StartOptions.isValue(value);
        case ABSENT -> Comparison.isAbsent(value);
        case DURATION -> Comparison.isAbsent(value) || StartOptions.duration(value).isPresent();
        case TIME ->
            value instanceof Value.Text text
                ? StartOptions.epochMillis(text.value()).isPresent()
                : value instanceof Value.Time || Comparison.isAbsent(value);
      };
    }

    @Override
    public boolean takesTexts() {
      return this == PRESENT;
    }

    @Override
    public boolean takesNumbers(boolean whole) {
      return this == PRESENT;
    }
  }
}
