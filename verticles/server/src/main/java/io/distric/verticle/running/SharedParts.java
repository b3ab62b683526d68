package io.distric.verticle.running;

import io.distric.tracing.Tracing;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.vertx.EventLoops;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that all its namespaces use. Thread-safe.
 *
 * @param session id of this start of the node's worker
 * @param engineLevelMax highest engine level that this node supports
 * @param key the key with all roles; null if clients need none
 */
public record SharedParts(
    EventLoops loops,
    DiskWatch disk,
    String session,
    int engineLevelMax,
    Tracing tracing,
    @Nullable String key) {}
