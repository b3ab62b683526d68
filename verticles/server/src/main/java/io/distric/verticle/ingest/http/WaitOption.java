package io.distric.verticle.ingest.http;

import io.distric.api.ProblemCode;
import io.distric.config.IngestConfig;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.http.Refused;
import io.distric.verticle.http.WaitTimeout;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.route.QueryNames;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.Set;

/**
 * Query parameters for messages: {@code ?wait=result&timeout=30s}, {@code ?explain=true}.
 *
 * @param timeoutMillis maximum wait for results; 0: only for the receipt
 * @param explain true to explain the matching rules in the response
 * @param forState true to wait until an instance has used the signal of the message
 */
public record WaitOption(long timeoutMillis, boolean explain, boolean forState) {

  private static final Set<String> PARAMETERS =
      Set.of("wait", "timeout", "explain", "ticket", "content_type");
  private static final Set<String> RUN_PARAMETERS =
      Set.of("wait", "timeout", "explain", RunPath.BUSINESS_KEY);
  private static final WaitOption NONE = new WaitOption(0, false, false);

  public static WaitOption of(HttpServerRequest request, IngestConfig config) throws Refused {
    if (request.query() == null) {
      return NONE;
    }
    checkNames(request.params().names());
    Set<String> known = RunPath.workflow(request) == null ? PARAMETERS : RUN_PARAMETERS;
    QueryNames.warn(request.params().names(), known, new Warnings(request.response()));
    String wait = request.getParam("wait");
    String explain = request.getParam("explain");
    boolean explained = "true".equals(explain);
    if (explain != null && !explained && !explain.equals("false")) {
      throw bad("explain must be 'true' or 'false', not '" + explain + "'");
    }
    if (wait == null || wait.equals("accepted")) {
      return explained ? new WaitOption(0, true, false) : NONE;
    }
    if (explained) {
      throw bad("explain=true and wait=" + wait + " cannot be combined; use one of them");
    }
    boolean forState = wait.equals("state");
    if (forState && RunPath.workflow(request) != null) {
      throw bad("wait=state waits for a signal, and the start of a workflow sends none");
    }
    if (!forState && !wait.equals("result")) {
      throw bad("wait must be 'accepted', 'result' or 'state', not '" + wait + "'");
    }
    return new WaitOption(WaitTimeout.millis(request, config), false, forState);
  }

  public boolean forResult() {
    return timeoutMillis > 0 && !forState;
  }

  /** Refuses misspelt parameters. Other unknown parameters only cause a warning. */
  private static void checkNames(Set<String> names) throws Refused {
    for (String name : names) {
      if (PARAMETERS.contains(name)) {
        continue;
      }
      if (Suggestion.nearest(name, Set.of("dry_run")).isPresent()) {
        throw new Refused(
            ProblemCode.BAD_PARAMETER.at(
                "messages have no dry run; 'distric eval' shows what rules do with them", name));
      }
      Optional<String> meant = Suggestion.nearest(name, PARAMETERS);
      if (meant.isPresent()) {
        throw new Refused(
            ProblemCode.BAD_PARAMETER.at(
                "there is no parameter '%s'; did you mean %s?".formatted(name, meant.get()), name));
      }
    }
  }

  private static Refused bad(String detail) {
    return new Refused(ProblemCode.BAD_PARAMETER.problem(detail));
  }
}
