package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * The effect of a run that also looks at other messages with its business key.
 *
 * @param json the object as the node sent it
 */
public record StartReceipt(JsonMap json) implements View {

  /** The id of the workflow. */
  public String workflow() {
    return json.text("workflow_id");
  }

  /**
   * {@code started}, {@code batched}, {@code postponed}, {@code cooldown}, {@code skipped} or
   * {@code failed}.
   */
  public String status() {
    return json.text("status");
  }

  /** Whether {@code once} has stopped the start, and the key was used with another input. */
  public boolean inputDiffers() {
    return json.flag("input_differs");
  }

  /** The id of the instance that has got the input, or because of which none has started. */
  public String instance() {
    return json.text("workflow_instance_id");
  }
}
