package io.distric.command;

import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** Converts values to the text of idempotency keys and affinities. */
public final class KeyText {

  private KeyText() {}

  /** Returns the text of a scalar value, or null for null, missing values, lists and objects. */
  public static @Nullable String of(Value value) {
    return switch (value) {
      case Value.Text(String text) -> text;
      case Value.Num(var number) -> number.toPlainString();
      case Value.Bool(boolean truth) -> Boolean.toString(truth);
      case Value.Time(var time) -> time.toString();
      case Value.Length(var length) -> length.toString();
      case Value.Missing _, Value.Null _, Value.Items _, Value.Fields _ -> null;
    };
  }
}
