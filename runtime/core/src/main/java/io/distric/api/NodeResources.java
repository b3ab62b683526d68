package io.distric.api;

/**
 * The machine of a coordinator or worker. Operators see these values; placement does not use them.
 *
 * @param cores number of processor cores that the process can use; 0: unknown
 * @param cpuUsedMillicores recent CPU use of the process, in thousandths of a core
 * @param memoryLimitBytes memory that the process can use, in Java the maximum heap; 0: unknown
 * @param memoryUsedBytes the part of this memory that is in use
 * @param hostName name of the machine; empty: unknown
 * @param certificateEnd when the TLS certificate of the node expires, in milliseconds since the
 *     epoch; 0: unknown
 */
public record NodeResources(
    int cores,
    int cpuUsedMillicores,
    long memoryLimitBytes,
    long memoryUsedBytes,
    String hostName,
    long certificateEnd) {

  /** Whether there are figures of CPU or memory. */
  public boolean isMeasured() {
    return cores != 0 || cpuUsedMillicores != 0 || memoryLimitBytes != 0 || memoryUsedBytes != 0;
  }
}
