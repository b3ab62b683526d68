package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The numbers of open instances and of dead letters.
 *
 * @param json the object as the node sent it
 */
public record InstanceCounts(JsonMap json) implements View {

  public StatusCounts total() {
    return new StatusCounts(json.object("total"));
  }

  /** The numbers of each workflow that has open instances or dead letters. */
  public List<StatusCounts> workflows() {
    return json.objects("workflows", StatusCounts::new);
  }
}
