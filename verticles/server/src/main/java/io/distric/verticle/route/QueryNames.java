package io.distric.verticle.route;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.http.Warnings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the names of query parameters. Browsers and proxies add parameters of their own, so an
 * unknown one only causes a warning.
 */
public final class QueryNames {

  private static final Set<String> DRY_RUN = Set.of("dry_run");

  /**
   * Releases without these parameters accept similar names, so a misspelling only causes a warning.
   * Without them, a move or a retry is refused, or warns of what it lacks.
   */
  private static final Set<String> ADDED =
      Set.of("carry", "accept_unrecorded_effects", "accept_effects");

  /** The same for signals, where these parameters only delay the answer. */
  private static final Set<String> ADDED_TO_SIGNALS = Set.of("wait", "timeout");

  private static final Set<String> SIGNALS = Set.of("sendSignal", "sendSignalByKey");

  private QueryNames() {}

  /** Warns of each unknown parameter. */
  public static void warn(Set<String> given, Set<String> known, Warnings warnings) {
    for (String name : given) {
      if (!known.contains(name)) {
        warnings.add("unknown parameter '%s' was ignored; %s".formatted(name, hint(name, known)));
      }
    }
  }

  /**
   * Returns the error for a request that changes something, if it has a misspelt parameter or asks
   * for a dry run that it does not have. The change would not be the intended one.
   */
  public static @Nullable Problem refusal(String operation, Set<String> given, Set<String> known) {
    if (known.containsAll(given)) {
      return null;
    }
    Set<String> added = SIGNALS.contains(operation) ? ADDED_TO_SIGNALS : ADDED;
    List<String> guarded = known.stream().filter(it -> !added.contains(it)).toList();
    for (String name : given) {
      Optional<String> meant =
          Suggestion.nearest(name, guarded).or(() -> Suggestion.nearest(name, DRY_RUN));
      if (!known.contains(name) && meant.isPresent()) {
        return ProblemCode.BAD_PARAMETER.at(
            "unknown parameter '%s', so nothing was changed; %s".formatted(name, hint(name, known)),
            name);
      }
    }
    return null;
  }

  private static String hint(String name, Set<String> known) {
    return known.isEmpty() ? "this request has no parameters" : Suggestion.hint(name, known);
  }
}
