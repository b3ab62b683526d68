package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The reason for which a node refused a request (RFC 9457).
 *
 * @param json the object as the node sent it
 */
public record Problem(JsonMap json) implements View {

  /** The error code, such as {@code DC-3001}. */
  public String code() {
    return json.text("code");
  }

  /** A short description, the same for all problems with this code. */
  public String title() {
    return json.text("title");
  }

  /** A description of the error, with advice. */
  public String detail() {
    return json.text("detail");
  }

  /** The position of the error in the request. */
  public Optional<String> pointer() {
    return json.findText("pointer");
  }

  /** The errors in rules and workflows. */
  public List<Diagnostic> diagnostics() {
    return json.objects("diagnostics", Diagnostic::new);
  }

  /** The HTTP status. */
  public int status() {
    return (int) json.number("status");
  }

  /** How long to wait before the next attempt; empty if the node names no time. */
  public Optional<Duration> retryAfter() {
    return json.findNumber("retry_after").stream().mapToObj(Duration::ofSeconds).findFirst();
  }

  /** Whether the node may have accepted the request nevertheless. */
  public boolean isOutcomeUnknown() {
    return json.findText("outcome").filter("unknown"::equals).isPresent();
  }
}
