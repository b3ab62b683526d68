package io.distric.verticle.authoring;

import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.Matcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the messages that windows in memory did not count. Confined to one thread. */
public final class WindowGaps {

  private final Matcher matcher;
  private final LocalWindows windows;
  private final MessageCount late = new MessageCount();
  private final Map<String, MessageCount> withoutKey = new TreeMap<>();
  private final Map<String, MessageCount> withoutTime = new TreeMap<>();

  /** The windows of {@link #withoutTime} whose counted values rules have seen. */
  private final Set<String> usedWithoutTime = new TreeSet<>();

  private long messages;

  public WindowGaps(Matcher matcher, LocalWindows windows) {
    this.matcher = matcher;
    this.windows = windows;
  }

  /**
   * Looks at the message that the windows have just counted.
   *
   * @param known the windows whose values the message has from elsewhere
   */
  public void add(String name, Predicate<String> known) {
    messages++;
    if (windows.wasLate()) {
      late.add(name);
    }
    for (String window : windows.withoutTime()) {
      withoutTime.computeIfAbsent(window, _ -> new MessageCount()).add(name);
      if (!known.test(window)) {
        usedWithoutTime.add(window);
      }
    }
    for (String window : windows.withoutKey()) {
      MessageCount count = withoutKey.computeIfAbsent(window, _ -> new MessageCount());
      if (!known.test(window)) {
        count.add(name);
      }
    }
  }

  /** Whether a message was older than its whole window. */
  public boolean hasLateMessages() {
    return late.count() > 0;
  }

  /** Returns a sentence for each kind of gap. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    late.report("were older than their whole window and were not counted", notes);
    withoutKey.forEach(
        (name, count) -> count.report("had no key for window '" + name + "'", notes));
    usedWithoutTime.forEach(
        name ->
            Objects.requireNonNull(withoutTime.get(name))
                .report(
                    "counted at their receipt in window '%s', because their 'time' was missing, in the future or older than 'late'"
                        .formatted(name),
                    notes));
    return notes;
  }

  /** Returns a sentence for each window whose schema or condition no message had. */
  List<String> unused(Predicate<String> counted) {
    return matcher.windows().shapes().stream()
        .filter(it -> counted.test(it.name()))
        .filter(it -> messages > 0 && !windows.hasCounted(it) && !withoutKey.containsKey(it.name()))
        .map(
            it -> "window '%s' counted no message; check its 'on' and 'where'".formatted(it.name()))
        .toList();
  }
}
