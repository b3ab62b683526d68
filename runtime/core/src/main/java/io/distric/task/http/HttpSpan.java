package io.distric.task.http;

import io.distric.secret.Mask;
import io.distric.task.api.TaskContext;
import io.distric.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import javax.net.ssl.SSLHandshakeException;

/**
 * The span of an HTTP request. Its name and attributes follow the conventions of OpenTelemetry for
 * HTTP clients. It has no effect if the task is not traced.
 *
 * @param state the header {@code tracestate}; can be empty
 */
record HttpSpan(Span span, String state) {

  static final HttpSpan NONE = new HttpSpan(Span.getInvalid(), "");

  static HttpSpan start(TaskContext context, String method, HttpAddress address, Mask mask) {
    Span span =
        context instanceof HttpAttempt attempt ? attempt.startCall(method) : Span.getInvalid();
    if (span.isRecording()) {
      span.setAttribute("http.request.method", method);
      span.setAttribute("server.address", mask.inMessage(address.host()));
      span.setAttribute("server.port", address.port());
      span.setAttribute("url.full", mask.inMessage(address.toString()));
    }
    return new HttpSpan(span, context.tracestate().orElse(""));
  }

  /** Adds the trace context to a request, unless the task names a trace itself. */
  void setHeaders(RequestHeaders request, HttpContent content) {
    String reference = Tracing.reference(span);
    if (reference != null && !content.hasHeader(Tracing.HEADER)) {
      request.setHeader(Tracing.HEADER, reference);
      if (!state.isEmpty()) {
        request.setHeader(Tracing.STATE_HEADER, state);
      }
    }
  }

  void answered(int status) {
    span.setAttribute("http.response.status_code", status);
    if (status >= 400) {
      span.setAttribute("error.type", Integer.toString(status));
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }

  void failed(Exception cause, String description) {
    span.setAttribute("error.type", typeOf(cause).getName());
    span.setStatus(StatusCode.ERROR, description);
    span.end();
  }

  /** Dashboards select errors by the JDK's names for them. */
  private static Class<?> typeOf(Exception cause) {
    if (!(cause instanceof HttpTransport.Failure failure)) {
      return cause.getClass();
    }
    return switch (failure.reason()) {
      case UNREACHABLE, CLIENT_REFUSED -> ConnectException.class;
      case CONNECT_TIMEOUT -> HttpConnectTimeoutException.class;
      case TLS_REFUSED -> SSLHandshakeException.class;
      case TIMEOUT -> HttpTimeoutException.class;
      case FORBIDDEN, TUNNEL_REFUSED, INTERRUPTED, CONNECTION_LOST, INVALID_ANSWER ->
          IOException.class;
    };
  }
}
