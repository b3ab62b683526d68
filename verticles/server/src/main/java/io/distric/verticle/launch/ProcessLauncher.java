package io.distric.verticle.launch;

import io.distric.command.EngineFeature;
import io.distric.config.ConfigException;
import io.distric.config.LoadedConfig;
import io.distric.config.NodeConfig;
import io.distric.verticle.data.ApiKey;
import io.distric.verticle.node.MemberPlan;
import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.RunningMember;
import io.distric.verticle.node.RunningNode;
import io.distric.verticle.process.ProcessSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts the node, worker or gossip-only member of this process.
 *
 * @param onWaiting is called if the node is reachable, but waits for its watched folder
 */
public record ProcessLauncher(Consumer<RunningNode> onWaiting) implements NodeLauncher {

  /** Creates a launcher that does not report a wait. */
  public ProcessLauncher() {
    this(_ -> {});
  }

  @Override
  public RunningNode launch(NodeConfig config) throws IOException, InterruptedException {
    ProcessSettings.apply(config.telemetry());
    return Node.start(config, EngineFeature.LEVEL_MAX, onWaiting);
  }

  @Override
  public Optional<String> hostRefusal(NodeConfig config) throws IOException {
    return ApiKey.hostRefusal(config);
  }

  @Override
  public NodeLauncher reporting(Consumer<RunningNode> other) {
    return new ProcessLauncher(other);
  }

  /** Starts a member that only gossips, without the rest of a node. */
  public static RunningMember join(NodeConfig config, MemberPlan plan, Consumer<String> lines)
      throws IOException, InterruptedException {
    ProcessSettings.apply(config.telemetry());
    return GossipOnlyMember.start(config, plan, lines);
  }

  /** Starts a worker, or the agent of this host. */
  public static RunningMember work(LoadedConfig loaded, boolean agent)
      throws ConfigException, IOException, InterruptedException {
    ProcessSettings.apply(loaded.config().telemetry());
    return agent
        ? WorkerNode.startAgent(loaded, Path.of("/"))
        : WorkerNode.start(loaded, List.of());
  }
}
