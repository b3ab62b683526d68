package io.distric.workflow.endings;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects the stories that break a law, and reports the shortest ones. */
final class Faults {

  private final Map<Law, List<Story>> stories = new EnumMap<>(Law.class);
  private int count;

  void add(Story story, Journal journal) {
    count++;
    if (journal.broken != null) {
      stories.computeIfAbsent(journal.broken, _ -> new ArrayList<>()).add(story);
    }
  }

  /**
   * Prints the course of each reported story. {@code -Ddistric.shown} sets their number per law.
   */
  void expectNone() {
    StringBuilder summary = new StringBuilder();
    StringBuilder shown = new StringBuilder();
    stories.forEach(
        (law, all) -> {
          summary.append(' ').append(law).append('=').append(all.size());
          all.stream()
              .sorted(Comparator.comparingInt(it -> it.toString().length()))
              .limit(Integer.getInteger("distric.shown", 1))
              .map(it -> Shrinking.of(it, smaller -> Trial.of(smaller, true).broken == law))
              .distinct()
              .forEach(
                  it -> {
                    shown.append("\n==== ").append(law).append('\n').append(it);
                    System.out.println("==== " + law + "\n" + it + Trial.of(it, true) + "\n");
                  });
        });
    if (!stories.isEmpty()) {
      fail("of " + count + " stories, these break a law:" + summary + shown);
    }
  }
}
