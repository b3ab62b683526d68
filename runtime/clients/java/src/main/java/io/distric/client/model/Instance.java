package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A workflow instance with its tasks.
 *
 * @param json the object as the node sent it
 */
public record Instance(JsonMap json) implements View {

  public String id() {
    return json.text("workflow_instance_id");
  }

  public String workflowId() {
    return json.text("workflow_id");
  }

  public long workflowVersion() {
    return json.number("workflow_version");
  }

  /** The latest version of its workflow; empty if the workflow was deleted. */
  public OptionalLong latestWorkflowVersion() {
    return json.findNumber("latest_workflow_version");
  }

  /** The title of the latest version of its workflow. */
  public Optional<String> workflowTitle() {
    return json.findText("workflow_title");
  }

  /** Why the instance waits or has failed. */
  public Optional<Reason> reason() {
    return json.findObject("reason").map(Reason::new);
  }

  public Status status() {
    return Status.of(json.text("status"));
  }

  /** The id of the message that started the instance. */
  public String messageId() {
    return json.text("message_id");
  }

  /** The id of the rule that started the instance. */
  public String ruleId() {
    return json.text("rule_id");
  }

  public Optional<String> parentId() {
    return json.findText("parent_instance_id");
  }

  /** The step of the parent instance that runs this one. */
  public Optional<String> parentTask() {
    return json.findText("parent_task");
  }

  public Optional<String> businessKey() {
    return json.findText("business_key");
  }

  /** The labels, sorted by their names. */
  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    json.findObject("labels")
        .ifPresent(all -> all.keySet().forEach(name -> labels.put(name, all.text(name))));
    return Collections.unmodifiableMap(labels);
  }

  /** The pause for which the instance waits. */
  public Optional<InstancePause> paused() {
    return json.findObject("paused").map(InstancePause::new);
  }

  /** The pause for which the instance waits, or why it has not started. */
  public Optional<String> waitingFor() {
    return json.findText("waiting_for");
  }

  /** The signals for which its own steps wait. */
  public List<AwaitedSignal> awaitedSignals() {
    return json.objects("awaited_signals", AwaitedSignal::new);
  }

  /** The first signals that it holds, or an instance around it, and that no step has taken. */
  public List<JsonMap> waitingSignals() {
    return json.objects("waiting_signals", it -> it);
  }

  public @Nullable Object input() {
    return json.get("input");
  }

  /** The input of the parent; null unless this is a part of a loop that waits for a signal. */
  public @Nullable Object parentInput() {
    return json.get("parent_input");
  }

  /** The inputs that were missing at the start, or had another type than the declared one. */
  public List<Violation> violations() {
    return json.objects("violations", Violation::new);
  }

  /** The first 20 different missing values and wrong types that its conditions have read. */
  public List<ConditionFault> conditionFaults() {
    return json.objects("condition_faults", ConditionFault::new);
  }

  public @Nullable Object output() {
    return json.get("output");
  }

  public Optional<Failure> error() {
    return json.findObject("error").map(Failure::new);
  }

  /**
   * Why the instance has ended; empty if it is open, has run all its steps, or is older than 3.0.0.
   */
  public Optional<EndReason> endReason() {
    return json.findObject("end_reason").map(EndReason::new);
  }

  /** The problems that remain after the end of a failed instance. */
  public List<Trouble> troubles() {
    return json.objects("troubles", Trouble::new);
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  /** When the instance ended, with any status; empty while it is open. */
  public Optional<Instant> completedAt() {
    return json.findTime("completed_at");
  }

  public List<Task> tasks() {
    return json.objects("tasks", Task::new);
  }

  /** The attempts of tasks that failed and were repeated. */
  public List<Attempt> pastAttempts() {
    return json.objects("past_attempts", Attempt::new);
  }

  /**
   * The effects that were not undone; empty in lists, and if the instance has no record of them.
   */
  public Optional<StandingEffects> standingEffects() {
    return json.findObject("standing_effects").map(StandingEffects::new);
  }

  /**
   * The standing effects whose rounds the carried values do not include; empty if there are none.
   */
  public Optional<StandingEffects> uncountedEffects() {
    return json.findObject("uncounted_effects").map(StandingEffects::new);
  }

  /** The effects that failed optional children and loops have left behind, if there are any. */
  public Optional<StandingEffects> strandedEffects() {
    return json.findObject("stranded_effects").map(StandingEffects::new);
  }

  /** In the answer to a change: the position that reads at other coordinators can wait for. */
  public Optional<String> position() {
    return json.findText("position");
  }

  /** The values of the clause {@code state}, if the answer has them. */
  public Optional<JsonMap> state() {
    return json.findObject("state");
  }

  /**
   * After a wait for the state: {@code used}, {@code unused}, {@code interrupted}, {@code timeout}
   * or {@code no_state}.
   */
  public Optional<String> waitOutcome() {
    return json.findText("wait_outcome");
  }

  /**
   * After a wait for the state, what the sender has to do: {@code done}, {@code wait}, {@code
   * resend_same_id}, {@code resend_new_id} or {@code check_effects}. Empty if the node does not
   * follow the signal.
   */
  public Optional<String> signalAdvice() {
    return json.findText("signal_advice");
  }

  /** After a wait for the state: the optional steps that have failed after the signal. */
  public List<String> failedSteps() {
    return json.texts("failed_steps");
  }

  /** After a wait for the state: the reply of the round that has taken the signal. */
  public Optional<JsonMap> signalReply() {
    return json.findObject("signal_reply");
  }

  /** After a retry or a restart: whether an earlier request has started this instance. */
  public boolean isAlreadyStarted() {
    return json.containsKey("already_started") && json.flag("already_started");
  }

  /**
   * Why an instance has ended.
   *
   * @param json the object as the node sent it
   */
  public record EndReason(JsonMap json) implements View {

    /**
     * One of {@code finish}, {@code fail}, {@code escalate}, {@code rule}, {@code client} and
     * {@code replaced}; for accidents {@code step}, {@code timeout}, {@code deadline} or {@code
     * error}.
     */
    public String kind() {
      return json.text("kind");
    }

    /** The step, the rule or the client; can be empty. */
    public String name() {
      return json.text("name");
    }

    /** Whether nobody has asked for this end. */
    public boolean accident() {
      return json.flag("accident");
    }

    /** The kind and the name as a filter takes them, such as {@code finish:declined}. */
    public String text() {
      return name().isEmpty() ? kind() : kind() + ":" + name();
    }
  }

  /**
   * Something that the end of an instance has left wrong.
   *
   * @param json the object as the node sent it
   */
  public record Trouble(JsonMap json) implements View {

    /**
     * One of {@code doubt}, {@code failed_undo}, {@code failed_handler}, {@code prevented_undo},
     * {@code effect_remains} and {@code escalated}.
     */
    public String kind() {
      return json.text("kind");
    }

    /** The place of the step, such as {@code each[3].charge}. */
    public String step() {
      return json.text("step");
    }

    /** One sentence for the operator. */
    public String text() {
      return json.text("text");
    }
  }
}
