package io.distric.workflow.endings;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the stories that break a law, and reports the shortest ones. */
final class Faults {

  private static final Set<Law> OF_TWINS =
      Set.of(Law.WRAPPING_MATTERS, Law.DELAY_MATTERS, Law.RESTART_MATTERS);

  private final Map<Law, List<Fault>> faults = new EnumMap<>(Law.class);

  private record Fault(Story story, Journal journal) {}

  void add(Story story, Journal journal) {
    if (journal.broken != null) {
      faults.computeIfAbsent(journal.broken, _ -> new ArrayList<>()).add(new Fault(story, journal));
    }
  }

  /**
   * Shrinks a story for each broken law, and prints it with its course. {@code -Ddistric.shown}
   * sets another number of stories.
   */
  void expectNone() {
    if (faults.isEmpty()) {
      return;
    }
    StringBuilder text = new StringBuilder("broken laws:");
    faults.forEach((law, all) -> text.append(' ').append(law).append('=').append(all.size()));
    System.out.println(text);
    for (Map.Entry<Law, List<Fault>> entry : faults.entrySet()) {
      Law law = entry.getKey();
      entry.getValue().stream()
          .map(Fault::story)
          .sorted(Comparator.comparingInt(it -> it.toString().length()))
          .limit(Integer.getInteger("distric.shown", 1))
          .map(it -> Shrinking.of(it, smaller -> breaking(smaller, law) != null))
          .distinct()
          .forEach(
              it -> {
                text.append("\n==== ").append(law).append('\n').append(it);
                System.out.println("==== " + law + "\n" + it + breaking(it, law) + "\n");
              });
    }
    fail(text.toString());
  }

  /** Returns the course of a story if it breaks a law, and else null. */
  private static @Nullable Journal breaking(Story story, Law law) {
    if (OF_TWINS.contains(law)) {
      List<Fault> found = Trial.of(story).faults.get(law);
      return found == null ? null : found.getFirst().journal;
    }
    Journal journal = Play.of(new Workflows(story.main()), story.cues(), true).journal;
    return journal.broken == law ? journal : null;
  }
}
