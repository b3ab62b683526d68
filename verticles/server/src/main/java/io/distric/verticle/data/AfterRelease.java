package io.distric.verticle.data;

import io.distric.command.Hold;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.process.OpenResources;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delays a part of the start of a node while its cluster has a {@link Hold}. */
public final class AfterRelease {

  private static final Logger LOG = LoggerFactory.getLogger(AfterRelease.class);
  private static final long POLL_MILLIS = 100;

  private AfterRelease() {}

  /** The part of the start. */
  public interface Part {

    /**
     * Starts the part.
     *
     * @param resources closes what the part opens
     */
    void start(OpenResources resources) throws IOException, InterruptedException;
  }

  /**
   * Starts a part at once, or on another thread when the cluster is released.
   *
   * @param giveUp ends the node, if a delayed start fails
   */
  public static void start(
      String namespace,
      Partitions partitions,
      OpenResources resources,
      Consumer<String> giveUp,
      Part part)
      throws IOException, InterruptedException {
    if (!partitions.isHeld()) {
      part.start(resources);
      return;
    }
    LOG.warn("This node is held: {}", Hold.reason(namespace));
    OpenResources delayed = new OpenResources();
    Thread thread =
        Thread.ofPlatform()
            .name("after-release")
            .daemon()
            .start(() -> await(partitions, delayed, giveUp, part));
    resources.add(
        "parts that wait for the release",
        () -> {
          thread.interrupt();
          thread.join();
          delayed.close();
        });
  }

  private static void await(
      Partitions partitions, OpenResources resources, Consumer<String> giveUp, Part part) {
    try {
      // A log that is opened again after a fault has an empty state for a moment.
      while (partitions.isHeld() || !partitions.haveState()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      LOG.info("The cluster was released, and starts its work");
      part.start(resources);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException failed) {
      giveUp.accept(FailureText.of(failed));
    }
  }
}
