package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The coordinators on which a namespace should be, as the list of this node says. After the
 * deletion of the namespace, it keeps the last answer. Thread-safe; never blocks.
 */
public final class Placement {

  private final Supplier<NamespaceList> list;
  private final BooleanSupplier current;
  private volatile NamespaceInfo known;

  /**
   * Follows a namespace.
   *
   * @param current returns whether this node has the latest list
   */
  public Placement(NamespaceInfo first, Supplier<NamespaceList> list, BooleanSupplier current) {
    this.known = first;
    this.list = list;
    this.current = current;
  }

  /** The entry of the namespace in the list. */
  public NamespaceInfo info() {
    list.get().withId(known.id()).ifPresent(listed -> known = listed);
    return known;
  }

  /** The coordinators that should hold the namespace. */
  List<String> wanted() {
    return info().coordinators();
  }

  /** Whether the answers are up to date. Call it before reading them. */
  boolean isCurrent() {
    return current.getAsBoolean() && list.get().withId(known.id()).isPresent();
  }

  /**
   * Whether the logs of the namespace may be created. A node that applies old entries of the list
   * sees each namespace in the state of its creation, so that the list must be current.
   */
  boolean allowsCreation() {
    return isCurrent() && info().state() == NamespaceInfo.State.CREATING;
  }

  /**
   * Orders coordinators that are equally good leaders. Namespaces list their coordinators in
   * different orders, so that their leaders are on different nodes.
   */
  Comparator<String> order() {
    List<String> holders = info().holders();
    return Comparator.<String>comparingInt(holders::indexOf)
        .thenComparing(Comparator.naturalOrder());
  }
}
