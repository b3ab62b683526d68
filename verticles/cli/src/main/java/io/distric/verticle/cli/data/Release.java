package io.distric.verticle.cli.data;

import io.distric.client.Client;
import io.distric.client.model.ClusterStatus;
import io.distric.client.model.Namespace;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.List;

/**
 * Ends the hold of restored data, once the operator has dealt with the revocations and erasures
 * that its backup lacks.
 *
 * @param keptKeys see {@link Confirmation#kept}
 * @param agreed whether the operator has answered the question in advance
 */
public record Release(Terminal terminal, List<String> keptKeys, boolean agreed) {

  private static final String QUESTION =
      """
      If the original still runs, both run the open workflows, and each task runs twice.
      Data that was erased after the backup is back, unless the restore has applied the erasure \
      from a backup target. A backup file has no later erasures: repeat them with 'distric erase'.
      Is the original stopped for good, and are all later erasures repeated?\
      """;

  /** Returns the state after the release. Changes nothing in data that is not held. */
  public ClusterStatus run(Client client) throws CliException, IOException, InterruptedException {
    ClusterStatus status = client.cluster().status();
    // A node at level 0 has no data yet, and cannot know whether the cluster is held.
    if (!status.isHeld() && status.engineLevel().used().orElse(0) > 0) {
      return status;
    }
    boolean ofCluster = client.access().identity().namespace().equals(Namespace.DEFAULT);
    if (!ofCluster && !keptKeys.isEmpty()) {
      throw CliException.usage(
          "nothing was changed. Access keys are restored only with the cluster, so remove"
              + " --keep-keys");
    }
    Confirmation confirmation = new Confirmation(terminal, true, keptKeys);
    List<Confirmation.Key> keys = ofCluster ? ClusterLoss.awaitKeys(client) : List.of();
    if (!keys.isEmpty()) {
      confirmation.requireChoice(keys, "nothing was changed");
    }
    if (!agreed && !terminal.agrees(QUESTION)) {
      throw CliException.usage("nothing was changed; answer 'yes', or add --yes");
    }
    confirmation.revokeOthers(client, keys);
    return client.cluster().release();
  }
}
