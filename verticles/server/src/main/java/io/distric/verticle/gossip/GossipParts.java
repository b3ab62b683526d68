package io.distric.verticle.gossip;

import io.distric.config.GossipConfig;
import io.distric.membership.Address;
import io.distric.membership.MemberNews;
import io.distric.membership.MemberProfile;
import io.distric.membership.MemberProfile.ProtocolRange;
import io.distric.membership.MemberRole;
import io.distric.membership.packet.KeyRing;
import io.distric.verticle.node.HostName;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Dependencies and settings of a cluster member.
 *
 * @param config section {@code gossip}
 * @param port port for UDP and TCP; 0 selects a free one
 * @param who identity of this member
 * @param ring encryption keys
 * @param clock clock for the time of day
 * @param environment inputs from the rest of the process, and listeners
 */
public record GossipParts(
    GossipConfig config,
    int port,
    Who who,
    KeyRing ring,
    InstantSource clock,
    Environment environment) {

  private static final long DAY_MILLIS = 86_400_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long ORIGIN_NANOS = System.nanoTime();

  /**
   * Describes a member to the others.
   *
   * @param id id of the node
   * @param roles roles of the node
   * @param endpoints addresses of its other interfaces by name
   * @param zone zone or data centre, may be empty
   * @param capacity maximum number of running tasks
   * @param version version of its software
   * @param hostName name of its machine
   */
  public record Who(
      String id,
      Set<MemberRole> roles,
      Map<String, String> endpoints,
      String zone,
      int capacity,
      String version,
      String hostName) {

    public Who {
      roles = Set.copyOf(roles);
      endpoints = Map.copyOf(endpoints);
    }

    /** Describes a member on this machine. Blocks. */
    public Who(
        String id,
        Set<MemberRole> roles,
        Map<String, String> endpoints,
        String zone,
        int capacity,
        String version) {
      this(id, roles, endpoints, zone, capacity, version, HostName.local());
    }

    /**
     * Returns the profile that other members receive.
     *
     * @throws IllegalArgumentException if a value is too long
     */
    public MemberProfile profile(long boot, Address address) {
      return new MemberProfile(
              id, boot, roles, address, endpoints, zone, capacity, version, ProtocolRange.OURS)
          .withHostName(hostName);
    }
  }

  /**
   * Inputs of gossip from the rest of the process, and listeners for its events.
   *
   * @param filter drops packets in tests
   * @param memory stores the addresses of members for the next start
   * @param meters for metrics
   * @param listener receives membership events, on the gossip thread
   * @param keys receives the encryption keys when they change, on the gossip thread
   * @param catalogVersion returns the version of the rules on this node
   * @param quorum whether the replicated logs have a leader; empty if this process has no logs
   */
  public record Environment(
      PacketFilter filter,
      MemberMemory memory,
      MeterRegistry meters,
      Consumer<MemberNews> listener,
      Consumer<KeyRing> keys,
      LongSupplier catalogVersion,
      Supplier<Optional<Boolean>> quorum) {}

  /**
   * Returns the time of a monotonic clock in milliseconds. It starts at one day, so that a time
   * that was never set (0) is long past.
   */
  static long ticks() {
    return DAY_MILLIS + (System.nanoTime() - ORIGIN_NANOS) / NANOS_PER_MILLI;
  }
}
