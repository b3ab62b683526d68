package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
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
record RequestExpectations(PlayedStory story) {

  /** Returns the failure of an expectation; empty if it is met. */
  Optional<Failure> check(Expectation.Request expected) throws MalformedMessage {
    RequestPattern pattern = RequestPattern.parse(expected.request()).orElseThrow();
    List<String> details = new ArrayList<>();
    int found = 0;
    for (Run run : story.runs()) {
      // The requests of a workflow that could not end are incomplete.
      if (run.trial() instanceof Trial.Refused(String why)) {
        return Optional.of(PlayedStory.couldNotRun(expected.span(), run, why));
      }
      if (run.trial() instanceof Trial.Open && !story.script().expectsOpen()) {
        return Optional.of(PlayedStory.couldNotRun(expected.span(), run, PlayedStory.stuck(run)));
      }
      Value.Fields wanted = story.expected(expected, run);
      for (Request sent : run.requests()) {
        List<String> differences = List.of();
        if (sent.connection().equals(expected.connection())
            && pattern.matches(sent.method(), sent.path())) {
          differences = differences(expected.values(), wanted, sent.values());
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
                expected
                    .times()
                    .map(times -> PlayedStory.count(times, "request"))
                    .orElse("a request"),
                expected.request(),
                expected.connection(),
                found);
    return Optional.of(
        new Failure(
            expected.span(), sentence, details.stream().limit(PlayedStory.SHOWN_MAX).toList()));
  }

  /** Describes each expected value that differs. */
  static List<String> differences(
      List<Expr.Entry> entries, Value.Fields wanted, Value.Fields sent) {
    List<String> differences = new ArrayList<>();
    for (Expr.Entry entry : entries) {
      compare(entry.key(), field(wanted, entry.key()), field(sent, entry.key()), differences);
    }
    return differences;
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
