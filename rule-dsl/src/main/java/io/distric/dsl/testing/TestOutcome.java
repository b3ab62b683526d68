package io.distric.dsl.testing;

import io.distric.dsl.ast.Test;
import java.util.List;

/**
 * The result of a test.
 *
 * @param failures expectations that were not met; empty if the test passed
 * @param warnings a sentence for each lost signal and each difference from a node; they do not fail
 *     the test
 */
public record TestOutcome(Test test, List<Failure> failures, List<String> warnings) {

  public TestOutcome {
    failures = List.copyOf(failures);
    warnings = List.copyOf(warnings);
  }

  /** Creates a result without warnings. */
  public TestOutcome(Test test, List<Failure> failures) {
    this(test, failures, List.of());
  }

  /** Whether there are no failures. */
  public boolean passed() {
    return failures.isEmpty();
  }
}
