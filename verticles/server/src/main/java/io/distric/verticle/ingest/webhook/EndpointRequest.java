package io.distric.verticle.ingest.webhook;

import io.distric.access.Client;
import io.distric.access.EndpointClients;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.codec.JsonText;
import io.distric.command.MessageContext;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.endpoint.Credentials;
import io.distric.endpoint.ElementReplies;
import io.distric.endpoint.EndpointBody;
import io.distric.endpoint.EndpointBody.Answer;
import io.distric.endpoint.EndpointKeys;
import io.distric.endpoint.EndpointList;
import io.distric.endpoint.EndpointList.Element;
import io.distric.endpoint.EndpointMessage;
import io.distric.endpoint.EndpointRefusal;
import io.distric.endpoint.EndpointRefusal.Reason;
import io.distric.endpoint.Proof;
import io.distric.endpoint.RequestHeaders;
import io.distric.endpoint.SignedRequest;
import io.distric.secret.Secrets;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.CollectedReplies;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBatcher;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.ingest.http.ReceiptResponses;
import io.distric.verticle.ingest.http.Upload;
import io.distric.verticle.running.InvalidInputs;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to an endpoint. Verifies the bytes of its body, and only then reads the messages and
 * counts them for the rate limit. Confined to the context of its HTTP server.
 */
final class EndpointRequest implements Upload.Receiver {

  private static final int OK = 200;
  private static final int RETRY_SECONDS = 30;

  /** A longer body without a signature is not parsed. */
  private static final int UNSIGNED_BYTES_MAX = 1024;

  /** A longer body with a list is verified and divided on a worker thread. */
  private static final int INLINE_BYTES_MAX = 256 << 10;

  private final Server server;
  private final Endpoint endpoint;
  private final boolean isUpgraded;
  private final HttpServerRequest request;
  private final @Nullable EndpointList list;
  private @Nullable Proof proof;

  /**
   * The settings of an endpoint.
   *
   * @param list null if the whole body is one message
   */
  record Target(Endpoint endpoint, @Nullable EndpointList list, boolean isUpgraded) {

    static Target of(Configured declared, boolean isUpgraded) {
      return new Target(
          EndpointSettings.of(declared), EndpointList.of(declared).orElse(null), isUpgraded);
    }
  }

  /**
   * The parts of a server that all its endpoints share.
   *
   * @param unverified memory for bodies until they are verified
   */
  record Server(
      Context context,
      IngestParts parts,
      Secrets secrets,
      MemoryBudget unverified,
      ReceiptResponses responses,
      EndpointReports reports,
      InvalidInputs inputs) {

    long messageBytesMax() {
      return Math.min(
          parts.config().http().bodyBytesMax(), parts.config().ingest().messageBytesMax());
    }

    int elementsMax() {
      return Math.min(
          parts.config().ingest().batchItemsMax(), parts.config().ingest().inflightMax());
    }
  }

  /** The content of a verified request. */
  private sealed interface Content {

    /** A body that is one message, or a check by its sender. */
    record Whole(EndpointBody body) implements Content {}

    record Divided(List<Element> elements, Answer expected) implements Content {}
  }

  EndpointRequest(Server server, Target target, HttpServerRequest request) {
    this.server = server;
    this.endpoint = target.endpoint();
    this.isUpgraded = target.isUpgraded();
    this.list = target.list();
    this.request = request;
  }

  /** Checks the headers, and then reads the body. */
  void begin() {
    try {
      proof =
          endpoint.signature().scheme().sendsSecret()
              ? Credentials.read(endpoint, request::getHeader)
              : SignedRequest.read(endpoint, request::getHeader, InstantSource.system().instant());
      upload();
    } catch (EndpointRefusal e) {
      if (e.reason() == Reason.NO_SIGNATURE
          && endpoint.signature().scheme() == Endpoint.Scheme.SLACK) {
        Upload.read(request, new Unsigned(e), server.messageBytesMax(), server.unverified());
      } else {
        Upload.drop(request, bodyBytesMax());
        refuse(e, List.of());
      }
    }
  }

  /** Answers Slack's check of the certificate, and refuses each other body. */
  private final class Unsigned implements Upload.Receiver {

    private final EndpointRefusal refusal;

    Unsigned(EndpointRefusal refusal) {
      this.refusal = refusal;
    }

    @Override
    public void received(HttpServerRequest same, byte[] bytes, int length) {
      if (length <= UNSIGNED_BYTES_MAX
          && EndpointBody.isCertificateCheck(request::getHeader, bytes, length)) {
        var _ = answerEmpty();
      } else {
        refuse(refusal, List.of());
      }
    }

    @Override
    public void tooLarge(HttpServerRequest same) {
      refuse(refusal, List.of());
    }

    @Override
    public void tooMuch(HttpServerRequest same) {
      refuse(refusal, List.of());
    }
  }

  private void upload() {
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    if (encoding == null || encoding.equalsIgnoreCase("identity")) {
      Upload.read(request, this, bodyBytesMax(), server.unverified());
      return;
    }
    Upload.drop(request, bodyBytesMax());
    Problem problem =
        ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
            "endpoints support no Content-Encoding; send the body uncompressed");
    refuseUnread(new EndpointRefusal(Reason.BAD_PAYLOAD, problem));
  }

  /** The evaluator applies the limit of a message to each element of a list. */
  private long bodyBytesMax() {
    return list == null ? server.messageBytesMax() : server.parts().config().http().bodyBytesMax();
  }

  @Override
  public void tooLarge(HttpServerRequest same) {
    String advice =
        list == null
            ? "see ingest.messageBytesMax and http.bodyBytesMax"
            : "send shorter lists, or raise http.bodyBytesMax";
    Problem problem =
        ProblemCode.BODY_TOO_LARGE.problem(
            "the body is longer than %d bytes; %s".formatted(bodyBytesMax(), advice));
    refuseUnread(new EndpointRefusal(Reason.LIMIT, problem));
  }

  @Override
  public void tooMuch(HttpServerRequest same) {
    Problem problem =
        ProblemCode.OVERLOADED.retry(
            "the bodies that endpoints are receiving take more than %d bytes; try again"
                .formatted(server.unverified().bytesMax()),
            1);
    refuseUnread(new EndpointRefusal(Reason.LIMIT, problem));
  }

  /** Refuses a request without its body. A token can still be verified, but a signature cannot. */
  private void refuseUnread(EndpointRefusal refusal) {
    if (!(proof instanceof Credentials credentials)) {
      server.reports().refusedUnverified(endpoint.name(), ClientAddress.of(request), refusal);
      var _ = answerProblem(refusal.problem());
      return;
    }
    keys()
        .onSuccess(
            keys -> {
              try {
                keys.verify(credentials, new byte[0], 0);
                refuse(refusal, List.of());
              } catch (EndpointRefusal e) {
                refuse(e, keys.faults());
              }
            });
  }

  private Future<EndpointKeys> keys() {
    return Future.fromCompletionStage(
        EndpointKeys.read(endpoint, server.secrets()), server.context());
  }

  @Override
  public void received(HttpServerRequest same, byte[] bytes, int length) {
    server.unverified().keep(bytes.length);
    keys()
        .onSuccess(
            keys ->
                content(keys, bytes, length)
                    .onComplete(_ -> server.unverified().giveBack(bytes.length))
                    .onSuccess(content -> accept(content, keys))
                    .onFailure(failure -> fail(failure, keys)));
  }

  private Future<Content> content(EndpointKeys keys, byte[] bytes, int length) {
    RequestHeaders headers = request.headers()::get;
    if (list != null && length > INLINE_BYTES_MAX) {
      // One body at a time, because parsed JSON takes several times the memory of its text.
      return server
          .context()
          .executeBlocking(() -> read(keys, headers, bytes, length), true)
          .map(Objects::requireNonNull);
    }
    try {
      return Future.succeededFuture(read(keys, headers, bytes, length));
    } catch (EndpointRefusal | RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  /** Verifies and parses a body. Any thread. */
  private Content read(EndpointKeys keys, RequestHeaders headers, byte[] bytes, int length)
      throws EndpointRefusal {
    keys.verify(Objects.requireNonNull(proof), bytes, length);
    MessageSplitter.blankByteOrderMark(bytes, length);
    checkRoles();
    EndpointBody body = EndpointBody.read(endpoint, headers, bytes, length);
    Answer expected = body.answer();
    return list == null
            || expected instanceof Answer.Challenge
            || expected instanceof Answer.CertificateCheck
        ? new Content.Whole(body)
        : new Content.Divided(list.split(headers, body, server.elementsMax()), expected);
  }

  private void accept(Content content, EndpointKeys keys) {
    try {
      switch (content) {
        case Content.Whole(var body) -> accept(body);
        // The request is reported when its elements have their replies.
        case Content.Divided(var elements, var expected) -> send(elements, expected);
      }
    } catch (EndpointRefusal e) {
      refuse(e, keys.faults());
    }
  }

  private void accept(EndpointBody body) throws EndpointRefusal {
    if (body.answer() instanceof Answer.Challenge(var text)) {
      var _ =
          HttpResponses.json(
              request, OK, new JsonText(128).object().name("challenge").text(text).endObject());
    } else if (body.answer() instanceof Answer.CertificateCheck) {
      var _ = answerEmpty();
    } else {
      send(EndpointMessage.of(endpoint, request::getHeader, body), body.answer());
    }
    server.reports().verified(endpoint.name());
  }

  private void fail(Throwable failure, EndpointKeys keys) {
    if (!(failure instanceof EndpointRefusal refusal)) {
      var _ = request.response().reset();
      throw new IllegalStateException(
          "cannot read a body for endpoint " + endpoint.name(), failure);
    }
    refuse(refusal, keys.faults());
  }

  private void checkRoles() throws EndpointRefusal {
    for (String role : endpoint.roles()) {
      if (!server.parts().config().ingest().allowsEndpointRole(role, isUpgraded)) {
        throw new EndpointRefusal(
            Reason.ROLE_NOT_ALLOWED,
            ProblemCode.ENDPOINT_ROLE_NOT_ALLOWED.retry(
                "endpoint '%s' has the role '%s', which ingest.endpointRoles does not list; remove the role, or list it"
                    .formatted(endpoint.name(), role),
                RETRY_SECONDS));
      }
    }
  }

  private void send(EndpointMessage message, Answer expected) throws EndpointRefusal {
    byte[] json = message.json();
    admit(1, json.length, 0);
    server
        .parts()
        .batcher()
        .take(
            (_, reply) -> answer(reply, expected),
            origin(),
            headers(message, context()),
            json,
            0,
            json.length);
  }

  /** The limits admit all elements or none, so that a part is accepted only after a failure. */
  private void send(List<Element> elements, Answer expected) throws EndpointRefusal {
    int messages = 0;
    int bytes = 0;
    for (Element element : elements) {
      if (element instanceof Element.Valid(var message)) {
        messages++;
        bytes += message.json().length;
      }
    }
    MessageContext context = context();
    InvalidElements invalid =
        new InvalidElements(
            server.inputs(), EndpointClients.name(endpoint.name()), context, elements);
    if (messages > 0) {
      invalid.admit();
      admit(messages, bytes, context == null ? 0 : (long) messages * context.addedBytes());
    }
    Origin origin = origin();
    CollectedReplies replies =
        new CollectedReplies(elements.size(), all -> answer(all, expected, invalid));
    if (elements.isEmpty()) {
      replies.replyToNone();
      return;
    }
    MessageBatcher batcher = server.parts().batcher();
    for (int i = 0; i < elements.size(); i++) {
      switch (elements.get(i)) {
        case Element.Invalid(_, var problem) -> replies.reply(i, problem);
        case Element.Valid(var message) -> {
          byte[] json = message.json();
          var part = new EnvelopedMessage(headers(message, context), json, 0, json.length);
          batcher.takePart(replies, i, origin, part);
        }
      }
    }
    batcher.endRequest();
  }

  /**
   * Checks the limits. The copies of the headers in a long list can be much larger than its body.
   */
  private void admit(int messages, int bytes, long copiedBytes) throws EndpointRefusal {
    IngestParts parts = server.parts();
    String client = EndpointClients.name(endpoint.name());
    MemoryBudget memory = parts.pending().memory();
    Problem refusal =
        memory.hasRoomFor(bytes + copiedBytes)
            ? parts.limits().refusal(client, messages)
            : parts.limits().noMemory(client);
    if (!request.response().closed()) {
      parts.limits().headers(client).forEach(request.response()::putHeader);
    }
    if (refusal != null) {
      throw new EndpointRefusal(Reason.LIMIT, refusal);
    }
    parts.meters().received(messages, bytes);
  }

  private Origin origin() {
    return Origin.of(
        Client.named(EndpointClients.name(endpoint.name()), endpoint.roles()), request);
  }

  private @Nullable MessageContext context() {
    return MessageContext.of(
        null, null, EndpointMessage.passedHeaders(endpoint, request::getHeader));
  }

  /** Headers such as Message-Type and Idempotency-Key are not signed, so they have no effect. */
  private MessageHeaders headers(EndpointMessage message, @Nullable MessageContext context) {
    return MessageHeaders.of(message.id(), null, message.key(), null)
        .identifiedBy(MessageHeaders.IdSource.HEADERS)
        .with(context)
        .traced(MessageHeaders.traceOf(request.headers()));
  }

  private void answer(Reply reply, Answer expected) {
    var _ =
        switch (reply) {
          case Problem problem -> {
            server.reports().refusedMessage(endpoint.name(), ClientAddress.of(request), problem);
            yield answerProblem(problem);
          }
          case Receipt _ when expected instanceof Answer.Empty -> answerEmpty();
          case Receipt receipt -> server.responses().receipt(request, receipt);
        };
  }

  private void answer(@Nullable Reply[] all, Answer expected, InvalidElements invalid) {
    ElementReplies replies =
        new ElementReplies(Arrays.stream(all).map(Objects::requireNonNull).toList());
    replies
        .report()
        .ifPresentOrElse(
            refusal -> report(refusal, List.of()),
            () -> server.reports().verified(endpoint.name()));
    Optional<Problem> problem = replies.problem();
    if (problem.isPresent()) {
      var _ = answerProblem(problem.get());
    } else {
      Future.fromCompletionStage(invalid.keep(replies.replies()), server.context())
          .onSuccess(unkept -> confirm(all, expected, unkept.orElse(null)));
    }
  }

  private void confirm(@Nullable Reply[] all, Answer expected, @Nullable Problem problem) {
    if (problem != null) {
      var _ = answerProblem(problem);
    } else if (expected instanceof Answer.Empty) {
      var _ = answerEmpty();
    } else {
      JsonText text = new JsonText(1024);
      ReceiptResponses.write(
          text, all, new ResultWait[all.length], false, HttpResponses.path(request));
      var _ = HttpResponses.json(request, ReceiptResponses.ACCEPTED, text);
    }
  }

  private Future<?> answerEmpty() {
    return HttpResponses.send(request, OK, "text/plain", Buffer.buffer());
  }

  /** Only providers that sign single events are known to repeat a request after status 429. */
  private Future<?> answerProblem(Problem problem) {
    boolean provider = list == null && !endpoint.signature().scheme().sendsSecret();
    return HttpResponses.problem(request, provider ? problem : ElementReplies.repeatable(problem));
  }

  private void refuse(EndpointRefusal refusal, List<String> faults) {
    report(refusal, faults);
    if (!request.response().closed()) {
      Credentials.challenge(endpoint, refusal.reason())
          .ifPresent(it -> request.response().putHeader("www-authenticate", it));
    }
    var _ = answerProblem(refusal.problem());
  }

  private void report(EndpointRefusal refusal, List<String> faults) {
    server.reports().refused(endpoint.name(), ClientAddress.of(request), refusal, faults);
  }
}
