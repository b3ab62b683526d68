package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.verticle.refusal.RefusedException;
import java.util.UUID;

/** Reads ids in paths. */
public final class PathIds {

  /** Length of a UUID. {@link UUID#fromString} also accepts shorter texts. */
  private static final int LENGTH = 36;

  private PathIds() {}

  public static UUID parse(String text) {
    try {
      if (text.length() == LENGTH) {
        return UUID.fromString(text);
      }
    } catch (IllegalArgumentException e) {
      // Refused below, like a text of another length.
    }
    throw new RefusedException(
        ProblemCode.BAD_ID.problem(
            "'" + text + "' is not a valid id; the ids of instances and tasks are UUIDs"));
  }
}
