package io.distric.source.mqtt;

import io.distric.config.NodeConfig;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import io.distric.source.SourceProvider;
import io.distric.task.SendingTask;
import java.io.IOException;
import java.time.InstantSource;

/** Opens the source {@code mqtt}. */
public final class MqttProvider implements SourceProvider {

  @Override
  public String name() {
    return "mqtt";
  }

  @Override
  public Source open(NodeConfig config, SourceNode node) throws IOException {
    MqttSource source =
        new MqttSource(
            MqttSettings.of(config.mqtt()).in(config.scope()), node, InstantSource.system());
    source.start();
    return source;
  }

  @Override
  public SendingTask sender(NodeConfig config) throws IOException {
    return new MqttSendTask(MqttSettings.of(config.mqtt()));
  }
}
