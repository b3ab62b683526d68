package io.distric.verticle.refusal;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;

/**
 * Refuses messages for their size. Three settings limit it, so each refusal names all of them.
 * Otherwise an operator would find them one restart after the other.
 */
public final class LargeMessages {

  private static final String ADVICE =
      "; for larger messages, raise ingest.messageBytesMax, http.bodyBytesMax and"
          + " replica.entryBytesMax, see docs/reference/messages.md#large-messages";

  private LargeMessages() {}

  /** Returns the error for a message or a body, with the advice behind the given reason. */
  public static Problem problem(ProblemCode code, String reason) {
    return code.problem(reason + ADVICE);
  }
}
