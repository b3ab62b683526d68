package io.distric.api;

import io.distric.codec.JsonText;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The values of the clause {@code state} of an instance.
 *
 * @param json an object; null if it could not be computed
 * @param error why it could not be computed, or null
 */
public record ShownState(byte @Nullable [] json, @Nullable String error) {

  /** Returns the state at the end of an instance; empty if its workflow declares none. */
  public static Optional<ShownState> of(InstanceRecord ended) {
    byte[] json = ended.fields().bytes(Field.STATE);
    String error = ended.fields().text(Field.STATE_ERROR);
    return json == null && error == null
        ? Optional.empty()
        : Optional.of(new ShownState(json, error));
  }

  /** Adds the state to the fields of the record of an ended instance. */
  public TaggedFields addTo(TaggedFields fields) {
    return json == null
        ? fields.with(Field.STATE_ERROR, error)
        : fields.withBytes(Field.STATE, json);
  }

  /** Writes the field {@code state} or {@code state_error} into an open object. */
  public void writeTo(JsonText out) {
    if (json == null) {
      out.name("state_error").text(error);
    } else {
      out.name("state").raw(json);
    }
  }
}
