package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/** A typed view of a JSON object that a node has sent. */
public interface View {

  /**
   * Returns the whole object, also with the fields that this release of the client does not know.
   */
  JsonMap json();

  /** Returns the warnings of the node about parts of the request that had no effect. */
  default List<String> warnings() {
    return json().texts("warnings");
  }
}
