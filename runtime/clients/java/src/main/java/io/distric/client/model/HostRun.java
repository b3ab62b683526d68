package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The start of a command on many hosts.
 *
 * @param json all fields
 */
public record HostRun(JsonMap json) implements View {

  /** The instance; empty in a dry run, or if no host can run the command. */
  public Optional<String> instanceId() {
    return json.findText("workflow_instance_id");
  }

  /** The cursor after which the event stream has the results. */
  public String cursor() {
    return json.text("cursor");
  }

  /** The number of hosts in each wave. */
  public long waveSize() {
    return json.number("wave_size");
  }

  /** The hosts that get the command, in their order. */
  public List<String> hosts() {
    return json.texts("hosts");
  }

  /** The selected hosts that are not connected. */
  public List<String> absent() {
    return json.texts("absent");
  }

  /** The selected hosts that do not offer the command. */
  public List<String> withoutCommand() {
    return json.texts("without_command");
  }
}
