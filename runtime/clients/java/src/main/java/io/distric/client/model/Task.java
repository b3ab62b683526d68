package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task of a workflow instance.
 *
 * @param json the object as the node sent it
 */
public record Task(JsonMap json) implements View {

  public String id() {
    return json.text("task_instance_id");
  }

  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  /** The name of the step in the workflow. */
  public String step() {
    return json.text("task_definition_id");
  }

  public String type() {
    return json.text("task_type");
  }

  public Status status() {
    return Status.of(json.text("status"));
  }

  public Optional<String> worker() {
    return json.findText("assigned_worker");
  }

  /** The name and client name of the person who has answered a wait with single sign-on. */
  public Optional<String> answeredBy() {
    return json.findText("answered_by");
  }

  public Optional<Instant> startedAt() {
    return json.findTime("started_at");
  }

  public Optional<Instant> completedAt() {
    return json.findTime("completed_at");
  }

  /** The number of the last attempt; 0 before the first one. */
  public long attempt() {
    return json.number("attempt");
  }

  /** The reason for which the task waits, such as a signal or a worker. */
  public Optional<String> waitingFor() {
    return json.findText("waiting_for");
  }

  /**
   * The input that the last attempt was sent. Null if it is unknown, and unless the task was read
   * by its id.
   */
  public @Nullable Object input() {
    return json.get("input");
  }

  public @Nullable Object result() {
    return json.get("result");
  }

  public Optional<Failure> error() {
    return json.findObject("error").map(Failure::new);
  }

  /** The last lines that the last attempt has logged. Empty in lists. */
  public List<LogLine> log() {
    return json.objects("log", LogLine::new);
  }

  /** The number of earlier lines that are not in {@link #log}. */
  public long logDropped() {
    return json.findNumber("log_dropped").orElse(0);
  }

  /** The earlier attempts that have failed. Empty unless the task was read by its id. */
  public List<Attempt> pastAttempts() {
    return json.objects("past_attempts", Attempt::new);
  }

  /**
   * A task whose hanging attempts count for no limit any longer.
   *
   * @param json the object as the node sent it
   */
  public record Released(JsonMap json) implements View {

    /** The id of the task. */
    public String id() {
      return json.text("task_instance_id");
    }

    /** The position that reads at other coordinators can wait for. */
    public String position() {
      return json.text("position");
    }
  }
}
