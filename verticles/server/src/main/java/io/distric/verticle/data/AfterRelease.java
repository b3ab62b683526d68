package io.distric.verticle.data;

import io.distric.command.Hold;
import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.process.OpenResources;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delays a part of the start of a node while its cluster has a {@link Hold}. */
public final class AfterRelease {

  private static final Logger LOG = LoggerFactory.getLogger(AfterRelease.class);
  private static final NextRound HELD = NextRound.onChange(Duration.ofMillis(100));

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
      Jobs jobs,
      Consumer<String> giveUp,
      Part part)
      throws IOException, InterruptedException {
    if (!partitions.isHeld()) {
      part.start(resources);
      return;
    }
    LOG.warn("This node is held: {}", Hold.reason(namespace));
    OpenResources delayed = new OpenResources();
    Job job =
        jobs.startTemporary(
            "after-release",
            RunsOn.PLATFORM_THREAD,
            () -> startIfReleased(partitions, delayed, giveUp, part));
    resources.add(
        "parts that wait for the release",
        () -> {
          job.stopAndWait();
          delayed.close();
        });
  }

  private static NextRound startIfReleased(
      Partitions partitions, OpenResources resources, Consumer<String> giveUp, Part part)
      throws InterruptedException {
    // A log that is opened again after a fault has an empty state for a moment.
    if (partitions.isHeld() || !partitions.haveState()) {
      return HELD;
    }
    LOG.info("The cluster was released, and starts its work");
    try {
      part.start(resources);
    } catch (IOException | RuntimeException | Error failed) {
      giveUp.accept(FailureText.of(failed));
    }
    return NextRound.NEVER;
  }
}
