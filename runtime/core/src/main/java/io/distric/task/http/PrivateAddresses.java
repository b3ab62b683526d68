package io.distric.task.http;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Recognizes addresses that are not public, such as those of this machine and private networks. */
public final class PrivateAddresses {

  /** First bytes of addresses that contain an IPv4 address for NAT64: 64:ff9b::/96. */
  private static final byte[] NAT64 = {0, 0x64, (byte) 0xff, (byte) 0x9b, 0, 0, 0, 0, 0, 0, 0, 0};

  private PrivateAddresses() {}

  /**
   * Returns all addresses of a host name in the order of the resolver, or none if one of them is
   * not public.
   */
  public static List<InetAddress> resolveAllPublic(String host) throws UnknownHostException {
    List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
    for (InetAddress address : addresses) {
      if (isPrivate(address)) {
        return List.of();
      }
    }
    return addresses;
  }

  /** Returns why a private host is refused, and which setting allows it. */
  public static String refusal(String host, boolean privateAllowed) {
    return host
        + (privateAllowed
            ? " is a private address, and comes from data or a redirect; to allow it, add it to"
                + " execute.privateHosts"
            : " is a private address, and execute.httpPrivateAllowed is false");
  }

  static boolean isPrivate(InetAddress address) throws UnknownHostException {
    if (address.isLoopbackAddress()
        || address.isSiteLocalAddress()
        || address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()) {
      return true;
    }
    byte[] octets = address.getAddress();
    return switch (address) {
      case Inet4Address _ -> isPrivate4(octets);
      case Inet6Address _ -> isPrivate6(octets);
      default -> false;
    };
  }

  /** 0.0.0.0/8, 100.64.0.0/10 (carrier networks), 192.0.0.0/24, 198.18.0.0/15, 240.0.0.0/4. */
  private static boolean isPrivate4(byte[] octets) {
    int first = octets[0] & 0xff;
    int second = octets[1] & 0xff;
    return first == 0
        || first == 100 && (second & 0xc0) == 64
        || first == 192 && second == 0 && octets[2] == 0
        || first == 198 && (second & 0xfe) == 18
        || first >= 240;
  }

  /** fc00::/7 (unique local), and IPv6 forms that contain a private IPv4 address. */
  private static boolean isPrivate6(byte[] octets) throws UnknownHostException {
    if ((octets[0] & 0xfe) == 0xfc) {
      return true;
    }
    if (octets[0] == 0x20 && octets[1] == 0x02) { // 2002::/16 (6to4)
      return isPrivate(InetAddress.getByAddress(Arrays.copyOfRange(octets, 2, 6)));
    }
    boolean translated = Arrays.equals(octets, 0, 12, NAT64, 0, 12);
    boolean compatible = Arrays.equals(octets, 0, 12, new byte[12], 0, 12);
    return (translated || compatible)
        && isPrivate(InetAddress.getByAddress(Arrays.copyOfRange(octets, 12, 16)));
  }
}
