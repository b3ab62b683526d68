package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * A record of the audit log.
 *
 * @param json the object as the node sent it
 */
public record AuditEntry(JsonMap json) implements View {

  public long number() {
    return json.number("number");
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  /** {@code catalog}, {@code keys} or {@code action}; empty if the node is of an older release. */
  public Optional<String> kind() {
    return json.findText("kind");
  }

  /** The namespace that the change concerns. */
  public String namespace() {
    return json.findText("namespace").orElse(Namespace.DEFAULT);
  }

  public String who() {
    return json.text("who");
  }

  public String what() {
    return json.text("what");
  }

  /**
   * The values that can be erased, such as a filter or the payload of an answer; empty if there are
   * none, or if they were erased.
   */
  public Optional<String> details() {
    return json.findText("details");
  }

  /** The salt of the seal by which {@link #what} covers the {@link #details}. */
  public Optional<String> detailsSalt() {
    return json.findText("details_salt");
  }

  /** The address of the request. */
  public String from() {
    return json.text("from");
  }

  public long catalogVersion() {
    return json.number("catalog_version");
  }

  /** The hash of the catalog. */
  public String root() {
    return json.text("root");
  }

  public String previousHash() {
    return json.text("audit_previous");
  }

  public String hash() {
    return json.text("audit_hash");
  }
}
