package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The details of a {@link BulkAction} that erases data.
 *
 * @param json the object as the node sent it
 */
public record Erasure(JsonMap json) implements View {

  /** {@code searching}, {@code cancelling}, {@code hiding}, {@code purging} or {@code purged}. */
  public String stage() {
    return json.text("stage");
  }

  /** The numbers of the things that were found, such as {@code instances} and {@code messages}. */
  public JsonMap found() {
    return json.object("found");
  }

  /** The data that the erasure leaves. */
  public List<Remainder> notErased() {
    return json.objects("not_erased", Remainder::new);
  }

  /** The coordinators that can still have the data on their disks. */
  public List<String> waitingFor() {
    return json.texts("waiting_for");
  }

  /**
   * Data of one kind that an erasure leaves.
   *
   * @param json the object as the node sent it
   */
  public record Remainder(JsonMap json) implements View {

    /** Such as {@code batch} or {@code parent}. */
    public String kind() {
      return json.text("kind");
    }

    public String message() {
      return json.text("message");
    }

    /** The number of instances; 0 for other data. */
    public long count() {
      return json.number("count");
    }

    /** The ids of some of these instances. */
    public List<String> examples() {
      return json.texts("examples");
    }
  }
}
