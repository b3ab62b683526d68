package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The data that the coordinators have of a namespace.
 *
 * @param json the object as the node sent it
 */
public record NamespaceCopies(JsonMap json) implements View {

  public List<Copy> copies() {
    return json.objects("copies", Copy::new);
  }

  /** The node ids of its coordinators that do not answer. */
  public List<String> unreachable() {
    return json.texts("unreachable");
  }

  /**
   * The data of one coordinator.
   *
   * @param json the object as the node sent it
   */
  public record Copy(JsonMap json) implements View {

    public String coordinator() {
      return json.text("coordinator");
    }

    /** Why the namespace cannot be recovered from this copy; empty if it can. */
    public Optional<String> unusable() {
      return json.findText("unusable");
    }

    /** Whether all logs of the namespace have a leader at this coordinator. */
    public boolean works() {
      return json.flag("works");
    }

    /** When it last worked there; empty if not since the start of the coordinator. */
    public Optional<Instant> workedAt() {
      return json.findTime("worked_at");
    }

    /** The signs that the copy lacks acknowledged data. */
    @Override
    public List<String> warnings() {
      return json.texts("warnings");
    }
  }
}
