package io.distric.verticle.refusal;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.UnknownFieldSet;
import io.distric.api.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.Base64;

/**
 * Sends errors as gRPC status. The details contain the error code ({@code google.rpc.ErrorInfo})
 * and the wait before the next attempt ({@code google.rpc.RetryInfo}).
 */
public final class GrpcResponses {

  private static final String DETAILS = "grpc-status-details-bin";
  private static final String TYPES = "type.googleapis.com/google.rpc.";
  private static final int OK = 200;
  private static final String MESSAGE = "grpc-message";

  /** Clients refuse more than 8 KiB of metadata. */
  private static final int MESSAGE_CHARS_MAX = 2000;

  private GrpcResponses() {}

  /** Ends a call with an error. Does nothing if the client has cancelled it. */
  public static void problem(GrpcServerResponse<?, ?> response, Problem problem) {
    ifOpen(
        () -> {
          response.trailers().set(DETAILS, details(problem));
          end(response, status(problem), message(problem));
        });
  }

  /** Ends a call with a status and its message. */
  public static void end(GrpcServerResponse<?, ?> response, GrpcStatus status, String message) {
    // Vert.x would also encode punctuation, which some clients do not decode.
    response.trailers().set(MESSAGE, HeaderText.encode(message, MESSAGE_CHARS_MAX));
    response.status(status).end();
  }

  /** Refuses a request without its service. */
  public static void problem(HttpServerRequest request, Problem problem) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    MultiMap fields =
        response.headWritten()
            ? response.trailers()
            : response.setStatusCode(OK).headers().set("content-type", "application/grpc");
    fields
        .set("grpc-status", Integer.toString(status(problem).code))
        .set(MESSAGE, HeaderText.encode(message(problem), MESSAGE_CHARS_MAX))
        .set(DETAILS, details(problem));
    response.end();
  }

  /** Tells the client that messages must not be compressed. Vert.x would offer gzip. */
  public static void acceptOnlyPlain(HttpServerResponse response) {
    response.headersEndHandler(end -> response.headers().set("grpc-accept-encoding", "identity"));
  }

  /**
   * Returns true if the messages of a call are not compressed. Otherwise refuses the call, because
   * a small message could expand to any size.
   */
  public static boolean isPlain(GrpcServerRequest<?, ?> request) {
    String encoding = request.encoding();
    if (encoding == null || encoding.equals("identity")) {
      return true;
    }
    end(
        request.response(),
        GrpcStatus.UNIMPLEMENTED,
        "unsupported grpc-encoding '" + encoding + "'; send messages uncompressed");
    return false;
  }

  /** Runs an action that sends something. Does nothing if the client has cancelled the call. */
  public static void ifOpen(Runnable send) {
    try {
      send.run();
    } catch (IllegalStateException cancelled) {
      // Vert.x reports a cancelled call only with this exception.
    }
  }

  /** Returns the gRPC status of an error. */
  public static GrpcStatus status(Problem problem) {
    return switch (problem.status()) {
      case 401 -> GrpcStatus.UNAUTHENTICATED;
      case 403 -> GrpcStatus.PERMISSION_DENIED;
      case 404 -> GrpcStatus.NOT_FOUND;
      case 409 -> GrpcStatus.ALREADY_EXISTS;
      case 429 -> GrpcStatus.RESOURCE_EXHAUSTED;
      case 503 -> GrpcStatus.UNAVAILABLE;
      default -> problem.status() < 500 ? GrpcStatus.INVALID_ARGUMENT : GrpcStatus.INTERNAL;
    };
  }

  private static String message(Problem problem) {
    return problem.code() + ": " + problem.detail();
  }

  /** Encodes a {@code google.rpc.Status}. The numbers are those of its fields. */
  private static String details(Problem problem) {
    ByteString info =
        field(1, ByteString.copyFromUtf8(problem.code()))
            .concat(field(2, ByteString.copyFromUtf8("distric")));
    ByteString details = field(3, any("ErrorInfo", info));
    if (problem.retryAfterSeconds() > 0) {
      Duration wait = Duration.newBuilder().setSeconds(problem.retryAfterSeconds()).build();
      details = details.concat(field(3, any("RetryInfo", field(1, wait.toByteString()))));
    }
    ByteString code =
        UnknownFieldSet.newBuilder()
            .mergeVarintField(1, status(problem).code)
            .build()
            .toByteString();
    ByteString message = field(2, ByteString.copyFromUtf8(message(problem)));
    byte[] status = code.concat(message).concat(details).toByteArray();
    return Base64.getEncoder().withoutPadding().encodeToString(status);
  }

  private static ByteString any(String type, ByteString value) {
    return Any.newBuilder().setTypeUrl(TYPES + type).setValue(value).build().toByteString();
  }

  private static ByteString field(int number, ByteString value) {
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
    return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
  }
}
