package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An action on all instances that match a filter, with its progress.
 *
 * @param json the object as the node sent it
 */
public record BulkAction(JsonMap json) implements View {
  public String id() {
    return json.text("bulk_action_id");
  }

  /** Such as {@code cancel}. */
  public String action() {
    return json.text("action");
  }

  public boolean isDryRun() {
    return json.flag("dry_run");
  }

  /** {@code running}, {@code completed}, {@code stopped} or {@code failed}. */
  public String status() {
    return json.text("status");
  }

  /** When the action ended; empty while it runs. */
  public Optional<Instant> endedAt() {
    return json.findTime("ended_at");
  }

  /** The client that has started the action. */
  public String createdBy() {
    return json.text("created_by");
  }

  /** The client that has asked to stop the action. */
  public Optional<String> stoppedBy() {
    return json.findText("stopped_by");
  }

  /** Why the action waits, or has ended early. */
  public Optional<String> message() {
    return json.findText("message");
  }

  /** The number of instances that matched at the start; empty until they are counted. */
  public OptionalLong total() {
    return json.findNumber("total");
  }

  /** The number of instances that were changed, or that a dry run would change. */
  public long done() {
    return json.number("done");
  }

  /** The number of instances that a cancellation makes dead letters. They are not {@link #done}. */
  public long deadLetters() {
    return json.containsKey("dead_letters") ? json.number("dead_letters") : 0;
  }

  /** The number of cancelled instances whose end the action has not seen. They are not done. */
  public long undoing() {
    return json.findNumber("undoing").orElse(0);
  }

  /** The number of instances that needed no change. */
  public long unchanged() {
    return json.number("unchanged");
  }

  public long refused() {
    return json.number("refused");
  }

  /** The instances whose outcome was not known when the action stopped or failed. */
  public List<String> unknown() {
    return json.texts("unknown");
  }

  /** The causes of refusals, the most frequent first. */
  public List<Refusal> refusals() {
    return json.objects("refusals", Refusal::new);
  }

  /** The details of the action {@code erase}; empty for other actions. */
  public Optional<Erasure> erasure() {
    return json.findObject("erasure").map(Erasure::new);
  }

  /**
   * The effects of the dry run of a move; else the values that moves and retries change or lose.
   */
  public List<Effect> effects() {
    return json.objects("effects", Effect::new);
  }

  /**
   * The instances that were refused for one cause.
   *
   * @param json the object as the node sent it
   */
  public record Refusal(JsonMap json) implements View {
    public String code() {
      return json.text("code");
    }

    public String message() {
      return json.text("message");
    }

    public long count() {
      return json.number("count");
    }

    /** The ids of some of these instances. */
    public List<String> examples() {
      return json.texts("examples");
    }
  }

  /**
   * The instances on which a move has one effect.
   *
   * @param json the object as the node sent it
   */
  public record Effect(JsonMap json) implements View {
    /** Such as {@code start}, {@code skip} or {@code timer}. */
    public String kind() {
      return json.text("kind");
    }

    public Optional<String> step() {
      return json.findText("step");
    }

    public long count() {
      return json.number("count");
    }

    /** The ids of some of these instances. */
    public List<String> examples() {
      return json.texts("examples");
    }
  }
}
