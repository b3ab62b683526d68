package io.distric.verticle.ingest.grpc;

import io.distric.telemetry.MessageLimit;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.IngestMeters;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.vertx.Requests;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory of gRPC messages that have partly arrived. Without it, many calls that send a
 * large message at the same time could fill the heap. Confined to the event loop of the server.
 */
final class GrpcUploads {

  /** Each message begins with a flag and four bytes for its length. */
  private static final int PREFIX_BYTES = 5;

  private final MemoryBudget memory;
  private final IngestMeters meters;

  /** Bytes of all incomplete messages. */
  private long partial;

  GrpcUploads(MemoryBudget memory, IngestMeters meters) {
    this.memory = memory;
    this.meters = meters;
  }

  /** Returns a request that ends with an error if incomplete messages alone exceed the limit. */
  HttpServerRequest limit(HttpServerRequest request) {
    return Requests.withBody(request, new Call(request));
  }

  /** Passes the data of a call on to its service. */
  private final class Call implements Requests.Body {
    private final HttpServerRequest request;
    private @Nullable Handler<Throwable> onFailure;
    private int prefixRead;

    /** Missing bytes of the current message; while its prefix arrives, a part of its length. */
    private long missing;

    private long held;
    private boolean ended;

    Call(HttpServerRequest request) {
      this.request = request;
      request.exceptionHandler(this::failed);
    }

    @Override
    public void handler(@Nullable Handler<Buffer> service) {
      request.handler(service == null ? null : chunk -> received(chunk, service));
    }

    @Override
    public void exceptionHandler(@Nullable Handler<Throwable> service) {
      onFailure = service;
    }

    @Override
    public void endHandler(@Nullable Handler<Void> service) {
      request.endHandler(
          end -> {
            hold(0);
            if (service != null && !ended) {
              service.handle(null);
            }
          });
    }

    private void received(Buffer chunk, Handler<Buffer> service) {
      if (ended) {
        return;
      }
      hold(incompleteAfter(chunk));
      if (held == 0 || partial == held || partial <= memory.bytesMax()) {
        service.handle(chunk);
        return;
      }
      meters.shed(MessageLimit.INFLIGHT_BYTES, 1);
      GrpcResponses.problem(request, memory.refusal());
      failed(new HttpClosedException("the call was refused"));
      // The stream has to end, because the service keeps the received part until then.
      var _ = request.response().reset(0);
    }

    /** Returns the received bytes of the message that is incomplete after a chunk. */
    private long incompleteAfter(Buffer chunk) {
      long incomplete = held;
      int at = 0;
      while (at < chunk.length()) {
        if (prefixRead < PREFIX_BYTES) {
          missing = prefixRead == 0 ? 0 : missing << Byte.SIZE | chunk.getUnsignedByte(at);
          prefixRead++;
          at++;
        } else {
          int count = (int) Math.min(missing, chunk.length() - at);
          missing -= count;
          incomplete += count;
          at += count;
        }
        if (prefixRead == PREFIX_BYTES && missing == 0) {
          prefixRead = 0;
          incomplete = 0;
        }
      }
      // The service drops the data of a call that it has refused.
      return request.response().ended() ? Math.min(incomplete, held) : incomplete;
    }

    private void failed(Throwable cause) {
      hold(0);
      Handler<Throwable> service = ended ? null : onFailure;
      ended = true;
      if (service != null) {
        GrpcResponses.ifOpen(() -> service.handle(cause));
      }
    }

    private void hold(long bytes) {
      memory.keep(bytes - held);
      partial += bytes - held;
      held = bytes;
    }
  }
}
