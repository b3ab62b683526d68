package io.distric.worker;

import io.distric.worker.spi.Host;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The checked settings of a worker. {@link WorkerBuilder} describes them. */
record Settings(
    List<String> coordinators,
    String name,
    Credentials credentials,
    int slots,
    Map<String, String> labels,
    String zone,
    Duration grace,
    boolean isolationRequired,
    Secrets secrets,
    Host host) {}
