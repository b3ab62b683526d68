package io.distric.qa.random;

import java.util.SplittableRandom;

/**
 * The seed of all random tests. It is fixed, so that one commit always gives the same result.
 * {@code scripts/check --oldest} sets a new one with {@code -Ddistric.seed}.
 */
public final class Seed {

  private static final String FIXED = "1";

  private Seed() {}

  /** Returns the seed, and prints the option that repeats the test. */
  public static long get() {
    String given = System.getProperty("distric.seed", "");
    long seed = Long.parseLong(given.isEmpty() ? FIXED : given);
    System.out.println("-Ddistric.seed=" + seed);
    return seed;
  }

  /** Returns a new generator with the seed. */
  public static SplittableRandom random() {
    return new SplittableRandom(get());
  }
}
