package io.distric.config;

import io.distric.time.NodeClock;
import java.util.function.DoubleSupplier;

/**
 * The namespace to which a configuration applies. It has no configuration keys.
 *
 * @param name name of the namespace
 * @param id id of the namespace; empty for {@code default}
 * @param memoryPart returns the current part of the node's memory limits that the namespace has,
 *     from 0 to 1. It is called for each message, and from any thread
 * @param rate limits the messages of the namespace
 * @param clock the time for rules and workflows, which all namespaces of a node share
 */
public record Scope(
    String name, String id, DoubleSupplier memoryPart, MessageRate rate, NodeClock clock) {

  /** The namespace {@code default} on a node without other namespaces. */
  public static final Scope NODE = new Scope("default", "", () -> 1, MessageRate.NONE);

  /** Creates a scope with the wall clock. */
  public Scope(String name, String id, DoubleSupplier memoryPart, MessageRate rate) {
    this(name, id, memoryPart, rate, new NodeClock.Wall());
  }

  Scope with(NodeClock other) {
    return new Scope(name, id, memoryPart, rate, other);
  }

  /** Returns whether this is the namespace {@code default}. */
  public boolean isDefault() {
    return id.isEmpty();
  }

  /** Returns the current part of an amount of the node's memory; 0 only if the amount is 0. */
  public long memory(long nodeBytes) {
    double part = memoryPart.getAsDouble();
    return part >= 1 || nodeBytes <= 0 ? nodeBytes : Math.max(1, (long) (nodeBytes * part));
  }

  /** Returns the text that follows the name of a memory limit in an error; mostly empty. */
  public String memoryHint() {
    long percent = Math.round(100 * memoryPart.getAsDouble());
    if (percent >= 100) {
      return "";
    }
    return isDefault()
        ? " (the other namespaces leave %d %% of it)".formatted(percent)
        : " (the namespace '%s' has %d %% of it; see 'distric namespace limit %s')"
            .formatted(name, percent, name);
  }
}
