package io.distric.endpoint;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.endpoint.EndpointRefusal.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides the answer to a request from the replies to its elements. Senders read only the status.
 *
 * @param replies one for each element
 */
public record ElementReplies(List<Reply> replies) {

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  public ElementReplies {
    replies = List.copyOf(replies);
  }

  /** Returns an error with status 503 for one with 429, which Alertmanager does not repeat. */
  public static Problem repeatable(Problem problem) {
    return problem.status() == TOO_MANY_REQUESTS
        ? ProblemCode.REPEAT_ENDPOINT_REQUEST.retry(
            problem.detail(), Math.max(1, problem.retryAfterSeconds()))
        : problem;
  }

  /**
   * Returns the error of the whole request: if a repetition can help any element, or if all are
   * refused for good. Otherwise each element gets its own result.
   */
  public Optional<Problem> problem() {
    List<Problem> temporary = problems(ElementReplies::isTemporary);
    if (!temporary.isEmpty()) {
      String detail =
          "%d of %d elements have no receipt, so send the request again: %s"
              .formatted(temporary.size(), replies.size(), temporary.getFirst().detail());
      int seconds = temporary.stream().mapToInt(Problem::retryAfterSeconds).reduce(1, Math::max);
      boolean untouched =
          temporary.stream().noneMatch(Problem::outcomeUnknown)
              && replies.stream().noneMatch(Receipt.class::isInstance);
      ProblemCode code = ProblemCode.REPEAT_ENDPOINT_REQUEST;
      return Optional.of(untouched ? code.retry(detail, seconds) : code.unknown(detail, seconds));
    }
    List<Problem> all = problems(_ -> true);
    if (all.isEmpty() || all.size() < replies.size()) {
      return Optional.empty();
    }
    Problem first = all.getFirst();
    return Optional.of(
        Problem.of(first.status(), first.code(), first.title(), summary(all, first.detail())));
  }

  /** Returns what the log and the metric get; empty if all elements have a receipt. */
  public Optional<EndpointRefusal> report() {
    List<Problem> temporary = problems(ElementReplies::isTemporary);
    List<Problem> refused = temporary.isEmpty() ? problems(_ -> true) : temporary;
    if (refused.isEmpty()) {
      return Optional.empty();
    }
    Problem first = refused.getFirst();
    // The details of other errors can quote values of the message.
    String cause =
        first.code().equals(ProblemCode.BAD_ENDPOINT_PAYLOAD.code())
            ? first.detail()
            : first.code() + " " + first.title();
    return Optional.of(
        new EndpointRefusal(
            temporary.isEmpty() ? Reason.BAD_ELEMENT : Reason.INCOMPLETE,
            Problem.of(first.status(), first.code(), first.title(), summary(refused, cause))));
  }

  private String summary(List<Problem> refused, String cause) {
    return "%d of %d elements were refused, the first at index %d: %s"
        .formatted(refused.size(), replies.size(), replies.indexOf(refused.getFirst()), cause);
  }

  private List<Problem> problems(Predicate<Problem> which) {
    return replies.stream()
        .filter(Problem.class::isInstance)
        .map(Problem.class::cast)
        .filter(which)
        .toList();
  }

  static boolean isTemporary(Problem problem) {
    return problem.retryAfterSeconds() > 0
        || problem.status() == TOO_MANY_REQUESTS
        || problem.status() >= SERVER_ERROR;
  }
}
