package io.distric.workflow.decide.pauses;

import io.distric.command.EngineFeature;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Passes the {@link PauseMark} of a started instance on to those that wait for its business key. A
 * queue can be long, so it is reviewed only if the pause in front of it may have changed.
 */
public record PausedQueues(EngineState state) {
  /** Number of started instances whose marks count; the highest value of {@code parallel}. */
  private static final int STARTED_MAX = 1000;

  /** Returns the started instances for which an instance waits. */
  public List<InstanceHeader> ahead(InstanceState instance) {
    return instance.phase == Phase.QUEUED && applies(instance.header)
        ? state.keys.started(instance.header, STARTED_MAX)
        : List.of();
  }

  /** Returns the first mark among the instances {@link #ahead}, or null. */
  public @Nullable PauseMark markAhead(InstanceState instance) {
    return ahead(instance).stream()
        .map(it -> it.pause)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns the instances to review when one gets another mark, or loses its mark. */
  List<UUID> affectedByMark(InstanceState instance, @Nullable PauseMark mark) {
    InstanceHeader header = instance.header;
    if (!applies(header)
        || !hasStarted(instance.phase)
        || Objects.equals(cause(header.pause), cause(mark))
        || state.keys.queued(header, 1).isEmpty()) {
      return List.of();
    }
    for (InstanceHeader other : state.keys.started(header, STARTED_MAX)) {
      if (other.sequence < header.sequence && other.pause != null) {
        return List.of();
      }
      // The instance has left the queue, and drops the mark that it had from the other one.
      if (mark == null
          && other.sequence != header.sequence
          && Objects.equals(cause(other.pause), cause(header.pause))) {
        return List.of();
      }
    }
    return state.keys.queued(header, Integer.MAX_VALUE);
  }

  /**
   * Returns the instances to review when one with a mark ends, or starts although it is stopped.
   */
  List<UUID> affectedBy(InstanceDraft draft) {
    InstanceState before = draft.before();
    if (before == null || draft.header().pause == null || !applies(draft.header())) {
      return List.of();
    }
    boolean changes =
        hasStarted(before.phase)
            ? draft.isGone()
            : draft.header().isStopped() && hasStarted(draft.phase()) && !draft.isGone();
    return changes ? state.keys.queued(draft.header(), Integer.MAX_VALUE) : List.of();
  }

  private boolean applies(InstanceHeader header) {
    return header.start.key() != null && state.has(EngineFeature.PAUSED_QUEUES);
  }

  private static boolean hasStarted(Phase phase) {
    return phase != Phase.QUEUED && phase != Phase.DELAYED;
  }

  private static Pause.@Nullable Target cause(@Nullable PauseMark mark) {
    return mark == null ? null : mark.cause();
  }
}
