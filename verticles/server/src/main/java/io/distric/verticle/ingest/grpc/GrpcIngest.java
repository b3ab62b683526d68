package io.distric.verticle.ingest.grpc;

import com.google.protobuf.Message;
import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.command.MessageContext;
import io.distric.config.IngestConfig;
import io.distric.config.NodeConfig;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.protocol.Addresses;
import io.distric.protocol.Evaluator;
import io.distric.protocol.InboundMessage;
import io.distric.tracing.Tracing;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.ClientQueues;
import io.distric.verticle.ingest.batch.Evaluators;
import io.distric.verticle.ingest.batch.IngestLimits;
import io.distric.verticle.ingest.batch.IngestMeters;
import io.distric.verticle.ingest.batch.MessageBatcher;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.OverloadReport;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.body.Envelope;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.refusal.LargeMessages;
import io.distric.verticle.vertx.Drain;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.InvalidMessageException;
import io.vertx.grpc.common.MessageSizeOverflowException;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service {@code distric.v1.Ingest}. Messages are processed as over HTTP. Confined to the
 * context in which it was created, except for {@link #stop}.
 */
public final class GrpcIngest {

  private static final ServiceName SERVICE = ServiceName.create("distric.v1.Ingest");
  private static final ServiceMethod<SendRequest, MessageReceipt> SEND = method("Send");
  private static final ServiceMethod<SendRequest, SendResponse> SEND_STREAM = method("SendStream");

  private static final long KEY_CHECK_MILLIS = 5000;
  private static final int RETRY_SECONDS = 1;

  private final Vertx vertx;
  private final Context context;
  private final KeyGate gate;
  private final Duration drainTimeout;
  private final IngestConfig config;
  private final IngestMeters meters;
  private final PendingTable pending;
  private final IngestLimits limits;
  private final ClientQueues queues;
  private final MessageBatcher batcher;
  private final GrpcUploads uploads;
  private boolean closing;

  /** Creates the service on the event loop of its server. */
  public GrpcIngest(
      Vertx vertx,
      NodeConfig config,
      KeyGate gate,
      List<? extends Evaluator> evaluators,
      OverloadReport overloads,
      MeterRegistry registry,
      Tracing tracing) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.gate = gate;
    drainTimeout = config.http().drainTimeout();
    this.config = config.ingest();
    meters = new IngestMeters(registry);
    int servers = config.ingest().instances();

    pending = new PendingTable(config.ingest().inflightMax(), gate.memory().addServer(evaluators));
    overloads.addServer(context);
    queues = new ClientQueues(config, pending, meters, overloads);
    // The HTTP servers have the numbers from 0.
    meters.watch(pending, queues, servers);
    uploads = new GrpcUploads(pending.memory(), meters);
    limits = new IngestLimits(config.ingest(), gate.rates(), pending, queues, meters);
    String address = Addresses.replies("grpc");
    batcher =
        new MessageBatcher(
            context,
            address,
            pending,
            queues,
            new Evaluators(
                vertx.eventBus(), evaluators, 1, replies -> pending.reply(replies, meters)),
            config.evaluate().slice().toNanos(),
            tracing,
            config.scope().clock());
    pending.listen(vertx, address, meters, config.coordinate().proposalTimeout());
  }

  private static <A extends Message> ServiceMethod<SendRequest, A> method(String name) {
    return ServiceMethod.server(
        SERVICE,
        name,
        GrpcMessageEncoder.encoder(),
        GrpcMessageDecoder.decoder(SendRequest.getDefaultInstance()));
  }

  /** Adds the service to a server, which has checked the keys of its clients. */
  public void mount(GrpcServer server) {
    server
        .callHandler(SEND, this::onCall)
        .callHandler(
            SEND_STREAM,
            request -> {
              if (GrpcResponses.isPlain(request)) {
                SendStream stream = new SendStream(request, this);
                stream.open();
                vertx.setPeriodic(KEY_CHECK_MILLIS, timer -> checkKey(stream, request, timer));
              }
            });
  }

  /** Returns a request for any service whose incomplete messages count as messages in flight. */
  public HttpServerRequest limit(HttpServerRequest request) {
    return uploads.limit(request);
  }

  /** Ends a quiet stream whose key has expired or was revoked. */
  private void checkKey(SendStream stream, GrpcServerRequest<?, ?> request, long timer) {
    if (stream.isClosed()) {
      vertx.cancelTimer(timer);
    } else if (!Client.isStillValid(gate.identify(request))) {
      stream.endWith(gate.unauthorized());
    }
  }

  /**
   * Refuses new messages. Completes when all others have their replies, or after {@code
   * http.drainTimeout}. Any thread.
   */
  public Future<Void> stop() {
    Promise<Void> drained = Promise.promise();
    context.runOnContext(
        event -> {
          closing = true;
          queues.stop();
          Drain.await(vertx, drainTimeout, () -> pending.size() == 0).onComplete(drained);
        });
    return drained.future();
  }

  private void onCall(GrpcServerRequest<SendRequest, MessageReceipt> request) {
    if (GrpcResponses.isPlain(request)) {
      request.invalidMessageHandler(invalid -> refuse(request, invalid));
      request.handler(
          message ->
              take(
                  request,
                  message,
                  (item, reply) -> {
                    switch (reply) {
                      case Problem problem -> GrpcResponses.problem(request.response(), problem);
                      case Receipt receipt ->
                          GrpcResponses.ifOpen(
                              () -> request.response().end(GrpcReplies.encode(receipt)));
                    }
                  }));
    }
  }

  /** Ends a call after a request that is too long or cannot be decoded. */
  void refuse(GrpcServerRequest<?, ?> request, InvalidMessageException invalid) {
    Problem problem =
        invalid instanceof MessageSizeOverflowException
            ? LargeMessages.problem(
                ProblemCode.MESSAGE_TOO_LARGE,
                "the request is longer than ingest.messageBytesMax, "
                    + config.messageBytesMax()
                    + " bytes")
            : ProblemCode.BAD_ENVELOPE.problem("the request is not a valid SendRequest");
    GrpcResponses.problem(request.response(), problem);
  }

  /**
   * Processes a message. The answer is called once, possibly before this method returns.
   *
   * @return false if the message was refused without being evaluated
   */
  boolean take(GrpcServerRequest<?, ?> request, SendRequest message, PendingTable.Answer answer) {
    try {
      // The server has checked the key, but it can expire while a stream is open.
      Client client = gate.requireSender(gate.identify(request));
      if (!message.getTime().isEmpty()) {
        Envelope.checkTime(message.getTime(), "/time");
      }
      byte[] payload = message.getPayload().toByteArray();
      Refused.ifPresent(refusal(client, payload.length));
      MessageHeaders headers =
          headers(message)
              .traced(MessageHeaders.traceOf(request.headers()))
              .traced(MessageHeaders.traceOf(message.getHeadersMap()));
      MessageBody body = MessageBody.readOne(contentType(message), headers, payload, config);
      meters.received(1, payload.length);
      SocketAddress remote = request.connection().remoteAddress();
      String address = remote == null ? null : remote.hostAddress();
      body.send(
          batcher,
          answer,
          new Origin(client, address, InboundMessage.numberOf(request.connection())));
      return true;
    } catch (Refused e) {
      answer.reply(0, e.problem());
      return false;
    }
  }

  /** See {@link IngestLimits#delayStream}. */
  boolean delay(Runnable afterwards) {
    return limits.delayStream(vertx, afterwards);
  }

  private static String contentType(SendRequest message) {
    if (!message.getContentType().isEmpty()) {
      return message.getContentType();
    }
    return message.getFormat() == SendRequest.Format.MESSAGE_PACK
        ? "application/msgpack"
        : "application/json";
  }

  private static MessageHeaders headers(SendRequest message) {
    String source = orNull(message.getSource());
    return MessageHeaders.of(
            orNull(message.getIdempotencyKey()),
            orNull(message.getType()),
            orNull(message.getKey()),
            source)
        .with(MessageContext.of(source, orNull(message.getTime()), message.getHeadersMap()));
  }

  private @Nullable Problem refusal(Client client, int length) {
    if (closing) {
      return ProblemCode.NOT_READY.retry("the node is shutting down", RETRY_SECONDS);
    }
    if (!pending.memory().hasRoomFor(length)) {
      return limits.noMemory(client.name());
    }
    return limits.refusal(client, 1);
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
