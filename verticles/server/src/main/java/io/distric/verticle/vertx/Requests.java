package io.distric.verticle.vertx;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.net.SocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wraps requests in a form that the routers and gRPC servers of Vert.x accept. */
public final class Requests {

  /** Gets the handlers for the body of a request, in place of the request. */
  public interface Body {
    void handler(@Nullable Handler<Buffer> handler);

    void exceptionHandler(@Nullable Handler<Throwable> handler);

    void endHandler(@Nullable Handler<Void> handler);
  }

  private static final class WithNote extends HttpServerRequestWrapper {
    private final Object note;

    WithNote(HttpServerRequest request, Object note) {
      super((HttpServerRequestInternal) request);
      this.note = note;
    }
  }

  private Requests() {}

  /** Returns a request that carries an object to the code that answers it. */
  public static HttpServerRequest withNote(HttpServerRequest request, Object note) {
    return new WithNote(request, note);
  }

  /** Returns the object of {@link #withNote}, or null if the request has none. */
  public static @Nullable Object noteOf(HttpServerRequest request) {
    return request instanceof WithNote wrapped ? wrapped.note : null;
  }

  /** Returns a request that comes from another address. */
  public static HttpServerRequest from(HttpServerRequest request, Supplier<SocketAddress> address) {
    return new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
      @Override
      public SocketAddress remoteAddress() {
        return address.get();
      }
    };
  }

  /** Returns a request whose readers get its body from another object. */
  public static HttpServerRequest withBody(HttpServerRequest request, Body body) {
    return new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
      @Override
      public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
        body.handler(handler);
        return this;
      }

      @Override
      public HttpServerRequest exceptionHandler(@Nullable Handler<Throwable> handler) {
        body.exceptionHandler(handler);
        return this;
      }

      @Override
      public HttpServerRequest endHandler(@Nullable Handler<Void> handler) {
        body.endHandler(handler);
        return this;
      }
    };
  }
}
