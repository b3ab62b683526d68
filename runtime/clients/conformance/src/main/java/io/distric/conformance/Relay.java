package io.distric.conformance;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.parsetools.RecordParser;
import java.util.function.Consumer;

/**
 * One gRPC stream from the worker to a coordinator, whose messages pass the {@link Proxy}. Confined
 * to its context, except for the methods that the proxy calls.
 */
final class Relay {

  /** A flag for compression, and the length of the message. */
  private static final int PREFIX_BYTES = 5;

  /** The error code of HTTP/2 with which nginx resets a stream. */
  private static final int INTERNAL_ERROR = 2;

  private final Proxy proxy;
  private final int coordinator;
  private final Context context;
  private final HttpServerResponse toWorker;
  private final HttpClientRequest toCoordinator;
  private volatile boolean open = true;
  private boolean greeted;
  private long limitedBytes;

  Relay(
      Proxy proxy,
      int coordinator,
      Context context,
      HttpServerResponse toWorker,
      HttpClientRequest toCoordinator) {
    this.proxy = proxy;
    this.coordinator = coordinator;
    this.context = context;
    this.toWorker = toWorker;
    this.toCoordinator = toCoordinator;
  }

  /** Passes messages on until the worker has left or the coordinator ends the stream. */
  void start(HttpServerRequest request, Future<Void> left) {
    toCoordinator.setChunked(true).headers().setAll(request.headers());
    toCoordinator.exceptionHandler(_ -> broken());
    toCoordinator.response().onSuccess(this::answered).onFailure(_ -> broken());
    request.handler(messages(WorkerMessage.parser(), this::fromWorker));
    request.endHandler(_ -> toCoordinator.end());
    left.onSuccess(_ -> left());
    request.resume();
  }

  int coordinator() {
    return coordinator;
  }

  boolean isOpen() {
    return open;
  }

  /** Sends a message to the worker, as if it came from the coordinator. */
  void send(CoordinatorMessage message) {
    context.runOnContext(_ -> write(message));
  }

  /** Sends a last Hello without slots in the name of the worker, and leaves the stream. */
  void retire(Hello greeting) {
    Hello.Builder last = greeting.toBuilder().setSlots(0).clearTaskTypes();
    context.runOnContext(
        _ -> {
          if (open) {
            toCoordinator.write(frame(WorkerMessage.newBuilder().setHello(last).build()));
            left();
          }
        });
  }

  private void fromWorker(WorkerMessage message) {
    if (!open) {
      return;
    }
    limitedBytes = proxy.bytesMax() == 0 ? 0 : limitedBytes + message.getSerializedSize();
    if (limitedBytes > proxy.bytesMax()) {
      left();
      toWorker.reset(INTERNAL_ERROR);
      return;
    }
    boolean first = !greeted;
    greeted = true;
    if (proxy.fromWorker(this, message, first)) {
      toCoordinator.write(frame(message));
    }
  }

  private void answered(HttpClientResponse response) {
    response.exceptionHandler(_ -> broken());
    if (!open) {
      return;
    }
    toWorker.setStatusCode(response.statusCode()).headers().setAll(response.headers());
    response.handler(messages(CoordinatorMessage.parser(), this::fromCoordinator));
    response.endHandler(
        _ -> {
          if (open) {
            open = false;
            response.trailers().forEach(it -> toWorker.putTrailer(it.getKey(), it.getValue()));
            toWorker.end();
            toCoordinator.reset();
          }
        });
  }

  private void fromCoordinator(CoordinatorMessage message) {
    if (open) {
      proxy.fromCoordinator(this, message).ifPresent(this::write);
    }
  }

  private void write(CoordinatorMessage message) {
    if (open) {
      toWorker.write(frame(message));
    }
  }

  private void left() {
    if (open) {
      open = false;
      context.owner().setTimer(proxy.linger().toMillis(), _ -> toCoordinator.reset());
    }
  }

  private void broken() {
    if (open) {
      open = false;
      toWorker.reset();
    }
  }

  private static Buffer frame(Message message) {
    byte[] bytes = message.toByteArray();
    return Buffer.buffer().appendByte((byte) 0).appendInt(bytes.length).appendBytes(bytes);
  }

  /** Splits the bytes of a stream into messages. */
  private <M> Handler<Buffer> messages(Parser<M> parser, Consumer<M> receiver) {
    RecordParser records = RecordParser.newFixed(PREFIX_BYTES);
    records.handler(
        new Handler<>() {
          private boolean inMessage;

          @Override
          public void handle(Buffer part) {
            if (!inMessage && part.getInt(1) > 0) {
              inMessage = true;
              records.fixedSizeMode(part.getInt(1));
              return;
            }
            byte[] bytes = inMessage ? part.getBytes() : new byte[0];
            inMessage = false;
            records.fixedSizeMode(PREFIX_BYTES);
            try {
              receiver.accept(parser.parseFrom(bytes));
            } catch (InvalidProtocolBufferException e) {
              broken();
            }
          }
        });
    return records;
  }
}
