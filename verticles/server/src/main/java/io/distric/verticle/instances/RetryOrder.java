package io.distric.verticle.instances;

import io.distric.command.KeyLimit;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.views.DeadLetter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Orders the retries of several dead letters. The first retry that reaches a free business key
 * starts at once, so those of one key must be sent one after the other, the oldest first.
 */
public final class RetryOrder {
  private static final int STEP = 1000;

  private RetryOrder() {}

  /**
   * Returns the dead letters that were created after one, the oldest first. Reads in steps, so that
   * a search does not delay the log entries.
   */
  public static Stream<DeadLetter> oldest(DeadLetter.Creation after, InstanceQueries queries) {
    return Stream.iterate(
            queries.oldestDeadLetters(after, STEP),
            step -> !step.isEmpty(),
            step -> queries.oldestDeadLetters(step.getLast().creation(), STEP))
        .flatMap(List::stream);
  }

  /** Divides instances into groups. Each group has an order, and is independent of the others. */
  public static List<List<UUID>> groups(Collection<UUID> ids, InstanceQueries queries) {
    List<List<UUID>> alone = new ArrayList<>();
    List<DeadLetter> limited = new ArrayList<>();
    for (UUID id : ids) {
      queries
          .deadLetter(id)
          .filter(it -> it.businessKey() != null && KeyLimit.of(it.fields()) != null)
          .ifPresentOrElse(limited::add, () -> alone.add(List.of(id)));
    }
    limited.sort(Comparator.comparing(DeadLetter::creation));
    Map<String, List<UUID>> byKey = new LinkedHashMap<>();
    for (DeadLetter letter : limited) {
      String key = letter.workflow() + '\n' + letter.businessKey();
      byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(letter.instance());
    }
    return Stream.concat(alone.stream(), byKey.values().stream()).toList();
  }
}
