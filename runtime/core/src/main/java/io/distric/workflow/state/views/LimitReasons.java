package io.distric.workflow.state.views;

import io.distric.protocol.Partner;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.UrlTemplate;
import io.distric.workflow.state.collections.SortedTree;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.KeyClaims;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.UnendedAttempt;
import io.distric.workflow.state.steps.UnendedList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes the limits that are reached, each as the event for which its tasks wait.
 *
 * @param types by task type
 * @param connections by the name of the connection
 * @param partners by the partner that does not answer
 * @param claims the number of {@link KeyClaims} of each key
 * @param unended the attempts that count for limits, although the engine has given them up
 */
public record LimitReasons(
    Map<String, String> types,
    Map<String, String> connections,
    Map<Partner, String> partners,
    SortedTree<Long, Integer> claims,
    UnendedList unended) {

  /** Returns the event for which a ready task waits, or null if no limit holds it back. */
  @Nullable String of(InstanceHeader instance, PlanNode node, TaskState task) {
    for (KeyClaims.Need need : KeyClaims.needs(instance, node.ordinal(), task)) {
      if (need.room(claims) == 0) {
        return reason(need);
      }
    }
    String type = node.task().type();
    if (types.containsKey(type)) {
      return types.get(type) + counting(attempt -> attempt.type().equals(type));
    }
    String connection = instance.connection(node.ordinal(), task);
    return connections.containsKey(connection)
        ? connections.get(connection) + counting(attempt -> attempt.connection().equals(connection))
        : partners.get(instance.partner(node.ordinal(), task));
  }

  private String reason(KeyClaims.Need need) {
    Predicate<UnendedAttempt> holds = attempt -> attempt.claims().contains(need.key());
    return switch (need.kind()) {
      case CONCURRENCY ->
          "its turn: the limit of "
              + need.max()
              + " running tasks with its concurrency key is reached"
              + counting(holds);
      case EXCLUSIVE, UNDO ->
          "the end of " + oldest(holds).map(LimitReasons::describe).orElse("an earlier attempt");
      case SUSPECT ->
          "its turn among the tasks that have lost a worker together, one of which may be the"
              + " cause";
    };
  }

  private String counting(Predicate<UnendedAttempt> holds) {
    return oldest(holds).map(attempt -> ", counting " + describe(attempt)).orElse("");
  }

  private Optional<UnendedAttempt> oldest(Predicate<UnendedAttempt> holds) {
    return unended.values().stream()
        .filter(holds)
        .min(Comparator.comparingLong(UnendedAttempt::since));
  }

  private static String describe(UnendedAttempt attempt) {
    String name =
        "attempt "
            + attempt.id().attempt()
            + " of task "
            + attempt.id().task()
            + " ('"
            + attempt.step()
            + "')";
    String worker = "worker '" + attempt.worker().worker() + "'";
    if (attempt.endsByTime() && UrlTemplate.isHttp(attempt.type())) {
      return name + ", whose request can take until " + WaitingFor.time(attempt.stoppedAt());
    }
    return attempt.endsByTime()
        ? name
            + ", which the lost "
            + worker
            + " must have stopped at "
            + WaitingFor.time(attempt.stoppedAt())
        : name
            + ", which "
            + worker
            + " should have stopped at "
            + WaitingFor.time(attempt.since())
            + "; if it hangs, see 'distric task release'";
  }
}
