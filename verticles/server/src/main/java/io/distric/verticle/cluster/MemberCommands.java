package io.distric.verticle.cluster;

import io.distric.api.Problem;
import io.distric.protocol.MemberChange.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries out the commands of a node. Thread-safe. */
public interface MemberCommands {
  /**
   * Changes the cluster, and waits until the change is complete.
   *
   * @param node id of the coordinator to which the change applies
   * @param confirmed names of the namespaces whose outage or loss the operator accepts
   * @return why the change was refused or is not complete; null if it is
   */
  @Nullable Problem run(Action action, String node, Set<String> confirmed)
      throws InterruptedException;

  /**
   * Approves the new address of a member if the catalog has no leader, and waits for one. Without
   * it, the audit log cannot record the command.
   *
   * @param client names the operator in the log of this node
   * @return whether the catalog has a leader
   */
  boolean restoreMajority(String node, String client) throws InterruptedException;
}
