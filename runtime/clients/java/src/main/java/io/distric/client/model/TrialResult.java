package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The effects that a message would have.
 *
 * @param json the object as the node sent it
 */
public record TrialResult(JsonMap json) implements View {

  public long catalogVersion() {
    return json.number("catalog_version");
  }

  /** The ids of the rules that match. */
  public List<String> matched() {
    return json.texts("matched");
  }

  /** The ids of the shadow rules that match. */
  public List<String> shadows() {
    return json.texts("shadows");
  }

  /**
   * The {@code status}, {@code code} and {@code detail} with which a node would refuse the message.
   */
  public Optional<JsonMap> refusal() {
    return json.findObject("refusal");
  }

  /** The message after the changes by rules. */
  public JsonMap message() {
    return json.object("message");
  }

  /** The workflows that would start. */
  public List<TrialStart> workflows() {
    return json.objects("workflows", TrialStart::new);
  }

  /** The fields that violate the schema of the message. */
  public List<Violation> violations() {
    return json.objects("violations", Violation::new);
  }

  /** The warnings about the rules of the trial. */
  public List<Diagnostic> diagnostics() {
    return json.objects("diagnostics", Diagnostic::new);
  }

  /** The reason for each rule. */
  public JsonMap explanation() {
    return json.object("explain");
  }
}
