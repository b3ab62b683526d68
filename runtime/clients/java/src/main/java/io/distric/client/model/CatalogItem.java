package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule, workflow, schedule or descriptor set. {@link #json()} has its definition.
 *
 * @param json the object as the node sent it
 */
public record CatalogItem(JsonMap json) implements View {

  public String id() {
    return Stream.of("rule_id", "workflow_id", "schedule_id", "descriptor_id")
        .flatMap(field -> json.findText(field).stream())
        .findFirst()
        .orElseGet(() -> json.text("id"));
  }

  /** The version of this item, for conditional changes. */
  public long version() {
    return json.number("version");
  }

  /** Where the item was defined, such as {@code api}. */
  public String origin() {
    return json.text("origin");
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  public Instant updatedAt() {
    return json.time("updated_at");
  }

  /** For a schedule that was read: the last planned time at which it started its workflow. */
  public Optional<Instant> lastRun() {
    return json.findTime("last_run");
  }

  /** For a schedule that was read: the number of planned times that started no instance. */
  public long skippedRuns() {
    return json.containsKey("skipped_runs") ? json.number("skipped_runs") : 0;
  }

  /** For a schedule that was read: its pause. */
  public Optional<Pause> pause() {
    return json.findObject("pause").map(Pause::new);
  }

  /** The warnings about the definition. */
  public List<Diagnostic> diagnostics() {
    return json.objects("diagnostics", Diagnostic::new);
  }

  /** The types of Protobuf messages in a descriptor set. */
  public List<String> messageTypes() {
    return json.texts("messages");
  }
}
