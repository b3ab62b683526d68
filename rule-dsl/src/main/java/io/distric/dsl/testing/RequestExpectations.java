package io.distric.dsl.testing;

import io.distric.dsl.ast.Test;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.task.RequestPattern;
import io.distric.dsl.testing.WorkflowTrials.Request;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares the requests of the workflows of a test with an expectation. */
record RequestExpectations(TestExpressions expressions, List<Observation> seen, List<Run> runs) {

  private static final int SHOWN_MAX = 20;

  /** Returns the failure of an expectation; empty if it is met. */
  Optional<Failure> check(Test.Expectation.Request expected) throws MalformedMessage {
    RequestPattern pattern = RequestPattern.parse(expected.request()).orElseThrow();
    List<String> details = new ArrayList<>();
    int found = 0;
    for (Run run : runs) {
      // The requests of a workflow that could not end are incomplete.
      if (run.trial() instanceof Trial.Refused(String why)) {
        return Optional.of(
            new Failure(
                expected.span(),
                "workflow '" + run.workflow() + "' could not run: " + why,
                List.of()));
      }
      Value.Fields wanted = expressions.expected(expected, seen.get(run.message()));
      for (Request sent : run.requests()) {
        List<String> differences = new ArrayList<>();
        if (sent.connection().equals(expected.connection())
            && pattern.matches(sent.method(), sent.path())) {
          expected
              .values()
              .forEach(
                  it ->
                      compare(
                          it.key(),
                          field(wanted, it.key()),
                          field(sent.values(), it.key()),
                          differences));
          found += differences.isEmpty() ? 1 : 0;
        }
        details.add(
            "sent: %s %s %s".formatted(sent.connection(), sent.method(), sent.path())
                + (differences.isEmpty() ? "" : "; " + String.join("; ", differences)));
      }
    }
    if (expected.times().isPresent() ? found == expected.times().get() : found > 0) {
      return Optional.empty();
    }
    String sentence =
        "expected %s \"%s\" of connection '%s', found %d"
            .formatted(
                expected.times().map(RequestExpectations::count).orElse("a request"),
                expected.request(),
                expected.connection(),
                found);
    return Optional.of(
        new Failure(expected.span(), sentence, details.stream().limit(SHOWN_MAX).toList()));
  }

  private static String count(int times) {
    return switch (times) {
      case 0 -> "no request";
      case 1 -> "1 request";
      default -> times + " requests";
    };
  }

  /** A map may have more fields than expected. The names of headers have no case. */
  private static void compare(String name, Value wanted, Value found, List<String> differences) {
    if (wanted instanceof Value.Fields some && found instanceof Value.Fields all) {
      Map<String, Value> sent =
          name.equals("headers") ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new TreeMap<>();
      sent.putAll(all.fields());
      some.fields()
          .forEach(
              (key, value) ->
                  compare(
                      name + "." + key,
                      value,
                      sent.getOrDefault(key, Value.Missing.MISSING),
                      differences));
    } else if (wanted == Value.Null.NULL
        ? found != Value.Null.NULL
        : Comparison.equal(wanted, found) != Truth.TRUE) {
      differences.add(
          "%s: expected %s, found %s"
              .formatted(name, ExpectationChecker.shown(wanted), ExpectationChecker.shown(found)));
    }
  }

  private static Value field(Value.Fields fields, String key) {
    return fields.fields().getOrDefault(key, Value.Missing.MISSING);
  }
}
