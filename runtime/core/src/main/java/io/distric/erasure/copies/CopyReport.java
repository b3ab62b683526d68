package io.distric.erasure.copies;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The copies that an erasure has found outside of the partitions. Not thread-safe. */
public final class CopyReport {

  private final SequencedMap<String, Long> counts = new LinkedHashMap<>();
  private final List<String> notErased = new ArrayList<>();

  /** Returns the numbers above 0 by their names in the API, such as {@code live_rows/blocked}. */
  public SequencedMap<String, Long> counts() {
    return Collections.unmodifiableSequencedMap(counts);
  }

  /** Returns a description of each kind of data that stays. */
  public List<String> notErased() {
    return List.copyOf(notErased);
  }

  public void count(String name, long more) {
    if (more > 0) {
      counts.merge(name, more, Long::sum);
    }
  }

  public void leave(String description) {
    notErased.add(description);
  }
}
