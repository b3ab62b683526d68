package io.distric.verticle.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.MemorySize;
import io.distric.config.Scope;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the memory for request bodies and messages of one server. Bytes are reserved while a body
 * arrives, and released when its messages are answered. Confined to the context of the server,
 * except for {@link #held}.
 */
public final class MemoryBudget {

  private static final int RETRY_SECONDS = 1;

  private final Scope scope;
  private final int servers;
  private final LongSupplier nodeHeld;

  /** The limit of this server if the node had no other namespaces. */
  private final long wholeBytesMax;

  /** Only the server writes it, so that it needs no atomic update and no memory barrier. */
  private final AtomicLong held = new AtomicLong();

  /** Creates a budget that does not depend on other servers. */
  public MemoryBudget(long bytesMax) {
    this(new MemorySize(bytesMax, false), 1, () -> 0);
  }

  /**
   * Creates a budget that is a part of the node's.
   *
   * @param servers number of servers that share the limit
   * @param nodeHeld returns the bytes that the whole node holds
   */
  MemoryBudget(MemorySize limit, int servers, LongSupplier nodeHeld) {
    this.scope = limit.scope();
    this.servers = servers;
    this.wholeBytesMax = new MemorySize(limit.nodeBytes(), limit.share()).each(servers);
    this.nodeHeld = nodeHeld;
  }

  public long held() {
    return held.getOpaque();
  }

  public long bytesMax() {
    return scope.memory(wholeBytesMax);
  }

  /** Returns the error for requests that exceed the memory limit. */
  public Problem refusal() {
    long node = nodeHeld.getAsLong();
    long bytesMax = bytesMax();
    return ProblemCode.OVERLOADED.retry(
        ("the messages in progress take %d bytes of memory, and this request would exceed"
                + " ingest.inflightBytesMax, %d%s; try again")
            .formatted(
                Math.max(node, held()),
                node > held() ? bytesMax * servers : bytesMax,
                scope.memoryHint()),
        RETRY_SECONDS);
  }

  /** Returns whether more bytes are within the limit. If nothing is reserved, any number is. */
  public boolean hasRoomFor(long bytes) {
    long bytesMax = bytesMax();
    return fits(held(), bytes, bytesMax) && fits(nodeHeld.getAsLong(), bytes, bytesMax * servers);
  }

  private static boolean fits(long held, long more, long max) {
    return held == 0 || held + more <= max;
  }

  /** Reserves bytes. Returns false if there is no room for them. */
  public boolean take(long bytes) {
    if (!hasRoomFor(bytes)) {
      return false;
    }
    keep(bytes);
    return true;
  }

  /**
   * Reserves more bytes for a request that is arriving. If it is the only one, it can exceed the
   * part that its namespace has. Otherwise a small namespace would refuse a long message for ever.
   *
   * @param own bytes that the request has reserved so far
   */
  public boolean takeMore(long bytes, long own) {
    if (take(bytes)) {
      return true;
    }
    boolean alone = held() == own && bytesMax() < wholeBytesMax && own + bytes <= wholeBytesMax;
    if (alone) {
      keep(bytes);
    }
    return alone;
  }

  /** Reserves bytes without checking the limit, for messages that were already accepted. */
  public void keep(long bytes) {
    held.setOpaque(held() + bytes);
  }

  public void giveBack(long bytes) {
    keep(-bytes);
  }
}
