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

  /** {@code catalog}, {@code keys} or {@code action}. */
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

  /**
   * The text that the {@link #hash} covers. It differs from {@link #what} while this has a {@link
   * #sealedText}.
   */
  public String sealedWhat() {
    return json.findText("sealed_what").orElseGet(this::what);
  }

  /**
   * The part of {@link #what} that can be erased, such as the reason of a cancellation; empty if
   * there is none, or if it was erased.
   */
  public Optional<String> sealedText() {
    return json.findText("sealed_text");
  }

  /**
   * The salt of the seal by which the hash covers the {@link #details} or the {@link #sealedText}.
   */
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
