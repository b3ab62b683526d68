package io.distric.verticle.launch;

import io.distric.tracing.Tracing;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.namespace.Budgets;
import io.distric.verticle.vertx.EventLoops;

/**
 * The parts of a node that all its namespaces use. Thread-safe.
 *
 * @param session id of this start of the node's worker
 * @param engineLevelMax highest engine level that this node supports
 */
record SharedParts(
    EventLoops loops,
    DiskWatch disk,
    String session,
    int engineLevelMax,
    Tracing tracing,
    Budgets budgets,
    NamespaceMetrics metrics) {}
