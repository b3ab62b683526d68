package io.distric.verticle.cli.session;

import io.distric.config.NodeConfig;
import io.distric.verticle.node.MemberPlan;
import io.distric.verticle.node.RunningMember;
import java.io.IOException;
import java.util.function.Consumer;

/** Starts gossip-only members of a cluster in this JVM. */
public interface MemberLauncher {

  /**
   * Starts a member that only gossips, and uses its log settings for this process.
   *
   * @param config its configuration
   * @param plan its role and options
   * @param lines receives its events as JSON objects, on a separate thread
   * @return the member, which the caller stops
   * @throws IOException if it cannot start; the message is for the operator
   * @throws InterruptedException if the thread was interrupted
   */
  RunningMember join(NodeConfig config, MemberPlan plan, Consumer<String> lines)
      throws IOException, InterruptedException;
}
