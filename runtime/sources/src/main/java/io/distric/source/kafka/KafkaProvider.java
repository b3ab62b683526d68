package io.distric.source.kafka;

import io.distric.config.NodeConfig;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import io.distric.source.SourceProvider;
import io.distric.task.SendingTask;
import java.io.IOException;

/** Opens the source {@code kafka}. */
public final class KafkaProvider implements SourceProvider {

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public Source open(NodeConfig config, SourceNode node) throws IOException {
    KafkaSource source = new KafkaSource(config.kafka(), KafkaSettings.of(config.kafka()), node);
    source.start();
    return source;
  }

  @Override
  public SendingTask sender(NodeConfig config) throws IOException {
    return new KafkaSendTask(config.kafka(), new KafkaProducers(KafkaSettings.of(config.kafka())));
  }
}
