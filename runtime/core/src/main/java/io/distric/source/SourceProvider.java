package io.distric.source;

import io.distric.config.NodeConfig;
import io.distric.task.SendingTask;
import java.io.IOException;

/** Opens a {@link Source}. Packages name their class in {@code META-INF/services}. */
public interface SourceProvider {

  /** Name of the configuration section, such as {@code kafka}. */
  String name();

  /**
   * Begins to read. Succeeds also if the broker does not answer.
   *
   * @param node takes the records
   * @throws IOException if the configuration is wrong; the message is for the operator
   */
  Source open(NodeConfig config, SourceNode node) throws IOException;

  /**
   * Creates the task that sends to the broker. It connects at its first attempt.
   *
   * @throws IOException if the configuration is wrong; the message is for the operator
   */
  SendingTask sender(NodeConfig config) throws IOException;
}
