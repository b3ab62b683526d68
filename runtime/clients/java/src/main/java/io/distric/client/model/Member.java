package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * A member of a cluster.
 *
 * @param json the object as the node sent it
 */
public record Member(JsonMap json) implements View {

  public String id() {
    return json.text("node_id");
  }

  public String type() {
    return json.text("node_type");
  }

  public String address() {
    return json.text("address");
  }

  /** The name of its machine, or else its address; empty if the coordinator knows neither. */
  public Optional<String> hostName() {
    return json.findText("host_name").filter(name -> !name.isEmpty());
  }

  /** When its TLS certificate expires; empty without TLS, or if it is not connected. */
  public Optional<Instant> certificateExpiresAt() {
    return json.findTime("certificate_expires_at");
  }

  /** {@code active}, {@code suspected} or {@code failed}. */
  public String status() {
    return json.text("status");
  }

  public Instant lastSeen() {
    return json.time("last_seen");
  }

  public String zone() {
    return json.text("zone");
  }

  public String version() {
    return json.text("version");
  }

  public JsonMap labels() {
    return json.object("labels");
  }
}
