package io.distric.verticle.process;

import com.sun.management.OperatingSystemMXBean;
import io.distric.api.NodeResources;
import io.distric.verticle.node.HostName;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the CPU and heap of this process, at most once a second. Thread-safe. The constructor
 * reads files of the system; {@link #sample} reads none and does not block.
 */
public final class ResourceSampler {

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int cores = Runtime.getRuntime().availableProcessors();
  private final String hostName = HostName.local();
  private final LongSupplier clock;
  private final LongSupplier cpuTime;
  private volatile LongSupplier certificateEnd = () -> 0;
  private volatile Sample last;

  private record Sample(long nanos, long cpuNanos, NodeResources resources) {}

  /** Starts to measure. The CPU use is 0 during the first second. */
  public ResourceSampler() {
    this(
        System::nanoTime,
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())::getProcessCpuTime);
  }

  /**
   * Starts to measure with the given clocks.
   *
   * @param clock elapsed time in nanoseconds
   * @param cpuTime CPU time of all threads of the process in nanoseconds
   */
  ResourceSampler(LongSupplier clock, LongSupplier cpuTime) {
    this.clock = clock;
    this.cpuTime = cpuTime;
    this.last = new Sample(clock.getAsLong(), cpuTime.getAsLong(), resources(0));
  }

  /** Adds the end of the node's certificate to the following measurements. */
  public void reportCertificate(LongSupplier end) {
    certificateEnd = end;
  }

  /** Returns the last measurement. Its CPU use is the average since the previous measurement. */
  public NodeResources sample() {
    Sample previous = last;
    long nanos = clock.getAsLong();
    long elapsed = nanos - previous.nanos;
    if (elapsed < INTERVAL_NANOS) {
      return previous.resources;
    }
    long cpuNanos = cpuTime.getAsLong();
    int millicores = (int) (1000.0 * (cpuNanos - previous.cpuNanos) / elapsed);
    NodeResources resources = resources(millicores);
    last = new Sample(nanos, cpuNanos, resources);
    return resources;
  }

  private NodeResources resources(int millicores) {
    Runtime runtime = Runtime.getRuntime();
    // The heap can grow between the two calls.
    long used = Math.max(0, runtime.totalMemory() - runtime.freeMemory());
    return new NodeResources(
        cores, millicores, runtime.maxMemory(), used, hostName, certificateEnd.getAsLong());
  }
}
