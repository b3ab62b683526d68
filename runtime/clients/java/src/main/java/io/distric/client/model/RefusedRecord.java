package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;

/**
 * A record of a broker that the cluster has refused.
 *
 * @param json the object as the node sent it
 */
public record RefusedRecord(JsonMap json) implements View {

  public String partition() {
    return json.text("partition");
  }

  public long offset() {
    return json.number("offset");
  }

  public Instant refusedAt() {
    return json.time("refused_at");
  }

  public Failure error() {
    return new Failure(json.object("error"));
  }
}
