package io.distric.access;

/**
 * The last record of a namespace's audit log that the audit log of the cluster has.
 *
 * @param namespace name of the namespace
 * @param number number of the record in the namespace; 0: none yet
 * @param hash hash of the record in the namespace; empty: none yet
 * @param when time of the record in milliseconds since the epoch
 */
public record CopyPosition(String namespace, long number, String hash, long when) {}
