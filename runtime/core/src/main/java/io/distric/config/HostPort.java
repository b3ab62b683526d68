package io.distric.config;

import java.net.InetAddress;

/** Formats socket addresses. */
public final class HostPort {

  private HostPort() {}

  /** Returns {@code host:port}, with brackets around an IPv6 address. */
  public static String join(String host, int port) {
    boolean bare = host.contains(":") && !host.startsWith("[");
    return (bare ? "[" + host + "]" : host) + ":" + port;
  }

  /** Whether a host is {@code localhost} or a loopback address. Looks up no name. */
  public static boolean isLoopback(String host) {
    try {
      return host.equalsIgnoreCase("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException name) {
      return false;
    }
  }
}
