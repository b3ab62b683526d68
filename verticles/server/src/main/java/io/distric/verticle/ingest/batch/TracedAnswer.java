package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;

/**
 * Ends the span of a message when it gets its reply.
 *
 * @param span span of the message
 * @param answer receives the reply
 */
record TracedAnswer(Span span, PendingTable.Answer answer) implements PendingTable.Answer {

  private static final int SERVER_ERROR = 500;

  /** Describes a message in its span. */
  static TracedAnswer of(Span span, PendingTable.Answer answer, String client, int length) {
    span.setAttribute("messaging.system", "distric");
    span.setAttribute("messaging.operation.name", "receive");
    span.setAttribute("messaging.operation.type", "receive");
    span.setAttribute("messaging.message.body.size", length);
    span.setAttribute("distric.client", client);
    return new TracedAnswer(span, answer);
  }

  @Override
  public boolean awaitsResults() {
    return answer.awaitsResults();
  }

  @Override
  public void reply(int item, Reply reply) {
    switch (reply) {
      case Receipt receipt -> {
        span.setAttribute("messaging.message.id", receipt.messageId());
        span.setAttribute("distric.message.accepted", receipt.accepted());
        span.setAttribute("distric.message.duplicate", receipt.duplicate());
      }
      case Problem problem -> {
        span.setAttribute("error.type", problem.code());
        if (problem.status() >= SERVER_ERROR) {
          span.setStatus(StatusCode.ERROR, problem.detail());
        }
      }
    }
    span.end();
    answer.reply(item, reply);
  }
}
