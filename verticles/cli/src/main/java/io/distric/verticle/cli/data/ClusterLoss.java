package io.distric.verticle.cli.data;

import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.ClientBuilder;
import io.distric.client.Cluster.LogLoss;
import io.distric.client.json.JsonMap;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Shows and accepts the loss in the logs of a running cluster that no copy can heal.
 *
 * @param lost the coordinators that never return with their data
 */
record ClusterLoss(Terminal terminal, ClientBuilder settings, List<String> lost) {

  /** The catalog has to elect a leader before it can revoke keys. */
  private static final Duration ELECTION_MAX = Duration.ofMinutes(1);

  /** The node waits for the logs, for the removal of lost members, and for the audit log. */
  private static final Duration ACCEPTANCE_MAX = Duration.ofMinutes(2);

  private static final long POLL_MILLIS = 100;

  /** Returns the exit code. */
  int accept(Confirmation confirmation) throws CliException, InterruptedException {
    Client client = settings.namespace(null).build();
    List<LogLoss> damaged = client.cluster().losses();
    damaged.forEach(this::print);
    List<LogLoss> losses = damaged.stream().filter(it -> !it.heals()).toList();
    if (losses.isEmpty()
        && (!confirmation.kept().isEmpty() || (confirmation.given() && !lost.isEmpty()))) {
      return complete(confirmation);
    }
    if (losses.isEmpty()) {
      terminal.print(
          "Nothing was changed: no open log of this coordinator waits for a decision. Ask one that"
              + " holds the damaged namespace. If that does not open, stop its coordinator, and use"
              + " --data.");
      if (!lost.isEmpty()) {
        terminal.print(
            "With --confirm, each of %s that does not answer is still removed from the cluster."
                .formatted(lost));
      }
      return ExitCode.OK;
    }
    requirePresent(losses);
    boolean ofCatalog = losses.stream().anyMatch(it -> it.log().equals("catalog"));
    if (ofCatalog) {
      terminal.print(
          "Revoked access keys can work again from the moment that this loss is accepted. Only then"
              + " can they be listed. Keep clients away until you have confirmed them, or add"
              + " --keep-keys none.");
      confirmation.requireGiven();
    } else {
      confirmation.require(Optional.empty());
    }
    acceptLosses();
    terminal.print("The loss is accepted.");
    printLost();
    return ofCatalog ? confirmKeys(confirmation) : ExitCode.OK;
  }

  /** Does what an earlier call has left. The keys come first, because they are urgent. */
  private int complete(Confirmation confirmation) throws CliException, InterruptedException {
    int exit = confirmation.kept().isEmpty() ? ExitCode.OK : confirmKeys(confirmation);
    if (!lost.isEmpty()) {
      acceptLosses();
      printLost();
    }
    return exit;
  }

  private void acceptLosses() {
    settings.timeout(ACCEPTANCE_MAX).build().cluster().acceptLosses(lost);
  }

  private void printLost() {
    if (!lost.isEmpty()) {
      terminal.print(
          ("Each of %s that does not answer is removed from the cluster, and does not start with"
                  + " its old data folder. With an empty one, it joins as a new member.")
              .formatted(lost));
    }
  }

  private void print(LogLoss loss) {
    terminal.print(
        loss.heals()
            ? "heals: replicated log '%s' has a complete copy".formatted(loss.log())
            : "lost: replicated log '%s' had entry %d or more. Its most complete copy, on %s, ends with entry %d"
                .formatted(loss.log(), loss.requiredIndex(), loss.keeper(), loss.lastIndex()));
    for (JsonMap copy : loss.json().objects("copies", it -> it)) {
      terminal.print(
          "  %s: entry %d%s"
              .formatted(
                  copy.text("node"),
                  copy.number("last_index"),
                  copy.flag("damaged") ? ", damaged" : ""));
    }
    loss.absent().forEach(node -> terminal.print("  " + node + ": does not answer"));
  }

  private void requirePresent(List<LogLoss> losses) throws CliException {
    Set<String> absent = new TreeSet<>();
    losses.forEach(loss -> absent.addAll(loss.absent()));
    if (!lost.containsAll(absent)) {
      throw CliException.of(
          ProblemCode.NOT_POSSIBLE,
          ("nothing was changed, because a coordinator that does not answer can have the entries."
                  + " Start %1$s. If its data is gone for good, add --lost %1$s")
              .formatted(String.join(",", absent)));
    }
  }

  private int confirmKeys(Confirmation confirmation) throws CliException, InterruptedException {
    terminal.print("Checking the access keys. If this fails, repeat the command with --keep-keys.");
    Client patient = settings.retryFor(ELECTION_MAX).build();
    List<Confirmation.Key> keys = awaitKeys(patient);
    confirmation.requireChoice(keys, "all listed keys are valid, and none is confirmed");
    confirmation.requireGiven();
    confirmation.revokeOthers(patient, keys);
    return ExitCode.OK;
  }

  /** The node knows all keys only when it has applied the kept copy. */
  static List<Confirmation.Key> awaitKeys(Client client) throws CliException, InterruptedException {
    long deadline = System.nanoTime() + ELECTION_MAX.toNanos();
    while (client.cluster().readiness().checks().stream()
        .noneMatch(it -> it.name().equals("log-catalog") && it.isUp())) {
      if (System.nanoTime() - deadline > 0) {
        throw CliException.of(
            ProblemCode.NOT_READY,
            "no key was revoked, because the catalog has no leader; see 'distric doctor'");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return client.access().keys().stream().map(Confirmation.Key::of).toList();
  }
}
