package io.distric.verticle.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.vertx.Requests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the data from the answer to one request. {@link HttpResponses} applies it.
 *
 * @param fields the fields that the answer may have
 */
public record AnswerFilter(Vertx vertx, VisibleFields fields) {

  private static final Logger LOG = LoggerFactory.getLogger(AnswerFilter.class);

  /** Errors whose texts describe only the request, the catalog or the node. */
  private static final Set<String> WITHOUT_DATA =
      Stream.of(
              ProblemCode.MALFORMED_JSON,
              ProblemCode.BODY_TOO_LARGE,
              ProblemCode.OVERLOADED,
              ProblemCode.OUTCOME_UNKNOWN,
              ProblemCode.ITEM_NOT_FOUND,
              ProblemCode.VERSION_NOT_FOUND,
              ProblemCode.CATALOG_UNAVAILABLE,
              ProblemCode.INSTANCE_NOT_FOUND,
              ProblemCode.TASK_NOT_FOUND,
              ProblemCode.BULK_ACTION_NOT_FOUND,
              ProblemCode.WEBHOOK_NOT_FOUND,
              ProblemCode.NOT_PAUSED,
              ProblemCode.BAD_STATUS,
              ProblemCode.BAD_PAGE,
              ProblemCode.BAD_ID,
              ProblemCode.BAD_PARAMETER,
              ProblemCode.NOT_READY,
              ProblemCode.DISK_FULL,
              ProblemCode.ROLE_MISSING,
              ProblemCode.OUTSIDE_OF_SCOPE,
              ProblemCode.DATA_HIDDEN,
              ProblemCode.INTERNAL)
          .map(ProblemCode::code)
          .collect(Collectors.toUnmodifiableSet());

  /** Returns a request whose answer passes this filter. */
  public HttpServerRequest attachTo(HttpServerRequest request) {
    return Requests.withNote(request, this);
  }

  /** Returns the filter of a request, or null if its answer can have data. */
  public static @Nullable AnswerFilter of(HttpServerRequest request) {
    return Requests.noteOf(request) instanceof AnswerFilter filter ? filter : null;
  }

  /** Filters a body on a worker thread, because a page can be large. Fails if it is no JSON. */
  Future<Buffer> withoutData(Buffer body) {
    return vertx
        .executeBlocking(() -> fields.filter(body.getBytes()), false)
        .map(shown -> Buffer.buffer(Objects.requireNonNull(shown)))
        .onFailure(bug -> LOG.error("An answer is withheld because of a bug", bug));
  }

  /** Returns an error with only its code and title, unless its text cannot have data. */
  static Problem withoutData(Problem problem) {
    if (WITHOUT_DATA.contains(problem.code())) {
      return problem;
    }
    return new Problem(
        problem.status(),
        problem.code(),
        problem.title(),
        "%s; the details are hidden, because you may not read data. See distric help %s"
            .formatted(problem.title(), problem.code()),
        "",
        problem.retryAfterSeconds(),
        problem.outcomeUnknown(),
        List.of());
  }
}
