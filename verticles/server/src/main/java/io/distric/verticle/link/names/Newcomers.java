package io.distric.verticle.link.names;

import io.distric.config.ClusterConfig;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which new coordinators may join the cluster. Thread-safe. */
public final class Newcomers {

  private static final Logger LOG = LoggerFactory.getLogger(Newcomers.class);
  private static final int REPORTS_MAX = 64;

  /** The command repeats its request while it waits. A copy that starts later is not meant. */
  private static final long JUST_ALLOWED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ClusterConfig config;

  /** When an operator has last allowed a node to join, by its id, in nanoseconds. */
  private final Map<String, Long> allowed = new ConcurrentHashMap<>();

  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private volatile UnaryOperator<String> reachedAt = node -> "";

  public Newcomers(ClusterConfig config) {
    this.config = config;
  }

  /**
   * Sets a function that returns the address at which a node has answered a call of this
   * coordinator, or an empty text.
   */
  public void follow(UnaryOperator<String> addressOfNode) {
    reachedAt = addressOfNode;
  }

  /** Lets a node join from any address, as an operator has asked. */
  public void allow(String node) {
    allowed.put(node, System.nanoTime());
  }

  /** Whether an operator has just asked for a node, and so approves of its present address. */
  public boolean isJustAllowed(String node) {
    Long at = allowed.get(node);
    return at != null && System.nanoTime() - at < JUST_ALLOWED_NANOS;
  }

  /**
   * Returns whether a coordinator may join. Logs once if it needs an operator.
   *
   * @param address the gRPC address that it states; empty if it does not know it yet
   * @param raftAddress the address that it states for its logs; empty until they are open
   */
  public boolean mayJoin(String node, String address, String raftAddress) {
    if (config.addresses().contains(address) || allowed.containsKey(node)) {
      return true;
    }
    if (address.isEmpty() || raftAddress.isEmpty()) {
      return false;
    }
    if (config.admitted().contains(address) && host(raftAddress).equals(host(address))) {
      // Without TLS, a worker with the cluster's key can state any address, but not answer there.
      return reachedAt.apply(node).equals(address);
    }
    if (reported.size() < REPORTS_MAX && reported.add(node)) {
      LOG.warn(
          "Coordinator '{}' at {}, with its logs at {}, wants to join, but neither"
              + " cluster.coordinators nor cluster.admit allows this. To let it join, run 'distric"
              + " cluster add {}'",
          node,
          address,
          raftAddress,
          node);
    }
    return false;
  }

  private static String host(String address) {
    return address.substring(0, Math.max(0, address.lastIndexOf(':')));
  }
}
