package io.distric.verticle.erasure;

import io.distric.access.Sha256;
import io.distric.command.Command.SetValue;
import io.distric.command.Erasure;
import io.distric.erasure.FoundIds;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ids that the latest erasures have found, among the values of the namespace. They are stored
 * before their data is hidden, because no search finds them afterwards. So each leader can copy
 * them to the backup target. A page never changes, and each coordinator can add some. Thread-safe.
 */
record StoredIds(SortedMap<String, byte[]> values) {

  /** The limit for all ended erasures, and the same for all running ones. An id has 8 bytes. */
  static final long BYTES_MAX = 8 << 20;

  /** The number of values is limited too. */
  static final int PAGES_MAX = 5000;

  /** The time, the id of the erasure and a hash of the page follow. */
  private static final String PREFIX = "erasure/found/";

  private static final int PAGE_BYTES = 60_000;
  private static final int HASH_CHARS = 16;

  /**
   * The ids of one erasure.
   *
   * @param erasure its id
   * @param byKey at least one page, which can be empty
   */
  record Pages(String erasure, SortedMap<String, byte[]> byKey) {

    /** Returns the name in the backup target. It changes with each further page. */
    String name() {
      String keys = String.join(" ", byKey.keySet());
      return erasure + "." + Sha256.hex(keys).substring(0, HASH_CHARS);
    }

    long bytes() {
      return byKey.values().stream().mapToLong(page -> page.length).sum();
    }

    byte[] joined() {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      byKey.values().forEach(all::writeBytes);
      return all.toByteArray();
    }

    List<SetValue> removal() {
      return byKey.keySet().stream().map(key -> new SetValue(key, null, null)).toList();
    }
  }

  /** Returns the keys of all pages. */
  List<String> keys() {
    return List.copyOf(below(PREFIX).keySet());
  }

  /** Returns the ids of each erasure, the oldest first. */
  List<Pages> all() {
    Map<String, Pages> all = new LinkedHashMap<>();
    below(PREFIX)
        .forEach(
            (key, page) -> {
              String erasure = key.split("/", -1)[3];
              all.computeIfAbsent(erasure, id -> new Pages(id, new TreeMap<>()))
                  .byKey
                  .put(key, page);
            });
    return List.copyOf(all.values());
  }

  Optional<Pages> of(Erasure erasure) {
    return Optional.of(new Pages(erasure.id(), new TreeMap<>(below(prefix(erasure)))))
        .filter(pages -> !pages.byKey.isEmpty());
  }

  /** Returns the pages that add ids. An erasure that has found nothing gets an empty one. */
  List<SetValue> commandsToAdd(Erasure erasure, FoundIds found) {
    SortedMap<String, byte[]> known = below(prefix(erasure));
    byte[] added = found.without(FoundIds.read(erasure, known.values())).toBytes();
    List<SetValue> pages = new ArrayList<>();
    int end = known.isEmpty() ? Math.max(1, added.length) : added.length;
    for (int from = 0; from < end; from += PAGE_BYTES) {
      byte[] page = Arrays.copyOfRange(added, from, Math.min(added.length, from + PAGE_BYTES));
      String key = prefix(erasure) + Sha256.hex(page).substring(0, HASH_CHARS);
      pages.add(new SetValue(key, page, null));
    }
    return pages;
  }

  /** Returns whether a further erasure may store its ids. */
  boolean hasRoom() {
    return all().stream().filter(this::runs).mapToLong(Pages::bytes).sum() < BYTES_MAX;
  }

  /** Returns the ids of the oldest ended erasures, which exceed the limits. */
  List<Pages> surplus() {
    List<Pages> surplus = new ArrayList<>();
    long bytes = 0;
    int count = 0;
    for (Pages pages : all().reversed()) {
      if (!runs(pages)) {
        bytes += pages.bytes();
        count += pages.byKey.size();
        if (bytes > BYTES_MAX || count > PAGES_MAX) {
          surplus.add(pages);
        }
      }
    }
    return surplus.reversed();
  }

  private boolean runs(Pages pages) {
    return ErasureOrder.find(values, pages.erasure)
        .filter(order -> order.progress(values).runs())
        .isPresent();
  }

  private static String prefix(Erasure erasure) {
    return PREFIX + HexFormat.of().toHexDigits(erasure.time()) + "/" + erasure.id() + "/";
  }

  private SortedMap<String, byte[]> below(String prefix) {
    return values.subMap(prefix, prefix + Character.MAX_VALUE);
  }
}
