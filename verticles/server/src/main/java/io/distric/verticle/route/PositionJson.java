package io.distric.verticle.route;

import io.distric.codec.JsonText;
import java.util.Arrays;

/** Adds the position of a change to the answer of a command. */
public final class PositionJson {

  private PositionJson() {}

  /**
   * Returns an object with the further field {@code position}.
   *
   * @param object a complete JSON object with at least one field
   */
  public static JsonText add(JsonText object, String position) {
    return join(object, new JsonText(64).object().name("position").text(position).endObject());
  }

  /** Returns an object with the fields of two complete objects, each with at least one field. */
  public static JsonText join(JsonText object, JsonText more) {
    byte[] field = more.toBytes();
    // The two braces between the objects become one comma.
    field[0] = ',';
    int end = object.size() - 1;
    byte[] joined = Arrays.copyOf(object.array(), end + field.length);
    System.arraycopy(field, 0, joined, end, field.length);
    return new JsonText(joined.length).raw(joined);
  }
}
