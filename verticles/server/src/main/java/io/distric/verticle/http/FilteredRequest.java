package io.distric.verticle.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request of a client that may not read data, for an operation whose answers can have data.
 * {@link HttpResponses} removes it.
 */
public final class FilteredRequest extends HttpServerRequestWrapper {

  private static final Logger LOG = LoggerFactory.getLogger(FilteredRequest.class);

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
              ProblemCode.UPGRADE_UNFINISHED,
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

  private final VisibleFields fields;

  /** Wraps a request whose answer may have these fields. */
  public FilteredRequest(HttpServerRequest request, VisibleFields fields) {
    super((HttpServerRequestInternal) request);
    this.fields = fields;
  }

  /** Filters a body on a worker thread, because a page can be large. Fails if it is no JSON. */
  Future<Buffer> withoutData(Buffer body) {
    return context()
        .executeBlocking(() -> Buffer.buffer(fields.filter(body.getBytes())), false)
        .onFailure(bug -> LOG.error("The answer for {} is withheld because of a bug", path(), bug));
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
