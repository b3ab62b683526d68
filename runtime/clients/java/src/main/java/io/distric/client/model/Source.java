package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * A broker from which a node reads messages.
 *
 * @param json the object as the node sent it
 */
public record Source(JsonMap json) implements View {

  public String name() {
    return json.text("name");
  }

  public String state() {
    return json.text("state");
  }

  /** The number of records that are still to be read. */
  public long lag() {
    return json.number("lag");
  }
}
