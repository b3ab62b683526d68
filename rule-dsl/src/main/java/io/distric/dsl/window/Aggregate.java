package io.distric.dsl.window;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A function that a window computes besides its count. The order of the constants is stored. */
public enum Aggregate {
  /** The exact sum of the numbers; 0 if there are none. */
  SUM,
  /** The mean of the numbers; missing if there are none. */
  AVG,
  /** The smallest number; missing if there are none. */
  MIN,
  /** The largest number; missing if there are none. */
  MAX,
  /** The number of different values, up to {@link #DISTINCT_MAX}. */
  DISTINCT,
  /** The value of the message that was counted before, if that message is still in the window. */
  PREVIOUS,
  /** The standard deviation of the numbers as a sample; missing if there are fewer than two. */
  STDDEV,
  /** {@code min} of times; missing if there are none. */
  EARLIEST,
  /** {@code max} of times; missing if there are none. */
  LATEST;

  /** {@link #DISTINCT} is exact up to this number, and stays at it if there are more values. */
  public static final int DISTINCT_MAX = 1000;

  /** {@link #PREVIOUS} keeps values up to this size in bytes. Larger ones are missing. */
  public static final int PREVIOUS_BYTES_MAX = 512;

  /** Finds a function by its word in the rule language. */
  public static Optional<Aggregate> named(String word) {
    return Arrays.stream(values()).filter(function -> function.word().equals(word)).findFirst();
  }

  /** The function in the rule language. */
  public String word() {
    if (isOfTimes()) {
      return this == EARLIEST ? "min" : "max";
    }
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the function takes times. It ignores other values. */
  public boolean isOfTimes() {
    return this == EARLIEST || this == LATEST;
  }

  /** Whether each step stores how many numbers it has. */
  boolean countsInputs() {
    return this == AVG || this == STDDEV;
  }

  /** Whether each step stores a number: the function takes numbers, or times as numbers. */
  public boolean isNumeric() {
    return this != DISTINCT && this != PREVIOUS;
  }

  /** Whether a counted message can be taken out of the value. */
  public boolean isReversible() {
    return switch (this) {
      case SUM, AVG, STDDEV -> true;
      case MIN, MAX, DISTINCT, PREVIOUS, EARLIEST, LATEST -> false;
    };
  }
}
