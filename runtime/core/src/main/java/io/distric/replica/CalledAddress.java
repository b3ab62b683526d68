package io.distric.replica;

/**
 * The address at which this node calls another member, and the result of its pings.
 *
 * @param stated the address that the member has stated there; empty if it has stated none
 * @param abandoned whether the member has not answered there for seconds, on any connection
 */
public record CalledAddress(String address, String stated, boolean abandoned) {}
