package io.distric.verticle.cli.session;

import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.RestoreErasure;

/**
 * Services that commands use.
 *
 * @param terminal input and output
 * @param launcher starts nodes
 * @param members starts gossip-only members
 * @param workers starts workers
 * @param erasures applies erasures to restored data
 */
public record Session(
    Terminal terminal,
    NodeLauncher launcher,
    MemberLauncher members,
    WorkerLauncher workers,
    RestoreErasure erasures) {}
