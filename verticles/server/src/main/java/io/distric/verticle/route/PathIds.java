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
    if (!isValid(text)) {
      throw new RefusedException(
          ProblemCode.BAD_ID.problem(
              "'" + text + "' is not a valid id; the ids of instances and tasks are UUIDs"));
    }
    return UUID.fromString(text);
  }

  static boolean isValid(String text) {
    try {
      var _ = UUID.fromString(text);
      return text.length() == LENGTH;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
