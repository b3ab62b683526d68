package io.distric.qa.random;

/** The number of cases of a random test. */
public final class Cases {

  private Cases() {}

  /** Returns {@code all} with {@code -Ddistric.all=true}, and otherwise {@code few}. */
  public static int of(int few, int all) {
    return Boolean.getBoolean("distric.all") ? all : few;
  }
}
