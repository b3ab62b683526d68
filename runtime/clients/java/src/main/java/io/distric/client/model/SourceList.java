package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The brokers from which a node reads messages.
 *
 * @param json the object as the node sent it
 */
public record SourceList(JsonMap json) implements View {

  public List<Source> sources() {
    return json.objects("sources", Source::new);
  }

  /** The last records that the cluster has refused. */
  public List<RefusedRecord> refused() {
    return json.objects("refused", RefusedRecord::new);
  }
}
