package io.distric.dsl.editor;

import io.distric.dsl.value.Builtin;
import java.util.Locale;

/** Documentation of the built-in functions. */
public final class FunctionDocs {

  private FunctionDocs() {}

  /** The names and types of the arguments, and the type of the result. */
  public static String signature(Builtin function) {
    return switch (function) {
      case NOW -> "now(): timestamp";
      case IS_VALID -> "is_valid(): boolean";
      case FROM_ENDPOINT -> "from_endpoint(name: string): boolean";
      case TODAY -> "today(): timestamp";
      case ROUND -> "round(x: decimal, places?: int): decimal";
      case FLOOR -> "floor(x: decimal): decimal";
      case CEIL -> "ceil(x: decimal): decimal";
      case ABS -> "abs(x: decimal): decimal";
      case MIN -> "min(a, b, …)";
      case MAX -> "max(a, b, …)";
      case SUM -> "sum(list)";
      case LENGTH -> "length(x): int";
      case LOWER -> "lower(text: string): string";
      case UPPER -> "upper(text: string): string";
      case TRIM -> "trim(text: string): string";
      case TEXT -> "text(x): string";
      case NUMBER -> "number(text: string): decimal";
      case TIMESTAMP -> "timestamp(text: string): timestamp";
      case DURATION -> "duration(text: string): duration";
    };
  }

  /** Describes the result. */
  public static String sentence(Builtin function) {
    return switch (function) {
      case NOW -> "The receive time of the message, which is the same for all rules.";
      case IS_VALID ->
          "Whether the message has the fields and types of its schema. Only rules can call it.";
      case FROM_ENDPOINT ->
          "Whether this endpoint has received and verified the message. Only rules can call it.";
      case TODAY -> "Midnight (UTC) of the day of `now()`.";
      case ROUND -> "Rounds half up to a whole number, or to the given number of decimal places.";
      case FLOOR -> "The number, rounded down to a whole number.";
      case CEIL -> "The number, rounded up to a whole number.";
      case ABS -> "The absolute value.";
      case MIN -> "The smallest argument, or the smallest element of a list.";
      case MAX -> "The largest argument, or the largest element of a list.";
      case SUM -> "The sum of a list of numbers or durations; 0 if it is empty.";
      case LENGTH -> "The number of characters, elements or fields of a text, list or object.";
      case LOWER -> "The text in lower case.";
      case UPPER -> "The text in upper case.";
      case TRIM -> "The text without white space at both ends.";
      case TEXT -> "Converts any value to text.";
      case NUMBER -> "Converts text to a number.";
      case TIMESTAMP -> "Converts text such as `2026-01-15T12:00:00Z` to a timestamp.";
      case DURATION -> "Converts text such as `5m` to a duration.";
    };
  }

  /** The name of a function in the rule language. */
  public static String name(Builtin function) {
    return function.name().toLowerCase(Locale.ROOT);
  }
}
