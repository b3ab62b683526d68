package io.distric.workflow.ledger;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The keys of the requests since a backup or its restore. Repairs and undos can give an effect a
 * new key, so a request repeats one of the other timeline only if the same ones came before it.
 */
final class Timeline {

  private final Map<String, String> keys = new HashMap<>();
  private final SortedSet<String> sent = new TreeSet<>();
  private final SortedSet<String> undos = new TreeSet<>();
  private String repairs = "";

  void repaired(String repair) {
    repairs += sent + repair;
  }

  /** Adds a request. Returns its key in the other timeline, or its own key if it is not there. */
  String add(Request request, Timeline other) {
    String name = request.undoes() + request.body();
    String circumstances = repairs + undos + name;
    keys.putIfAbsent(circumstances, request.key());
    // Equal effects have undos with equal bodies, whose order can differ.
    boolean first = sent.add(name);
    if (request.undoes()) {
      undos.add(request.key());
    }
    // An element has the key of its position, which a lookup can change after the restore.
    boolean comparable = first && !request.place().isInListOfLookup();
    return comparable ? other.keys.getOrDefault(circumstances, request.key()) : request.key();
  }
}
