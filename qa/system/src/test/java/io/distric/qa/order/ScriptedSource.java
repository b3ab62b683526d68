package io.distric.qa.order;

import io.distric.config.NodeConfig;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import io.distric.source.SourceProvider;
import io.distric.task.SendingTask;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/** Stands in for the package of Kafka, so that a test can pass records to a node. */
public final class ScriptedSource implements SourceProvider, Source {

  /** Null outside of {@link #start}, so that other tests find no package for Kafka. */
  private static volatile AtomicReference<SourceNode> receiver;

  /** Runs the start of a node, and passes on the receiver of its records. */
  static <T> T start(Callable<T> node, AtomicReference<SourceNode> opened) throws Exception {
    receiver = opened;
    try {
      return node.call();
    } finally {
      receiver = null;
    }
  }

  @Override
  public String name() {
    return receiver == null ? "scripted" : "kafka";
  }

  @Override
  public Source open(NodeConfig config, SourceNode node) {
    receiver.set(node);
    return this;
  }

  @Override
  public SendingTask sender(NodeConfig config) throws IOException {
    throw new IOException("this source cannot send; remove kafka.sendTopics");
  }

  @Override
  public String state() {
    return "reads";
  }

  @Override
  public boolean isFailing() {
    return false;
  }

  @Override
  public long lag() {
    return 0;
  }

  @Override
  public long dropped() {
    return 0;
  }

  @Override
  public long tombstones() {
    return 0;
  }

  @Override
  public void close() {}
}
