package io.distric.verticle.ingest.http;

import io.distric.api.Problem;
import io.distric.api.ProblemJson;
import io.distric.api.Receipt;
import io.distric.api.ReceiptJson;
import io.distric.api.Reply;
import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.body.CloudEvent;
import io.distric.verticle.instances.StateWaits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes receipts and results as HTTP responses. Confined to the context of the HTTP server,
 * because it reuses its buffer.
 */
public final class ReceiptResponses {

  private static final CharSequence JSON = HttpHeaders.createOptimized("application/json");
  private static final CharSequence NDJSON = HttpHeaders.createOptimized("application/x-ndjson");
  private static final byte[] ACCEPTED_HEAD =
      "HTTP/1.1 202 Accepted\r\ncontent-type: application/json\r\ncontent-length: "
          .getBytes(StandardCharsets.ISO_8859_1);
  private static final String PROBLEM_HEAD =
      "\r\ncontent-type: " + ProblemJson.MEDIA_TYPE + "\r\ncontent-length: ";
  private static final int END_OF_HEAD = 0x0d0a_0d0a;
  public static final int ACCEPTED = 202;
  static final int OK = 200;

  private static final int KEPT_BYTES_MIN = 4 << 10;

  /** A longer text is not kept for the next answer. */
  private static final int KEPT_BYTES_MAX = 1 << 20;

  private JsonText text = new JsonText(KEPT_BYTES_MIN);

  /** 202 with a receipt. */
  public Future<Void> receipt(HttpServerRequest request, Receipt receipt) {
    text.clear();
    ReceiptJson.write(text, receipt);
    return send(request, ACCEPTED, JSON);
  }

  /** 200 with a receipt and the state of the instance that got its signal; 202 without a result. */
  void withState(HttpServerRequest request, Receipt receipt, StateWaits.Answer answer) {
    text.clear();
    text.object();
    ReceiptJson.fields(text, receipt);
    answer.writeTo(text);
    text.endObject();
    var _ = send(request, answer.isOpen() ? ACCEPTED : OK, JSON);
  }

  /** 202 with a receipt and why rules matched or did not. */
  void explained(HttpServerRequest request, Receipt receipt, byte[] explanation) {
    text.clear();
    text.object();
    ReceiptJson.fields(text, receipt);
    text.name("explain").raw(explanation);
    text.endObject();
    var _ = send(request, ACCEPTED, JSON);
  }

  /**
   * 200 with a receipt and the results of the workflows; as a CloudEvent if the client wants it.
   */
  Future<Void> results(HttpServerRequest request, ResultWait wait) {
    String accept = request.getHeader(HttpHeaders.ACCEPT);
    boolean asEvent = accept != null && accept.contains(CloudEvent.MEDIA_TYPE);
    text.clear();
    if (asEvent) {
      text.object().name("specversion").text("1.0").name("id").text(wait.receipt().messageId());
      text.name("source").text("/distric").name("type").text("message.result").name("data");
    }
    write(text, wait.receipt(), wait);
    if (asEvent) {
      text.endObject();
    }
    return send(request, OK, asEvent ? CloudEvent.MEDIA_TYPE : JSON);
  }

  /** One entry for each message, with the results of its workflows if all of them have ended. */
  Future<Void> items(
      HttpServerRequest request,
      @Nullable Reply[] replies,
      @Nullable ResultWait[] results,
      boolean lines,
      int status) {
    text.clear();
    write(text, replies, results, lines, HttpResponses.path(request));
    return send(request, status, lines ? NDJSON : JSON);
  }

  /** Writes one entry for each message, with the results of its workflows if all have ended. */
  public static void write(
      JsonText text,
      @Nullable Reply[] replies,
      @Nullable ResultWait[] results,
      boolean lines,
      String path) {
    if (!lines) {
      text.list();
    }
    for (int i = 0; i < replies.length; i++) {
      Reply reply = replies[i];
      if (reply != null) {
        text.object();
        ReceiptJson.itemFields(text, i, reply, path);
        addResults(text, results[i]);
        text.endObject();
      }
      if (lines) {
        text.newline();
      }
    }
    if (!lines) {
      text.endList();
    }
  }

  /** Writes the reply to a single message, with the results of its workflows if all have ended. */
  public static void write(JsonText text, @Nullable Reply reply, @Nullable ResultWait wait) {
    switch (reply) {
      case Problem problem -> ProblemJson.write(text, problem, MessageResource.PATH);
      case Receipt receipt -> {
        text.object();
        ReceiptJson.fields(text, receipt);
        addResults(text, wait);
        text.endObject();
      }
      case null -> text.nothing();
    }
  }

  private static void addResults(JsonText text, @Nullable ResultWait wait) {
    if (wait != null && wait.isComplete()) {
      text.name("results").list();
      wait.writeTo(text);
      text.endList();
    }
  }

  /**
   * Encodes the HTTP response for the fast path.
   *
   * @param headers headers in addition to the usual ones
   */
  ByteBuf encode(ByteBufAllocator allocator, Reply reply, Map<String, String> headers) {
    StringBuilder more = new StringBuilder();
    headers.forEach((name, value) -> append(more, name, value));
    text.clear();
    return switch (reply) {
      case Receipt receipt -> {
        ReceiptJson.write(text, receipt);
        yield encode(allocator, ACCEPTED_HEAD, more);
      }
      case Problem problem -> {
        ProblemJson.write(text, problem, MessageResource.PATH);
        String head = "HTTP/1.1 " + HttpResponseStatus.valueOf(problem.status()) + PROBLEM_HEAD;
        if (problem.retryAfterSeconds() > 0) {
          append(more, "retry-after", Integer.toString(problem.retryAfterSeconds()));
        }
        yield encode(allocator, head.getBytes(StandardCharsets.ISO_8859_1), more);
      }
    };
  }

  private static void append(StringBuilder headers, String name, String value) {
    headers.append("\r\n").append(name).append(": ").append(value);
  }

  private ByteBuf encode(ByteBufAllocator allocator, byte[] head, CharSequence more) {
    ByteBuf answer = allocator.directBuffer(head.length + more.length() + 16 + text.size());
    answer.writeBytes(head);
    answer.writeCharSequence(Integer.toString(text.size()), StandardCharsets.ISO_8859_1);
    answer.writeCharSequence(more, StandardCharsets.ISO_8859_1);
    answer.writeInt(END_OF_HEAD);
    return answer.writeBytes(text.array(), 0, text.size());
  }

  /** Completes when the answer has been sent, or cannot be. */
  private Future<Void> send(HttpServerRequest request, int status, CharSequence mediaType) {
    Buffer body = Buffer.buffer(text.size()).appendBytes(text.array(), 0, text.size());
    if (text.size() > KEPT_BYTES_MAX) {
      text = new JsonText(KEPT_BYTES_MIN);
    }
    return HttpResponses.send(request, status, mediaType, body);
  }
}
