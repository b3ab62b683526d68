package io.distric.verticle.entrance;

/**
 * Another coordinator that serves a namespace, with its addresses as {@code host:port}.
 *
 * @param node its node id
 */
public record Holder(String node, String http, String grpc, String tcp) {}
