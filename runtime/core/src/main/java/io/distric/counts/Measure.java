package io.distric.counts;

import java.util.Locale;

/** The things that are counted. */
public enum Measure {
  /** Matches of each rule. */
  MATCHES,
  /** Ended instances of each workflow, by their status and the reason of an accident. */
  ENDS,
  /** Failed and compensated instances, and failed steps of completed ones, by their cause. */
  FAILURES;

  /** Returns the name in the API and in the names of files. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
