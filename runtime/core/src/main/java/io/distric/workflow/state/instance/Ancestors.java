package io.distric.workflow.state.instance;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The ids of the workflow instances that contain a child workflow, in the fields of the child. */
public final class Ancestors {

  private static final int ID_BYTES = 2 * Long.BYTES;

  private Ancestors() {}

  /** Adds the parent of a child to the fields that the child has inherited. */
  public static TaggedFields with(TaggedFields fields, UUID parent) {
    byte[] outer = Objects.requireNonNullElse(fields.bytes(Field.ANCESTORS), new byte[0]);
    ByteBuffer all = ByteBuffer.allocate(outer.length + ID_BYTES).put(outer);
    all.putLong(parent.getMostSignificantBits()).putLong(parent.getLeastSignificantBits());
    return fields.withBytes(Field.ANCESTORS, all.array());
  }

  /** Returns the ids, the outermost one first. */
  public static List<UUID> of(TaggedFields fields) {
    byte[] stored = fields.bytes(Field.ANCESTORS);
    if (stored == null) {
      return List.of();
    }
    List<UUID> ids = new ArrayList<>();
    ByteBuffer all = ByteBuffer.wrap(stored);
    while (all.remaining() >= ID_BYTES) {
      ids.add(new UUID(all.getLong(), all.getLong()));
    }
    return List.copyOf(ids);
  }
}
