package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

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

  public List<Partition> partitions() {
    return json.objects("partitions", Partition::new);
  }

  /**
   * A partition of a Kafka topic that a node has to read.
   *
   * @param json the object as the node sent it
   */
  public record Partition(JsonMap json) implements View {

    public String partition() {
      return json.text("partition");
    }

    /** The first record that was not processed; -1 if reading has not begun. */
    public long offset() {
      return json.number("offset");
    }

    public long lag() {
      return json.number("lag");
    }

    /** The word {@code reads}, or why the partition is not read. */
    public String state() {
      return json.text("state");
    }
  }
}
