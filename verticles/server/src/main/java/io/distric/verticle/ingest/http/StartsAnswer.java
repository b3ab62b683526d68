package io.distric.verticle.ingest.http;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code POST /api/v1/starts}. Each start is admitted as a request of its own. Confined to
 * the context of its HTTP server.
 */
final class StartsAnswer {
  /** How long a receipt waits for the others, whose partition may have no leader. */
  private static final long LINGER_MILLIS = 250;

  private static final long NO_TIMER = -1;

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final ReceiptResponses responses;
  private final List<EnvelopedMessage> starts;
  private final @Nullable Reply[] replies;
  private int missing;
  private long timer = NO_TIMER;

  StartsAnswer(
      Vertx vertx,
      HttpServerRequest request,
      ReceiptResponses responses,
      List<EnvelopedMessage> starts) {
    this.vertx = vertx;
    this.request = request;
    this.responses = responses;
    this.starts = starts;
    replies = new Reply[starts.size()];
    missing = starts.size();
  }

  void begin(IngestParts parts) throws Refused {
    // A key can expire or be revoked while the body arrives.
    Client client = parts.gate().requireSender(parts.gate().identify(request));
    // A tracing agent or a proxy can add these. The libraries then send each start alone.
    if (request.query() != null || !MessageHeaders.of(request.headers()).isEmpty()) {
      throw new Refused(
          ProblemCode.BAD_PARAMETER.problem(
              "a list of starts takes no query, and no headers such as Idempotency-Key or"
                  + " traceparent; put the headers into each start"));
    }
    Origin origin = Origin.of(client, request);
    for (int i = 0; i < starts.size(); i++) {
      int item = i;
      EnvelopedMessage start = starts.get(item);
      Problem invalid = start.headers().problem();
      Problem refusal = invalid == null ? parts.limits().refusal(client, 1) : invalid;
      if (item == starts.size() - 1) {
        // All starts are counted, and the next reply can send the response.
        parts.limits().headers(client).forEach(request.response()::putHeader);
      }
      if (refusal != null) {
        reply(item, refusal);
        continue;
      }
      parts.meters().received(1, start.length());
      parts
          .batcher()
          .take(
              (_, reply) -> reply(item, reply),
              origin,
              start.headers(),
              start.bytes(),
              0,
              start.length());
    }
  }

  private void reply(int item, Reply reply) {
    replies[item] = reply;
    missing--;
    if (missing == 0) {
      vertx.cancelTimer(timer);
      answer();
    } else if (timer == NO_TIMER && reply instanceof Receipt) {
      timer = vertx.setTimer(LINGER_MILLIS, _ -> answer());
    }
  }

  /** Only the first call sends a response. */
  private void answer() {
    var _ =
        responses.items(
            request, replies, new ResultWait[replies.length], false, ReceiptResponses.ACCEPTED);
  }
}
