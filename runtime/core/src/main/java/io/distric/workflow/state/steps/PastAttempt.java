package io.distric.workflow.state.steps;

import io.distric.api.ErrorFields;
import io.distric.api.Event;
import io.distric.codec.JsonText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a task that failed and was followed by another one.
 *
 * @param attempt number of the attempt, from 1
 * @param worker id of the worker's node
 * @param startedAt start in milliseconds since the epoch
 * @param endedAt end in milliseconds since the epoch
 * @param error failure of the attempt, with a shortened message
 */
public record PastAttempt(
    String step, int attempt, String worker, long startedAt, long endedAt, Event.Failure error) {

  /** Maximum number of past attempts that an instance keeps. The oldest are removed. */
  public static final int KEPT_MAX = 50;

  private static final int MESSAGE_MAX = 300;

  /** Maximum size of the body of an error as JSON. A larger one is not kept. */
  private static final int BODY_BYTES_MAX = 2 << 10;

  private static final long OVERHEAD = 100;

  /** Adds the last attempt of a task to a list. Returns the same list if the task never started. */
  static List<PastAttempt> add(
      List<PastAttempt> past, String step, TaskState task, long now, Event.Failure error) {
    WorkerRef worker = task.worker();
    if (worker == null || task.attempt() == 0) {
      return past;
    }
    String shown = shortened(error.message());
    List<PastAttempt> more =
        new ArrayList<>(past.subList(Math.max(0, past.size() - KEPT_MAX + 1), past.size()));
    more.add(
        new PastAttempt(
            step,
            task.attempt(),
            worker.worker(),
            task.startedAt(),
            now,
            new Event.Failure(
                error.code(), shown, ErrorFields.reduced(error.details(), BODY_BYTES_MAX))));
    return List.copyOf(more);
  }

  /** Half of a surrogate pair becomes a question mark, which is also what a snapshot has for it. */
  private static String shortened(String message) {
    if (message.length() <= MESSAGE_MAX) {
      return message;
    }
    return Character.isHighSurrogate(message.charAt(MESSAGE_MAX - 1))
        ? message.substring(0, MESSAGE_MAX - 1) + "?…"
        : message.substring(0, MESSAGE_MAX) + "…";
  }

  long bytes() {
    return OVERHEAD + error.message().length() + error.details().length();
  }

  /** Returns the attempts as a JSON list, or null if there are none. */
  public static @Nullable String toText(List<PastAttempt> attempts) {
    if (attempts.isEmpty()) {
      return null;
    }
    JsonText out = new JsonText(256).list();
    for (PastAttempt past : attempts) {
      out.object();
      out.name("task_definition_id").text(past.step);
      out.name("attempt").number(past.attempt);
      out.name("assigned_worker").text(past.worker);
      out.name("started_at").time(past.startedAt);
      out.name("completed_at").time(past.endedAt);
      out.name("error").object().name("code").text(past.error.code());
      out.name("message").text(past.error.message());
      ErrorFields.write(out, past.error);
      out.endObject().endObject();
    }
    return out.endList().toString();
  }
}
