package io.distric.conformance;

import java.time.Duration;
import java.util.Locale;

/**
 * The outcome of a case.
 *
 * @param worker name of the program under test
 * @param failure how the worker broke the rule; empty if it passed
 */
record Verdict(String worker, Case checked, Duration time, String failure) {

  boolean passed() {
    return failure.isEmpty();
  }

  /** Returns one line, and for a failed case the reason below it. */
  String text() {
    String line =
        String.format(
            Locale.ROOT,
            "%-4s %-20s %4.1f s  %s",
            passed() ? "ok" : "FAIL",
            checked.name(),
            time.toMillis() / 1000.0,
            checked.rule());
    return passed() ? line : line + "\n" + failure.indent(5).stripTrailing();
  }
}
