package io.distric.verticle.gossip;

import io.distric.config.GossipConfig;
import io.distric.membership.Address;
import io.distric.membership.packet.KeyRing;
import io.distric.telemetry.Health;
import io.distric.verticle.vertx.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.InstantSource;

/** Starts and stops the gossip of this process, in a node or alone. Thread-safe. */
public final class GossipMember {

  private final GossipVerticle verticle;
  private final AutoCloseable deployed;

  private GossipMember(GossipVerticle verticle, AutoCloseable deployed) {
    this.verticle = verticle;
    this.deployed = deployed;
  }

  /**
   * Starts to gossip. Returns when the sockets are open, without waiting for other members.
   *
   * @throws IOException if this fails; its message is for the operator
   */
  public static GossipMember open(
      EventLoops loops,
      GossipConfig config,
      int port,
      GossipParts.Who who,
      GossipParts.Environment environment)
      throws IOException, InterruptedException {
    KeyRing ring = ring(config);
    requireKeys(config, ring);
    requireValidProfile(config, port, who);
    try {
      // Checks the seeds, because errors of the verticle are reported as errors of the port.
      Seeds.parse(config.seeds());
      GossipVerticle verticle =
          new GossipVerticle(
              new GossipParts(config, port, who, ring, InstantSource.system(), environment));
      return new GossipMember(verticle, loops.deploy(verticle));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "the section gossip of the configuration is invalid: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IOException(
          "gossip cannot open port %d of %s for UDP and TCP: %s; change ports.gossip or gossip.host"
              .formatted(port, config.host(), e.getMessage()),
          e);
    }
  }

  public Address address() {
    return verticle.address();
  }

  public MemberSnapshot snapshot() {
    return verticle.snapshot();
  }

  /** Down while another process uses the same node id. The detail has the number of members. */
  public Health.Result health() {
    MemberSnapshot now = snapshot();
    if (now.conflict()) {
      return Health.Result.down("another process uses the node id of this node; stop one of them");
    }
    String joined = now.view().joined() ? "" : "; no seed has answered yet";
    return Health.Result.ok(now.view().live() + " members are alive" + joined);
  }

  /** Tells the other members that this one leaves, and closes the sockets. */
  public void close() throws Exception {
    deployed.close();
  }

  private static KeyRing ring(GossipConfig config) throws IOException {
    if (!config.keyringFile().isEmpty()) {
      return KeyRingWatch.read(Path.of(config.keyringFile()));
    }
    try {
      return KeyRing.parse(config.keys());
    } catch (IllegalArgumentException e) {
      throw new IOException("gossip.keys: " + e.getMessage(), e);
    }
  }

  /**
   * Checks the data that this member sends, such as its address and zone, before the sockets are
   * open.
   */
  static void requireValidProfile(GossipConfig config, int port, GossipParts.Who who)
      throws IOException {
    try {
      who.profile(0, AdvertisedAddress.of(config, port));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "gossip cannot send the data of this node to other members: " + e.getMessage(), e);
    }
  }

  private static void requireKeys(GossipConfig config, KeyRing ring) throws IOException {
    boolean open = ring.isEmpty() && !config.insecure();
    if (open && !InetAddress.getByName(config.host()).isLoopbackAddress()) {
      throw new IOException(
          "gossip.host = "
              + config.host()
              + " accepts packets from other machines, but gossip has no encryption keys; set"
              + " gossip.keyringFile, or gossip.insecure if the network is trusted");
    }
  }
}
