package io.distric.verticle.messages;

import io.distric.facts.KeptMessage;
import io.distric.facts.KeptMessages;
import io.distric.facts.KeptMessages.Block;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Confined to one thread; blocks. Reads the kept messages of a period block by block. It follows
 * the log and not the time, because a repeated message can be much older than its neighbours.
 */
final class KeptReader {

  private static final String OVERTAKEN =
      Reach.DECISIONS + " were deleted while the period was read";

  private final Supplier<KeptMessages> views;
  private final PeriodReader.Period period;
  private final Consumer<String> gaps;
  private final KeptReceipts receipts;
  private final List<Block> blocks;

  /** Below engine level 10, positions shift when messages are dropped. Then only times count. */
  private final boolean shifts;

  private int next;
  private long position;

  /** The messages of the next block that were received before this time have been read. */
  private long from;

  /** Continues at the {@link #place} of an earlier reader, which is 0 and 0 at the beginning. */
  KeptReader(
      Supplier<KeptMessages> views,
      PeriodReader.Period period,
      long from,
      long position,
      Consumer<String> gaps) {
    KeptMessages view = views.get();
    List<Block> all = view.blocks();
    this.views = views;
    this.period = period;
    this.gaps = gaps;
    this.from = from;
    this.position = position;
    this.shifts = position == 0 && view.blocksOnDisk().isEmpty();
    this.receipts = new KeptReceipts(all);
    this.blocks =
        all.stream()
            .filter(it -> shifts ? it.newest() >= from : it.position() >= position)
            .filter(it -> it.newest() >= period.since() && it.oldest() <= period.until())
            .toList();
    boolean passed = position > 0 && (all.isEmpty() || all.getFirst().position() > position);
    if (passed || (shifts && from > 0 && view.droppedUntil() >= from)) {
      gaps.accept(OVERTAKEN);
    }
  }

  boolean hasMore() {
    return next < blocks.size();
  }

  /** Returns the last time of receipt in the next block. */
  long newest() {
    return blocks.get(next).newest();
  }

  /** Returns the messages of the next block up to a time of receipt. */
  List<KeptMessage> take(long last) {
    Block block = blocks.get(next);
    List<KeptMessage> taken = new ArrayList<>();
    for (Block source : blocks.subList(next, shifts ? blocks.size() : next + 1)) {
      if (source.oldest() <= last && source.newest() >= from) {
        read(source, last, taken);
      }
    }
    boolean ends = last >= block.newest();
    next += ends ? 1 : 0;
    from = ends && !shifts ? 0 : Math.max(from, last + 1);
    if (!shifts) {
      position = block.position() + (ends ? 1 : 0);
    }
    return taken;
  }

  private void read(Block block, long last, List<KeptMessage> taken) {
    List<KeptMessage> messages = block.read();
    if (messages.isEmpty() && views.get().droppedUntil() >= block.newest()) {
      gaps.accept(OVERTAKEN);
    }
    Set<Long> counted = HashSet.newHashSet(messages.size());
    for (KeptMessage it : messages) {
      boolean isFirst = it.sequence() == 0 || counted.add(it.sequence());
      long time = it.receivedAt();
      if (isFirst && time >= from && time <= last && period.contains(time)) {
        taken.add(it);
      }
    }
  }

  KeptReceipts receipts() {
    return receipts;
  }

  List<Long> place() {
    return List.of(from, position);
  }

  /** Returns the number of messages in the blocks that follow. */
  long left() {
    return blocks.stream().skip(next).mapToLong(Block::count).sum();
  }
}
