package io.distric.verticle.ingest.webhook;

import io.distric.access.Client;
import io.distric.access.EndpointClients;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.codec.JsonText;
import io.distric.command.MessageContext;
import io.distric.dsl.ast.Endpoint;
import io.distric.endpoint.EndpointKeys;
import io.distric.endpoint.EndpointMessage;
import io.distric.endpoint.EndpointRefusal;
import io.distric.endpoint.EndpointRefusal.Reason;
import io.distric.endpoint.SignedRequest;
import io.distric.secret.Secrets;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.ingest.http.ReceiptResponses;
import io.distric.verticle.ingest.http.Upload;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request to an endpoint. Verifies the bytes of its body, and only then reads the message and
 * counts it for the rate limit. Confined to the context of its HTTP server.
 */
final class EndpointRequest implements Upload.Receiver {

  private static final int OK = 200;
  private static final int RETRY_SECONDS = 30;

  /** A longer body without a signature is not parsed. */
  private static final int UNSIGNED_BYTES_MAX = 1024;

  private final Server server;
  private final Endpoint endpoint;
  private final HttpServerRequest request;
  private @Nullable SignedRequest signed;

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
      EndpointReports reports) {

    long bodyBytesMax() {
      return Math.min(
          parts.config().http().bodyBytesMax(), parts.config().ingest().messageBytesMax());
    }
  }

  EndpointRequest(Server server, Endpoint endpoint, HttpServerRequest request) {
    this.server = server;
    this.endpoint = endpoint;
    this.request = request;
  }

  /** Checks the headers, and then reads the body. */
  void begin() {
    try {
      signed = SignedRequest.read(endpoint, request::getHeader, InstantSource.system().instant());
      checkEncoding();
      Upload.read(request, this, server.bodyBytesMax(), server.unverified());
    } catch (EndpointRefusal e) {
      if (e.reason() == Reason.NO_SIGNATURE
          && endpoint.signature().scheme() == Endpoint.Scheme.SLACK) {
        Upload.read(request, new Unsigned(e), server.bodyBytesMax(), server.unverified());
      } else {
        Upload.drop(request, server.bodyBytesMax());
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
          && EndpointMessage.isCertificateCheck(request::getHeader, bytes, length)) {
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

  private void checkEncoding() throws EndpointRefusal {
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw new EndpointRefusal(
          Reason.BAD_PAYLOAD,
          ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
              "endpoints support no Content-Encoding; send the body uncompressed"));
    }
  }

  @Override
  public void tooLarge(HttpServerRequest same) {
    Problem problem =
        ProblemCode.BODY_TOO_LARGE.problem(
            "the body is longer than %d bytes; see ingest.messageBytesMax and http.bodyBytesMax"
                .formatted(server.bodyBytesMax()));
    refuse(new EndpointRefusal(Reason.LIMIT, problem), List.of());
  }

  @Override
  public void tooMuch(HttpServerRequest same) {
    Problem problem =
        ProblemCode.OVERLOADED.retry(
            "the bodies that endpoints are receiving take more than %d bytes; try again"
                .formatted(server.unverified().bytesMax()),
            1);
    refuse(new EndpointRefusal(Reason.LIMIT, problem), List.of());
  }

  @Override
  public void received(HttpServerRequest same, byte[] bytes, int length) {
    server.unverified().keep(bytes.length);
    Future.fromCompletionStage(EndpointKeys.read(endpoint, server.secrets()), server.context())
        .onComplete(_ -> server.unverified().giveBack(bytes.length))
        .onSuccess(keys -> verify(keys, bytes, length));
  }

  private void verify(EndpointKeys keys, byte[] bytes, int length) {
    try {
      keys.verify(Objects.requireNonNull(signed), bytes, length);
      MessageSplitter.blankByteOrderMark(bytes, length);
      checkRoles();
      EndpointMessage message = EndpointMessage.read(endpoint, request::getHeader, bytes, length);
      if (message.answer() instanceof EndpointMessage.Answer.Challenge(var text)) {
        var _ =
            HttpResponses.json(
                request, OK, new JsonText(128).object().name("challenge").text(text).endObject());
      } else if (message.answer() instanceof EndpointMessage.Answer.CertificateCheck) {
        var _ = answerEmpty();
      } else {
        send(message);
      }
      server.reports().verified(endpoint.name());
    } catch (EndpointRefusal e) {
      refuse(e, keys.faults());
    }
  }

  private void checkRoles() throws EndpointRefusal {
    for (String role : endpoint.roles()) {
      if (!server.parts().config().ingest().allowsEndpointRole(role)) {
        throw new EndpointRefusal(
            Reason.ROLE_NOT_ALLOWED,
            ProblemCode.ENDPOINT_ROLE_NOT_ALLOWED.retry(
                "endpoint '%s' has the role '%s', which ingest.endpointRoles does not list; remove the role, or list it"
                    .formatted(endpoint.name(), role),
                RETRY_SECONDS));
      }
    }
  }

  private void send(EndpointMessage message) throws EndpointRefusal {
    IngestParts parts = server.parts();
    String client = EndpointClients.name(endpoint.name());
    byte[] json = message.json();
    MemoryBudget memory = parts.pending().memory();
    Problem refusal =
        memory.hasRoomFor(json.length) ? parts.limits().refusal(client, 1) : memory.refusal();
    if (!request.response().closed()) {
      parts.limits().headers(client).forEach(request.response()::putHeader);
    }
    if (refusal != null) {
      throw new EndpointRefusal(Reason.LIMIT, refusal);
    }
    // Headers such as Message-Type and Idempotency-Key are not signed, so they have no effect.
    MessageHeaders headers =
        MessageHeaders.of(message.id(), null, message.key(), null)
            .identifiedBy(MessageHeaders.IdSource.HEADERS)
            .with(MessageContext.of(null, null, message.headers()))
            .traced(MessageHeaders.traceOf(request.headers()));
    parts.meters().received(1, json.length);

    parts
        .batcher()
        .take(
            (_, reply) -> answer(reply, message.answer()),
            Origin.of(Client.named(client, endpoint.roles()), request),
            headers,
            json,
            0,
            json.length);
  }

  private void answer(Reply reply, EndpointMessage.Answer expected) {
    var _ =
        switch (reply) {
          case Problem problem -> HttpResponses.problem(request, problem);
          case Receipt _ when expected instanceof EndpointMessage.Answer.Empty -> answerEmpty();
          case Receipt receipt -> server.responses().receipt(request, receipt);
        };
  }

  private Future<?> answerEmpty() {
    return HttpResponses.send(request, OK, "text/plain", Buffer.buffer());
  }

  private void refuse(EndpointRefusal refusal, List<String> faults) {
    server.reports().refused(endpoint.name(), ClientAddress.of(request), refusal, faults);
    HttpResponses.problem(request, refusal.problem());
  }
}
