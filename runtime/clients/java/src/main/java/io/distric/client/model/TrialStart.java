package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * A workflow that a message would start.
 *
 * @param json the object as the node sent it
 */
public record TrialStart(JsonMap json) implements View {

  public String ruleId() {
    return json.text("rule_id");
  }

  public String workflowId() {
    return json.text("workflow_id");
  }

  public Optional<String> businessKey() {
    return json.findText("business_key");
  }

  public JsonMap input() {
    return json.object("input");
  }
}
