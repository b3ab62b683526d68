package io.distric.verticle.ingest.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The error of a request whose messages were all refused. */
public final class BatchRefusal {

  /** Codes of errors for unreadable messages. */
  private static final Set<String> UNREADABLE =
      Set.of(
          ProblemCode.MALFORMED_JSON.code(),
          ProblemCode.MALFORMED_MESSAGE_PACK.code(),
          ProblemCode.MALFORMED_PROTOBUF.code(),
          ProblemCode.UNKNOWN_MESSAGE_TYPE.code(),
          ProblemCode.NOT_UTF8.code(),
          ProblemCode.NOT_AN_OBJECT.code(),
          ProblemCode.DUPLICATE_KEY.code(),
          ProblemCode.TOO_DEEP.code(),
          ProblemCode.NUMBER_RANGE.code(),
          ProblemCode.MESSAGE_TOO_LARGE.code(),
          ProblemCode.MESSAGE_ID.code());

  private BatchRefusal() {}

  /**
   * The problem of the whole request, or null if each message has its own result. A request is
   * refused as a whole if no message was accepted, and each was unreadable or should be sent again.
   * So clients that look only at the status and at {@code Retry-After} notice this.
   */
  public static @Nullable Problem of(@Nullable Reply[] replies) {
    Problem first = null;
    Problem again = null;
    boolean hasBadEvent = false;
    for (Reply reply : replies) {
      switch (reply) {
        case Receipt _ -> {
          return null;
        }
        case Problem problem -> {
          first = first == null ? problem : first;
          if (problem.retryAfterSeconds() > 0) {
            // Prefers a message that may have been accepted, because the client has to know that.
            again = again == null || problem.outcomeUnknown() ? problem : again;
          } else if (problem.code().equals(ProblemCode.BAD_ENVELOPE.code())) {
            hasBadEvent = true;
          } else if (!UNREADABLE.contains(problem.code())) {
            return null;
          }
        }
        case null -> {
          return null;
        }
      }
    }
    // Invalid CloudEvents get their own results, unless the request has to be sent again.
    Problem whole = again == null && !hasBadEvent ? first : again;
    return whole == null ? null : ofAll(whole, replies.length);
  }

  private static Problem ofAll(Problem first, int size) {
    String detail =
        size == 1
            ? first.detail()
            : "none of "
                + size
                + (first.outcomeUnknown()
                    ? " messages has a receipt: "
                    : " messages was accepted: ")
                + first.detail();
    return new Problem(
        first.status(),
        first.code(),
        first.title(),
        detail,
        first.pointer(),
        first.retryAfterSeconds(),
        first.outcomeUnknown(),
        first.diagnostics());
  }
}
