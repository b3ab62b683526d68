package io.distric.verticle.ingest.websocket;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.http.WaitOption;
import io.distric.verticle.vertx.Connections;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Opens WebSockets for messages. Confined to the context of its HTTP server. */
public final class MessageSockets {

  /** Pings keep a quiet connection from reaching the idle time-out. */
  private static final int PINGS_PER_IDLE = 3;

  private final Vertx vertx;
  private final KeyGate gate;
  private final IngestParts parts;
  private final int bytesMax;
  private final long pingMillis;

  public MessageSockets(Vertx vertx, IngestParts parts) {
    this.vertx = vertx;
    this.gate = parts.gate();
    this.bytesMax = Math.toIntExact(parts.config().http().bodyBytesMax());
    this.parts = parts;
    this.pingMillis = Math.max(1, parts.config().http().idleTimeout().toMillis() / PINGS_PER_IDLE);
  }

  /** Returns whether a request asks for a WebSocket. */
  public static boolean isUpgrade(HttpServerRequest request) {
    return "websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
  }

  public void open(HttpServerRequest request) {
    try {
      MessageSocket.Sender client = client(request);
      ChannelPipeline pipeline = Connections.handlerOf(request.connection()).pipeline();
      var _ =
          request
              .toWebSocket()
              .onSuccess(
                  socket ->
                      new MessageSocket(vertx, socket, client, parts, bytesMax)
                          .open(pipeline, pingMillis));
    } catch (Refused e) {
      HttpResponses.problem(request, e.problem());
    }
  }

  private MessageSocket.Sender client(HttpServerRequest request) throws Refused {
    Client client = gate.identify(request);
    Refused.ifPresent(client == null ? gate.unauthorized(request) : gate.refusal(client));
    MessageHeaders headers = MessageHeaders.of(request.headers()).withoutId();
    WaitOption wait = WaitOption.of(request, parts.config().ingest());
    if (wait.explain() || wait.forState()) {
      String option = wait.explain() ? "explain=true" : "wait=state";
      throw new Refused(ProblemCode.BAD_PARAMETER.problem(option + " needs a POST request"));
    }
    Refused.ifPresent(headers.problem());
    return new MessageSocket.Sender(
        Objects.requireNonNull(client),
        ClientAddress.of(request),
        headers,
        contentType(request),
        wait,
        () -> gate.refusal(gate.identifyAgain(request)));
  }

  /** Returns the content type of all frames. Browsers can set only the parameter. */
  private static @Nullable String contentType(HttpServerRequest request) {
    String parameter = request.getParam("content_type");
    return parameter == null ? request.getHeader(HttpHeaders.CONTENT_TYPE) : parameter;
  }
}
