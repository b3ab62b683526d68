package io.distric.verticle.cli.session;

import io.distric.config.ConfigException;
import io.distric.config.LoadedConfig;
import io.distric.verticle.node.RunningMember;
import java.io.IOException;

/** Starts workers in this JVM that run tasks for coordinators in other processes. */
public interface WorkerLauncher {

  /**
   * Starts a worker, and uses its log settings for this process. On return it is connected to a
   * coordinator.
   *
   * @param loaded its configuration
   * @param agent whether it is the agent of a host, which runs only commands
   * @return the worker, which the caller stops
   * @throws ConfigException if a worker cannot use the configuration
   * @throws IOException if it cannot start; the message is for the operator
   * @throws InterruptedException if the thread was interrupted
   */
  RunningMember launch(LoadedConfig loaded, boolean agent)
      throws ConfigException, IOException, InterruptedException;
}
