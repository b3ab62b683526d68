package io.distric.workflow.state.effects;

import io.distric.workflow.state.collections.SortedTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The {@link CountedKey}s of one task. They are numbers in arrays, so that one needs 32 bytes and
 * no object. A change copies one array of up to 4096. Immutable.
 */
public final class CountedKeys {

  public static final CountedKeys NONE = new CountedKeys(new SortedTree<>(), 0, 0);

  /** The first bits of a place choose its array. */
  private static final int BUCKET_BITS = 12;

  /** Estimated memory of an array without its keys. */
  private static final long BUCKET_BYTES = 64;

  // The numbers of a key in its array.
  private static final int PLACE = 0;
  private static final int BODY = 1;
  private static final int ENDING_AND_SUPERSEDED = 2;
  private static final int ORDER_AND_NUMBER = 3;
  private static final int NUMBERS = 4;

  private final SortedTree<Integer, long[]> buckets;
  private final int size;
  private final long bytes;

  private CountedKeys(SortedTree<Integer, long[]> buckets, int size, long bytes) {
    this.buckets = buckets;
    this.size = size;
    this.bytes = bytes;
  }

  public int size() {
    return size;
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns the keys that a task has sent at a place. */
  public List<CountedKey> at(long place) {
    long[] bucket = buckets.get(bucket(place));
    List<CountedKey> keys = new ArrayList<>(0);
    for (int i = 0; bucket != null && i < bucket.length; i += NUMBERS) {
      if (bucket[i + PLACE] == place) {
        keys.add(read(bucket, i));
      }
    }
    return keys;
  }

  /** Returns all keys, in an order from which {@link #with} builds the same arrays. */
  public List<CountedKey> list() {
    List<CountedKey> keys = new ArrayList<>(size);
    for (long[] bucket : buckets.values()) {
      for (int i = 0; i < bucket.length; i += NUMBERS) {
        keys.add(read(bucket, i));
      }
    }
    return keys;
  }

  /** Adds keys. One that is known gets its new position, and stays superseded if it was. */
  public CountedKeys with(List<CountedKey> keys) {
    CountedKeys all = this;
    int from = 0;
    for (int to = 1; to <= keys.size(); to++) {
      if (to == keys.size() || bucket(keys.get(to).place()) != bucket(keys.get(from).place())) {
        all = all.withInOneBucket(keys.subList(from, to));
        from = to;
      }
    }
    return all;
  }

  /** Returns a copy in which some keys are superseded. */
  public CountedKeys supersede(Predicate<CountedKey> chosen) {
    return with(
        list().stream()
            .filter(key -> !key.superseded() && chosen.test(key))
            .map(CountedKey::supersede)
            .toList());
  }

  private CountedKeys withInOneBucket(List<CountedKey> keys) {
    int index = bucket(keys.getFirst().place());
    long[] old = Objects.requireNonNullElse(buckets.get(index), new long[0]);
    long[] next = Arrays.copyOf(old, old.length + NUMBERS * keys.size());
    int end = old.length;
    for (CountedKey key : keys) {
      int i = find(next, end, key);
      end = Math.max(end, i + NUMBERS);
      next[i + PLACE] = key.place();
      next[i + BODY] = key.body();
      next[i + ENDING_AND_SUPERSEDED] |= (long) key.ending() << 1 | (key.superseded() ? 1 : 0);
      next[i + ORDER_AND_NUMBER] = (long) key.order() << Integer.SIZE | key.number();
    }
    int added = end - old.length;
    return new CountedKeys(
        buckets.with(index, end == next.length ? next : Arrays.copyOf(next, end)),
        size + added / NUMBERS,
        bytes + (long) added * Long.BYTES + (old.length == 0 ? BUCKET_BYTES : 0));
  }

  /** Returns the position of a key in the first numbers of an array, or else their end. */
  private static int find(long[] bucket, int end, CountedKey key) {
    for (int i = 0; i < end; i += NUMBERS) {
      if (bucket[i + PLACE] == key.place()
          && bucket[i + BODY] == key.body()
          && bucket[i + ENDING_AND_SUPERSEDED] >>> 1 == key.ending()) {
        return i;
      }
    }
    return end;
  }

  private static CountedKey read(long[] bucket, int i) {
    long ending = bucket[i + ENDING_AND_SUPERSEDED];
    long run = bucket[i + ORDER_AND_NUMBER];
    return new CountedKey(
        bucket[i + PLACE],
        bucket[i + BODY],
        (int) (ending >>> 1),
        (int) (run >>> Integer.SIZE),
        (int) run,
        (ending & 1) != 0);
  }

  private static int bucket(long place) {
    return (int) (place >>> (Long.SIZE - BUCKET_BITS));
  }
}
