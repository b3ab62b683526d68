package io.distric.verticle.stream;

import io.distric.api.Cursor;
import io.distric.api.ProblemCode;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.RequestGate;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the subscription of a request for Server-Sent Events, or of a gRPC call. */
final class EventQuery {

  /** Header with which a client continues after the last event that it has received. */
  static final String LAST_EVENT_ID = "Last-Event-ID";

  /** Id of the subscription, which each frame contains. */
  private static final String SUBSCRIPTION = "sse";

  private static final String FROM = "from";
  private static final String FORMAT = "format";

  /** Parameters that do not select events. {@link RequestGate} has checked the ticket. */
  private static final Set<String> OTHERS = Set.of(FROM, FORMAT, "ticket");

  private EventQuery() {}

  /**
   * Reads the filter and the first event. A client that reconnects sends the same query again, so
   * that the header has priority over {@code from}.
   *
   * @param lastEventId value of the header, if the request has it
   * @throws RefusedException if a parameter or the header is invalid
   */
  static StreamRequest.Subscribe read(MultiMap query, @Nullable String lastEventId) {
    JsonObject filter = new JsonObject();
    for (String name : query.names()) {
      if (StreamRequest.FILTERS.contains(name)) {
        filter.put(name, query.get(name));
      } else if (!OTHERS.contains(name)) {
        throw unknown(name);
      }
    }
    if (lastEventId == null || lastEventId.isEmpty()) {
      return StreamRequest.subscribe(SUBSCRIPTION, filter, query.get(FROM), query.get(FORMAT));
    }
    if (Cursor.parse(lastEventId).isEmpty()) {
      throw new RefusedException(
          ProblemCode.BAD_CURSOR.problem(
              "the header Last-Event-ID must be the id of an event of this stream, not '"
                  + lastEventId
                  + "'"));
    }
    return StreamRequest.subscribe(SUBSCRIPTION, filter, lastEventId, query.get(FORMAT));
  }

  private static RefusedException unknown(String name) {
    Set<String> known = new TreeSet<>(StreamRequest.FILTERS);
    known.addAll(OTHERS);
    return RefusedException.badParameter(
        "the event stream has no parameter '%s'; %s".formatted(name, Suggestion.hint(name, known)),
        name);
  }
}
