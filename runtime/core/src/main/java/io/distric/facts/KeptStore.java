package io.distric.facts;

import io.distric.facts.KeptMessages.Chunk;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * The latest kept messages, in the chunks in which they arrived. Guarded by the lock of the {@link
 * FactsMachine}.
 */
final class KeptStore {

  /** A repeated command follows its first copy within so many chunks of other coordinators. */
  private static final int REPEATED_CHUNKS_MAX = 64;

  /** Estimated memory of a chunk without its messages. */
  private static final int OVERHEAD = 64;

  private final Deque<Chunk> chunks = new ArrayDeque<>();
  private long bytes;
  private long droppedUntil;

  long bytes() {
    return bytes;
  }

  /** Returns the time of receipt by which the first chunk expires; the maximum without one. */
  long oldest() {
    return chunks.isEmpty() ? Long.MAX_VALUE : chunks.getFirst().newest();
  }

  KeptMessages view() {
    return new KeptMessages(List.copyOf(chunks), droppedUntil);
  }

  /**
   * Adds messages, and drops the oldest ones that do not fit.
   *
   * @param sequence number of counted messages
   */
  void apply(FactsCommand.Keep keep, long sequence, FactsLimits limits) {
    Iterator<Chunk> latest = chunks.descendingIterator();
    for (int i = 0; i < REPEATED_CHUNKS_MAX && latest.hasNext(); i++) {
      if (latest.next().id() == keep.id()) {
        return;
      }
    }
    add(new Chunk(keep.id(), keep.newest(), sequence, keep.messages()));
    drop(limits.keptBytes(), Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private void add(Chunk chunk) {
    chunks.add(chunk);
    bytes += OVERHEAD + chunk.messages().length;
  }

  /**
   * Drops the oldest messages until the rest fits, and those that were received before a time.
   *
   * @param latest messages with a later time do not delay the expiry of those after them
   */
  void drop(long bytesMax, long before, long latest) {
    for (Iterator<Chunk> oldest = chunks.iterator(); oldest.hasNext(); ) {
      Chunk chunk = oldest.next();
      if (bytes > bytesMax || chunk.newest() < before) {
        oldest.remove();
        bytes -= OVERHEAD + chunk.messages().length;
        droppedUntil = Math.max(droppedUntil, chunk.newest());
      } else if (chunk.newest() <= latest) {
        break;
      }
    }
    droppedUntil = Math.min(droppedUntil, latest);
  }

  LogMachine.Snapshot copy() {
    List<Chunk> copy = List.copyOf(chunks);
    long until = droppedUntil;
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeLong(until);
      out.writeInt(copy.size());
      for (Chunk chunk : copy) {
        out.writeLong(chunk.id());
        out.writeLong(chunk.newest());
        out.writeLong(chunk.sequence());
        out.writeInt(chunk.messages().length);
        out.write(chunk.messages());
      }
    };
  }

  void restore(DataInputStream in) throws IOException {
    droppedUntil = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      add(new Chunk(in.readLong(), in.readLong(), in.readLong(), in.readNBytes(in.readInt())));
    }
  }

  /** Replaces the chunks that a command names. They keep their places and ids. */
  void rewrite(Forget forget) {
    Set<Long> named = Set.copyOf(forget.chunks());
    for (int left = named.isEmpty() ? 0 : chunks.size(); left > 0; left--) {
      Chunk chunk = chunks.remove();
      if (named.contains(chunk.id())) {
        bytes -= OVERHEAD + chunk.messages().length;
        add(
            new Chunk(
                chunk.id(), chunk.newest(), chunk.sequence(), forget.applyTo(chunk.messages())));
      } else {
        chunks.add(chunk);
      }
    }
  }
}
