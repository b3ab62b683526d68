package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.InvalidRequestException;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.model.Namespace;
import io.distric.client.model.ReplicatedLog;
import io.distric.dsl.value.Times;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Waits for the end of a placement, and prints its progress to standard error.
 *
 * @param client reads the list of namespaces, and repeats its calls
 * @param inside reads the logs of the namespace, and fails fast
 */
record PlacementWatch(Client client, Client inside, Terminal terminal) {

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** A coordinator that is a little behind can show the earlier placement for a moment. */
  private static final int OTHER_PLACEMENTS_MAX = 12;

  /**
   * Returns the namespace when it is ready on its new coordinators.
   *
   * @param begun the answer to the request for the placement
   */
  Namespace await(Namespace begun, Duration timeout) throws CliException, InterruptedException {
    long began = System.nanoTime();
    Set<String> wanted = Set.copyOf(begun.coordinators());
    String shown = "";
    int others = 0;
    for (Namespace now = begun; ; now = current(begun.name())) {
      boolean same = Set.copyOf(now.coordinators()).equals(wanted);
      if (same && now.state().equals("ready")) {
        return now;
      }
      others = same ? 0 : others + 1;
      if (others > OTHER_PLACEMENTS_MAX) {
        throw CliException.of(
            ProblemCode.NAMESPACE_REFUSED,
            "another request has placed the namespace '%s' on %s; see distric namespace list"
                .formatted(now.name(), String.join(",", now.coordinators())));
      }
      String progress = progress(begun);
      if (!progress.equals(shown)) {
        terminal.err().println(progress);
        shown = progress;
      }
      if (Duration.ofNanos(System.nanoTime() - began).compareTo(timeout) >= 0) {
        throw CliException.of(
            ProblemCode.TIMED_OUT,
            ("the placement of the namespace '%s' has not ended after %s, and continues. Check"
                    + " with 'distric doctor' that its coordinators run")
                .formatted(begun.name(), Times.spell(timeout)));
      }
      Thread.sleep(PAUSE);
    }
  }

  private Namespace current(String name) throws CliException {
    return client.namespaces().list().stream()
        .filter(namespace -> namespace.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.of(
                    ProblemCode.NAMESPACE_NOT_FOUND,
                    "the namespace '%s' was deleted during its placement".formatted(name)));
  }

  private String progress(Namespace begun) {
    List<String> wanted = begun.coordinators();
    String moving = "moving '%s' to %s".formatted(begun.name(), String.join(",", wanted));
    List<ReplicatedLog> logs;
    try {
      logs = inside.cluster().status().logs();
    } catch (ProblemException | UnreachableException | InvalidRequestException e) {
      // The list of namespaces decides about the end.
      return moving;
    }
    long copies =
        logs.stream().flatMap(log -> log.members().stream()).filter(wanted::contains).count();
    long old = logs.stream().mapToLong(log -> log.members().size()).sum() - copies;
    return "%s: %d of %d copies of its logs are in place, %d old ones remain"
        .formatted(moving, copies, logs.size() * wanted.size(), old);
  }
}
