package io.distric.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** The sizes of the messages between nodes, and between a node and a worker. */
public final class LinkBudget {

  /** A message with several items has at most this size. A larger item travels alone. */
  public static final int PART_BYTES = 1 << 20;

  /** Nodes and the released libraries for workers break a stream that has a larger message. */
  public static final int BYTES_MAX = 64 << 20;

  private LinkBudget() {}

  /** Divides items, in their order, into parts within {@link #PART_BYTES}. No part is empty. */
  public static <T> List<List<T>> parts(List<T> items, ToLongFunction<T> bytesOf) {
    List<List<T>> parts = new ArrayList<>(1);
    int from = 0;
    long bytes = 0;
    for (int i = 0; i < items.size(); i++) {
      long more = bytesOf.applyAsLong(items.get(i));
      if (i > from && bytes + more > PART_BYTES) {
        parts.add(items.subList(from, i));
        from = i;
        bytes = 0;
      }
      bytes += more;
    }
    if (from < items.size()) {
      parts.add(items.subList(from, items.size()));
    }
    return parts;
  }
}
