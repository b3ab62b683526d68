package io.distric.verticle.link.names;

/**
 * The address that a coordinator states for its logs on one stream. A copy of its data folder
 * states the same node id.
 *
 * @param listed whether this node has opened the stream to an address in its configuration
 */
public record Claim(String node, String raftAddress, boolean listed) {}
