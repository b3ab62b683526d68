package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A worker that is connected to a coordinator.
 *
 * @param json the object as the node sent it
 */
public record Worker(JsonMap json) implements View {

  public String name() {
    return json.text("worker");
  }

  /** The name of its machine, or else its address; empty if the coordinator knows neither. */
  public Optional<String> hostName() {
    return json.findText("host_name").filter(name -> !name.isEmpty());
  }

  /** The version of DistriC or of the worker's library; empty if it reports none. */
  public Optional<String> version() {
    return json.findText("version").filter(version -> !version.isEmpty());
  }

  /** The number of instances; empty if the worker cannot be scaled. */
  public OptionalLong instances() {
    return json.findNumber("instances");
  }

  /** How many tasks the worker can run at once. */
  public long slots() {
    return json.number("slots");
  }

  public long running() {
    return json.number("running");
  }

  /** Whether the worker gets no new tasks, because the coordinator receives nothing from it. */
  public boolean silent() {
    return json.flag("silent");
  }

  /** How many of the running tasks ignore their cancellation or time limit. */
  public long stuck() {
    return json.findNumber("stuck").orElse(0);
  }

  /** The labels by which tasks choose workers, sorted by their names. */
  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    json.findObject("labels")
        .ifPresent(all -> all.keySet().forEach(name -> labels.put(name, all.text(name))));
    return labels;
  }

  public List<String> taskTypes() {
    return json.texts("task_types");
  }

  /** The name in the certificate with which the worker has connected; empty without TLS. */
  public Optional<String> certificate() {
    return json.findText("certificate");
  }

  /** Whether its certificate fixes its name, labels and task types. */
  public boolean agent() {
    return json.flag("agent");
  }

  /**
   * The revocation of the certificates with one name.
   *
   * @param json the object as the node sent it
   */
  public record Revocation(JsonMap json) implements View {

    public String certificate() {
      return json.text("certificate");
    }

    /** Certificates that were issued until this time are invalid. */
    public Instant issuedUntil() {
      return Instant.parse(json.text("issued_until"));
    }

    /** Whether the coordinator knows the name as that of an agent. */
    public boolean agent() {
      return json.flag("agent");
    }
  }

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
}
