package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A change of the catalog that a second person has to approve.
 *
 * @param json the object as the node sent it
 */
public record Proposal(JsonMap json) implements View {

  public long id() {
    return json.number("proposal_id");
  }

  /** The state, such as {@code open} or {@code approved}. */
  public String status() {
    return json.text("status");
  }

  public String who() {
    return json.text("who");
  }

  public String what() {
    return json.text("what");
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  public Instant expiresAt() {
    return json.time("expires_at");
  }

  public Optional<String> decidedBy() {
    return json.findText("decided_by");
  }

  public Optional<String> comment() {
    return json.findText("comment");
  }

  /** The items that have changed since the proposal, so that it cannot be approved. */
  public List<String> outdated() {
    return json.texts("outdated");
  }

  /** The items that the proposal changes, as they are. */
  public Optional<JsonMap> before() {
    return json.findObject("before");
  }

  /** The items that the proposal changes, as they will be. */
  public Optional<JsonMap> after() {
    return json.findObject("after");
  }

  /** The proposed items in the rule language. Empty above 1 MiB, or if they are not kept. */
  public Optional<String> afterSource() {
    return json.findText("after_source");
  }

  /** For each descriptor set: {@code added}, {@code changed} or {@code removed}. */
  public JsonMap descriptors() {
    return json.object("descriptors");
  }
}
