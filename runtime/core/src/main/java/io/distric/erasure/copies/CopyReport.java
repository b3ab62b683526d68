package io.distric.erasure.copies;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** The copies that an erasure has found outside of the partitions. Not thread-safe. */
public final class CopyReport {

  private final SequencedMap<String, Long> counts = new LinkedHashMap<>();
  private final Set<String> places = new LinkedHashSet<>();
  private final List<String> notErased = new ArrayList<>();

  /** Returns the numbers above 0 by their names in the API, such as {@code live_rows}. */
  public SequencedMap<String, Long> counts() {
    return Collections.unmodifiableSequencedMap(counts);
  }

  /** Returns the windows and tables with data of the subject, such as {@code table 'blocked'}. */
  public List<String> places() {
    return List.copyOf(places);
  }

  /** Returns a sentence for each kind of data that stays. */
  public List<String> notErased() {
    return List.copyOf(notErased);
  }

  public void count(String name, long more) {
    if (more > 0) {
      counts.merge(name, more, Long::sum);
    }
  }

  void place(String place) {
    places.add(place);
  }

  public void leave(String sentence) {
    notErased.add(sentence);
  }
}
