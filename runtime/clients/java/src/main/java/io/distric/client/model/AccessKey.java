package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An access key of a client. The HTTP API calls it a token.
 *
 * @param json the object as the node sent it
 */
public record AccessKey(JsonMap json) implements View {

  public String id() {
    return json.text("token_id");
  }

  public String client() {
    return json.text("client");
  }

  /** The namespace to which the key belongs. */
  public String namespace() {
    return json.findText("namespace").orElse(Namespace.DEFAULT);
  }

  public List<String> roles() {
    return json.texts("roles");
  }

  /** The limits of the key. */
  public KeyScope scope() {
    return json.findObject("scope").map(KeyScope::of).orElse(KeyScope.NONE);
  }

  /** Returns whether it may not read data, such as inputs, results and error texts. */
  public boolean hidesData() {
    return KeyScope.hidesData(json);
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  public Optional<Instant> expiresAt() {
    return json.findTime("expires_at");
  }

  /** The last use, to the hour. */
  public Optional<Instant> usedAt() {
    return json.findTime("used_at");
  }

  /** The key itself. Only the answer that creates it has it. */
  public Optional<String> secret() {
    return json.findText("key");
  }

  /** Leaves out the secret, so that logs do not get it. */
  @Override
  public String toString() {
    return "AccessKey[" + json.get("token_id") + "]";
  }
}
