package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The keys of a table that does not change, in the order of their stored form. Immutable. */
public final class KeyIndex {

  private final String[] stored;
  private final String[] written;

  private record Key(String stored, String written) {}

  private KeyIndex(List<Key> sorted) {
    stored = sorted.stream().map(Key::stored).toArray(String[]::new);
    written = sorted.stream().map(Key::written).toArray(String[]::new);
  }

  /**
   * Sorts different keys, and leaves out those that are invalid or overlap another one.
   *
   * @param faults gets each key that is left out, with the reason
   */
  public static KeyIndex of(
      KeyMatch match, Collection<String> keys, BiConsumer<String, BadKeyException> faults) {
    List<Key> all = new ArrayList<>(keys.size());
    for (String key : keys) {
      try {
        all.add(new Key(StoredKeys.of(match, key), key));
      } catch (BadKeyException bad) {
        faults.accept(key, bad);
      }
    }
    all.sort(Comparator.comparing(Key::stored));
    List<Key> kept = new ArrayList<>(all.size());
    for (Key key : all) {
      BadKeyException conflict = kept.isEmpty() ? null : conflict(match, kept.getLast(), key);
      if (conflict == null) {
        kept.add(key);
      } else {
        faults.accept(key.written, conflict);
      }
    }
    return new KeyIndex(kept);
  }

  private static @Nullable BadKeyException conflict(KeyMatch match, Key before, Key key) {
    if (before.stored.equals(key.stored)) {
      return new BadKeyException(
          "'" + before.written + "' and '" + key.written + "' are the same " + match.word(),
          "remove one of them");
    }
    return match == KeyMatch.RANGE && RangeKeys.overlapping(key.stored, _ -> before.stored) != null
        ? RangeKeys.overlap(before.written, key.written)
        : null;
  }

  /** Returns the rows of these keys in their order. */
  OrderedRows over(Value.Fields rows) {
    return new OrderedRows() {
      @Override
      public @Nullable String keyBefore(String text) {
        int found = Arrays.binarySearch(stored, text);
        int before = (found < 0 ? ~found : found) - 1;
        return before < 0 ? null : stored[before];
      }

      @Override
      public Value row(String key) {
        int found = Arrays.binarySearch(stored, key);
        return found < 0 ? Value.Missing.MISSING : Paths.field(rows, written[found]);
      }
    };
  }
}
