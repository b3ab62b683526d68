package io.distric.verticle.ingest.http;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.dsl.source.TextDecoder;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.Refused;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.ingest.batch.CollectedReplies;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.ingest.body.StartList;
import io.distric.verticle.instances.StateWaits;
import io.distric.verticle.refusal.LargeMessages;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code POST /api/v1/messages} and each {@link RunPath}: reads the messages in a request,
 * and sends their replies as the response. Also decides which requests take the {@link FastPath},
 * and encodes their responses. Confined to the context of its HTTP server.
 */
public final class MessageResource implements Upload.Receiver {

  public static final String PATH = "/api/v1/messages";

  /** Limits the memory for delayed requests, of up to 64 KiB each. */
  private static final int DELAYED_MAX = 1024;

  private final Vertx vertx;
  private final IngestParts parts;
  private final long bodyBytesMax;
  private final ReceiptResponses responses = new ReceiptResponses();
  private final Explanations explanations;
  private final StateWaits stateWaits;
  private int fastPathRequests;
  private int delayed;
  private boolean closing;

  public MessageResource(
      Vertx vertx, IngestParts parts, Explanations explanations, StateWaits stateWaits) {
    this.vertx = vertx;
    this.parts = parts;
    this.bodyBytesMax = parts.config().http().bodyBytesMax();
    this.explanations = explanations;
    this.stateWaits = stateWaits;
  }

  public void handle(HttpServerRequest request) {
    if (!HttpMethod.POST.equals(request.method())) {
      request.response().putHeader(HttpHeaders.ALLOW, "POST");
      HttpResponses.problem(
          request,
          ProblemCode.METHOD_NOT_ALLOWED.problem(PATH + " allows POST, not " + request.method()));
      return;
    }
    // Before reading the body, so that refused requests use neither memory nor much time.
    Problem refusal = refusalWithoutBody(request);
    if (refusal != null) {
      Upload.drop(request, bodyBytesMax);
      HttpResponses.problem(request, refusal);
      return;
    }
    Upload.read(request, this, bodyBytesMax, parts.pending().memory());
  }

  private @Nullable Problem refusalWithoutBody(HttpServerRequest request) {
    Client client = parts.gate().identify(request);
    Problem refusal = parts.gate().refusal(request, client);
    if (client == null || refusal != null) {
      return refusal;
    }
    Problem overload = parts.limits().overload(client.name(), 1);
    if (overload != null) {
      parts.limits().headers(client).forEach(request.response()::putHeader);
    }
    return overload;
  }

  /**
   * Returns for how many nanoseconds the request after a refused one is delayed. Unless this is 0,
   * call {@link #delayEnded} afterwards.
   */
  long beginDelay() {
    long nanos = closing || delayed == DELAYED_MAX ? 0 : parts.limits().delayAfterRefusal();
    if (nanos > 0) {
      delayed++;
    }
    return nanos;
  }

  void delayEnded() {
    delayed--;
  }

  /** Encodes the response to a request on the fast path. */
  ByteBuf encode(ByteBufAllocator allocator, String client, Reply reply) {
    return responses.encode(allocator, reply, parts.limits().headers(client));
  }

  /** Returns the request for the fast path, or null. */
  @Nullable PlainRequest plain(HttpRequest request, @Nullable String sender) {
    return closing ? null : PlainRequest.of(request, sender, parts.gate());
  }

  /**
   * Accepts the message of a plain request. Its reply must call {@link #fastPathEnded}.
   *
   * @return false if the normal path has to handle the request
   */
  boolean take(
      PendingTable.Answer answer, PlainRequest request, int connection, byte[] bytes, int length) {
    MessageSplitter.blankByteOrderMark(bytes, length);
    int first = MessageSplitter.firstByte(bytes, length);
    if (first == length
        || bytes[first] != '{'
        || !TextDecoder.isUtf8(bytes, length, null)
        || request.headers().problem() != null) {
      return false;
    }
    Client client = request.client();
    // Only the normal path counts messages for the rate of a key.
    if (client.scope().rate() != null || !parts.limits().admits(client.name())) {
      return false;
    }
    Origin origin = new Origin(client, request.sender(), connection);
    fastPathRequests++;
    parts.meters().received(1, length);
    parts.batcher().take(answer, origin, request.headers(), bytes, 0, length);
    return true;
  }

  /** Counts a reply on the fast path. */
  void fastPathEnded() {
    fastPathRequests--;
  }

  /** Closes the fast path. Returns true if no request is left on it, and none is delayed. */
  public boolean closeFastPath() {
    closing = true;
    return fastPathRequests == 0 && delayed == 0;
  }

  @Override
  public void tooLarge(HttpServerRequest request) {
    HttpResponses.problem(
        request,
        LargeMessages.problem(
            ProblemCode.BODY_TOO_LARGE,
            "the body is longer than http.bodyBytesMax, " + bodyBytesMax + " bytes"));
  }

  @Override
  public void tooMuch(HttpServerRequest request) {
    Client client = parts.gate().identify(request);
    HttpResponses.problem(request, parts.limits().noMemory(client == null ? "" : client.name()));
  }

  @Override
  public void received(HttpServerRequest request, byte[] bytes, int length) {
    try {
      if (RunPath.isList(request)) {
        var starts = StartList.read(bytes, length, parts.config().ingest().batchItemsMax());
        new StartsAnswer(vertx, request, responses, starts).begin(parts);
        return;
      }
      MessageBody body =
          MessageBody.read(
              request.getHeader(HttpHeaders.CONTENT_TYPE),
              request.getHeader(HttpHeaders.CONTENT_ENCODING),
              RunPath.starting(
                  MessageHeaders.of(request.headers(), new Warnings(request.response())), request),
              bytes,
              length,
              parts.config().ingest());
      WaitOption wait = WaitOption.of(request, parts.config().ingest());
      check(wait, body);
      Client client = admit(request, body.size());
      parts.meters().received(body.size(), body.length());
      PendingTable.Answer answer =
          body.items() == null
              ? single(request, client, wait, body)
              : several(request, client, wait, body);
      body.send(parts.batcher(), answer, Origin.of(client, request));
    } catch (Refused e) {
      HttpResponses.problem(request, e.problem());
    }
  }

  /** Refuses a request with several messages that has options for a single one. */
  private static void check(WaitOption wait, MessageBody body) throws Refused {
    if (body.items() != null && wait.forState()) {
      throw new Refused(ProblemCode.BAD_PARAMETER.problem("wait=state allows only one message"));
    }
    if (body.items() != null && (wait.explain() || body.headers().workflow() != null)) {
      String what = wait.explain() ? "explain=true" : "the start of a workflow";
      throw new Refused(ProblemCode.BAD_PARAMETER.problem(what + " allows only one message"));
    }
  }

  private PendingTable.Answer several(
      HttpServerRequest request, Client client, WaitOption wait, MessageBody body) {
    int size = body.size();
    ResultsAnswer.Form form = severalForm(request, body.lines());
    return wait.forResult()
        ? results(request, client, wait, size, form)
        : new CollectedReplies(size, replies -> form.write(replies, new ResultWait[size], false));
  }

  private PendingTable.Answer single(
      HttpServerRequest request, Client client, WaitOption wait, MessageBody body) {
    if (wait.explain()) {
      byte[] message =
          Arrays.copyOfRange(body.bytes(), body.offset(), body.offset() + body.length());
      return explanations.answer(request, client.name(), body.headers(), message, responses);
    }
    if (wait.forState()) {
      return (_, reply) -> answerWithState(request, client, wait, reply);
    }
    return wait.forResult()
        ? results(request, client, wait, 1, singleForm(request))
        : (item, reply) -> answer(request, reply);
  }

  private void answerWithState(
      HttpServerRequest request, Client client, WaitOption wait, Reply reply) {
    if (!(reply instanceof Receipt receipt)) {
      var _ = answer(request, reply);
      return;
    }
    stateWaits
        .ofMessage(client, receipt, wait.timeoutMillis(), request.response()::closed)
        // The message is stored, so its client gets the receipt also if the instance cannot be
        // read.
        .otherwise(StateWaits.Answer.UNKNOWN)
        .onSuccess(answer -> responses.withState(request, receipt, answer));
  }

  private Future<Void> answer(HttpServerRequest request, Reply reply) {
    return switch (reply) {
      case Problem problem -> HttpResponses.problem(request, problem);
      case Receipt receipt -> responses.receipt(request, receipt);
    };
  }

  private PendingTable.Answer results(
      HttpServerRequest request,
      Client client,
      WaitOption wait,
      int size,
      ResultsAnswer.Form form) {
    ResultsAnswer answer = new ResultsAnswer(parts, client, wait.timeoutMillis(), size, form);
    request.response().closeHandler(closed -> answer.abandon());
    return answer;
  }

  private ResultsAnswer.Form singleForm(HttpServerRequest request) {
    return (replies, results, complete) -> {
      ResultWait wait = results[0];
      if (complete && wait != null) {
        return responses.results(request, wait);
      }
      return answer(request, Objects.requireNonNull(replies[0]));
    };
  }

  private ResultsAnswer.Form severalForm(HttpServerRequest request, boolean lines) {
    return (replies, results, complete) -> {
      Problem refusal = BatchRefusal.of(replies);
      if (refusal == null) {
        int status = complete ? ReceiptResponses.OK : ReceiptResponses.ACCEPTED;
        return responses.items(request, replies, results, lines, status);
      }
      return HttpResponses.problem(request, refusal);
    };
  }

  /** Returns the client, and adds its limits to the response. */
  private Client admit(HttpServerRequest request, int messages) throws Refused {
    // A key can expire or be revoked while the body arrives.
    Client client = parts.gate().requireSender(parts.gate().identify(request));
    Problem refusal = parts.limits().refusal(client, messages);
    parts.limits().headers(client).forEach(request.response()::putHeader);
    Refused.ifPresent(refusal);
    return client;
  }
}
