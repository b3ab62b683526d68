package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * The notice that the node does not have the events between two cursors.
 *
 * @param json the object as the node sent it
 */
public record Gap(JsonMap json) implements StreamItem {

  public String from() {
    return json.text("from");
  }

  public String to() {
    return json.text("to");
  }
}
