package io.distric.verticle.messages;

import io.distric.dsl.window.WindowHasher;
import io.distric.facts.KeptMessages.Block;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Confined to one thread; blocks. Tells whether a message of a journal is also a kept message. It
 * is fast for questions that are roughly in the order of time.
 */
final class KeptReceipts {

  private static final int CACHED_BLOCKS_MAX = 512;
  private static final long SPAN_MILLIS = 1000;

  private final List<Block> blocks;

  /** The sorted hashes of the receipts, by the position of their block. */
  private final SequencedMap<Long, long[]> cache = new LinkedHashMap<>(16, 0.75f, true);

  private long span = -1;
  private List<Block> inSpan = List.of();

  KeptReceipts(List<Block> blocks) {
    this.blocks = blocks;
  }

  boolean contains(String client, String id, long receivedAt) {
    if (span != receivedAt / SPAN_MILLIS) {
      span = receivedAt / SPAN_MILLIS;
      inSpan =
          blocks.stream()
              .filter(it -> it.oldest() / SPAN_MILLIS <= span && span <= it.newest() / SPAN_MILLIS)
              .toList();
    }
    return inSpan.stream()
        .filter(it -> it.oldest() <= receivedAt && receivedAt <= it.newest())
        .anyMatch(it -> Arrays.binarySearch(hashes(it), hash(client, id, receivedAt)) >= 0);
  }

  private long[] hashes(Block block) {
    if (cache.size() > CACHED_BLOCKS_MAX) {
      cache.pollFirstEntry();
    }
    return cache.computeIfAbsent(
        block.position(),
        _ ->
            block.read().stream()
                .mapToLong(it -> hash(it.client(), it.id(), it.receivedAt()))
                .sorted()
                .toArray());
  }

  private static long hash(String client, String id, long receivedAt) {
    return WindowHasher.fingerprint(client + "\n" + id) + receivedAt;
  }
}
