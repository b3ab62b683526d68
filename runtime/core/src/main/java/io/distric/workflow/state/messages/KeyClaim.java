package io.distric.workflow.state.messages;

import io.distric.command.Command;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code once} that a partition is about to use. Its leader stores the claim before it
 * reads the other partitions. So of two partitions that want a key, at least one sees the other. A
 * partition has at most one claim, among its values.
 *
 * @param ticket identifies the claim. A start that names it is refused once the claim is gone
 * @param rank of two claims with a common key, the one with the lower rank goes first
 * @param keys the {@link SoughtKey#hash} of each key; empty: all keys
 */
public record KeyClaim(long ticket, long rank, Set<Long> keys) {

  private static final String VALUE = "once-claim";

  /** Removes the claim of a partition. */
  public static final Command RELEASE = new Command.SetValue(VALUE, null, null);

  /** More keys do not fit into a value. */
  private static final int KEYS_MAX = 8000;

  private static final String MARK = "free ";

  public KeyClaim {
    keys =
        keys.size() > KEYS_MAX
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(keys));
  }

  /** Returns the claim in the values of a partition, or null. */
  public static @Nullable KeyClaim in(Map<String, byte[]> values) {
    byte[] stored = values.get(VALUE);
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long ticket = in.getLong();
    long rank = in.getLong();
    Stream<Long> keys = Stream.generate(in::getLong).limit(in.remaining() / Long.BYTES);
    return new KeyClaim(ticket, rank, keys.collect(Collectors.toCollection(TreeSet::new)));
  }

  public boolean covers(long key) {
    return keys.isEmpty() || keys.contains(key);
  }

  /** Returns the command that replaces the claim of a partition with this one. */
  public Command toCommand() {
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (2 + keys.size()));
    out.putLong(ticket).putLong(rank);
    keys.forEach(out::putLong);
    return new Command.SetValue(VALUE, out.array(), null);
  }

  /** Returns the mark for a start whose key no partition has used or claimed. */
  public String toMark() {
    return MARK + ticket;
  }

  static boolean isMark(String mark) {
    return mark.startsWith(MARK);
  }

  /** Returns whether a mark names a claim that the values of a partition do not have. */
  static boolean isLost(String mark, Map<String, byte[]> values) {
    byte[] stored = values.get(VALUE);
    return isMark(mark)
        && (stored == null || !mark.equals(MARK + ByteBuffer.wrap(stored).getLong()));
  }
}
