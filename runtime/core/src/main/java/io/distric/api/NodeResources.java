package io.distric.api;

/**
 * The CPU and memory of a coordinator or worker. Operators see them; placement does not use them.
 *
 * @param cores number of processor cores that the process can use; 0: unknown
 * @param cpuUsedMillicores recent CPU use of the process, in thousandths of a core
 * @param memoryLimitBytes memory that the process can use, in Java the maximum heap; 0: unknown
 * @param memoryUsedBytes the part of this memory that is in use
 */
public record NodeResources(
    int cores, int cpuUsedMillicores, long memoryLimitBytes, long memoryUsedBytes) {}
