package io.distric.membership;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Description of a member that it sends to the others. Each change increases the member's
 * incarnation.
 *
 * @param id id of the node, 1 to 64 printable characters
 * @param boot number that identifies one run of the process
 * @param address address for gossip
 * @param endpoints addresses of its other interfaces by name: {@code http}, {@code grpc}, {@code
 *     raft}
 * @param zone zone or data centre, may be empty
 * @param capacity maximum number of running tasks
 * @param protocols versions of the gossip protocol that it supports
 */
public record MemberProfile(
    String id,
    long boot,
    Set<MemberRole> roles,
    Address address,
    Map<String, String> endpoints,
    String zone,
    int capacity,
    String version,
    ProtocolRange protocols) {

  public static final int ENDPOINTS_MAX = 8;

  /** The endpoint with the name of the member's machine. */
  public static final String HOST = "host";

  // Limits in UTF-8 bytes. A profile that does not fit into a datagram would block all news behind
  // it.
  static final int ENDPOINTS_BYTES_MAX = 255;
  static final int TEXT_BYTES_MAX = 64;

  /** Checks the limits and copies the collections. */
  public MemberProfile {
    if (!MemberIds.isId(id)) {
      throw new IllegalArgumentException(
          "'%s' is not a valid member id; use 1 to 64 printable ASCII characters without spaces"
              .formatted(id));
    }
    if (endpoints.size() > ENDPOINTS_MAX) {
      throw new IllegalArgumentException(
          "member '%s' has %d endpoints, but at most %d are allowed"
              .formatted(id, endpoints.size(), ENDPOINTS_MAX));
    }
    if (capacity < 0) {
      throw new IllegalArgumentException(
          "the capacity of member '%s' is negative: %d".formatted(id, capacity));
    }
    if (bytes(zone) > TEXT_BYTES_MAX || bytes(version) > TEXT_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the zone or version of member '%s' is longer than %d bytes; choose a shorter zone"
              .formatted(id, TEXT_BYTES_MAX));
    }
    EnumSet<MemberRole> copy = EnumSet.noneOf(MemberRole.class);
    copy.addAll(roles);
    roles = Collections.unmodifiableSet(copy);
    endpoints = Collections.unmodifiableMap(new TreeMap<>(endpoints));
    int bytes = bytes(endpoints);
    if (bytes > ENDPOINTS_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the endpoints of member '%s' have %d bytes, but at most %d are allowed"
              .formatted(id, bytes, ENDPOINTS_BYTES_MAX));
    }
  }

  private static int bytes(Map<String, String> endpoints) {
    return endpoints.entrySet().stream()
        .mapToInt(it -> bytes(it.getKey()) + bytes(it.getValue()))
        .sum();
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Whether the member is a coordinator, which stores the replicated logs. */
  public boolean coordinator() {
    return roles.contains(MemberRole.COORDINATOR);
  }

  /** Adds the name of the member's machine, unless the endpoints have no room for it. */
  public MemberProfile withHostName(String name) {
    Map<String, String> all = new TreeMap<>(endpoints);
    all.put(HOST, name);
    return all.size() > ENDPOINTS_MAX || bytes(all) > ENDPOINTS_BYTES_MAX
        ? this
        : new MemberProfile(id, boot, roles, address, all, zone, capacity, version, protocols);
  }

  public MemberProfile withCapacity(int tasks) {
    return new MemberProfile(id, boot, roles, address, endpoints, zone, tasks, version, protocols);
  }

  public MemberProfile withAddress(Address elsewhere) {
    return new MemberProfile(
        id, boot, roles, elsewhere, endpoints, zone, capacity, version, protocols);
  }

  /**
   * Range of protocol versions.
   *
   * @param min oldest supported version
   * @param max newest supported version
   */
  public record ProtocolRange(int min, int max) {

    /** Versions that this release supports. */
    public static final ProtocolRange OURS = new ProtocolRange(1, 1);

    /** Checks the range. */
    public ProtocolRange {
      if (min < 1 || max < min || max > 255) {
        throw new IllegalArgumentException(
            "%d to %d is not a valid range of protocol versions".formatted(min, max));
      }
    }

    /** Whether both ranges have a version in common. */
    public boolean overlaps(ProtocolRange other) {
      return min <= other.max && other.min <= max;
    }
  }
}
