package io.distric.verticle.execute.mail;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one mail. Confined to an event loop, once the mail client is created.
 *
 * <p>The mail client has no options to connect to a checked address, to abort a mail, or to tell
 * whether a failed mail was complete. So this class decorates the interfaces through which the
 * client gets its socket.
 */
final class MailSocket {

  private static final String LAST_LINE = ".\r\n";

  /** Maximum size of all replies together. The client would collect an endless one. */
  private static final int REPLY_BYTES_MAX = 64 << 10;

  /** Time in which the client can report a reply that came just before the connection ended. */
  private static final long LAST_REPLY_MILLIS = 200;

  private final Vertx vertx;
  private final InetSocketAddress address;
  private final BooleanSupplier commit;
  private final Consumer<Throwable> onBroken;
  private @Nullable NetClient connector;
  private long replyBytes;

  /**
   * Prepares a connection.
   *
   * @param address resolved, and with the name that the certificate must have
   * @param commit is asked before the last line of the mail
   */
  MailSocket(
      Vertx vertx,
      InetSocketAddress address,
      BooleanSupplier commit,
      Consumer<Throwable> onBroken) {
    this.vertx = vertx;
    this.address = address;
    this.commit = commit;
    this.onBroken = onBroken;
  }

  /** Returns the Vert.x for the mail client. */
  Vertx vertxForClient() {
    return decorate(
        Vertx.class,
        vertx,
        Map.of("createNetClient", options -> connector((NetClientOptions) options)));
  }

  /** Closes the connection, also in the middle of a mail. */
  void close() {
    if (connector != null) {
      connector.close();
    }
  }

  private NetClient connector(NetClientOptions options) {
    NetClient real = vertx.createNetClient(options);
    connector = real;
    SocketAddress checked = SocketAddress.inetSocketAddress(address);
    return decorate(
        NetClient.class, real, Map.of("connect", _ -> real.connect(checked).map(this::watch)));
  }

  /** Handles the end of the connection itself, because the client misses it in some states. */
  private NetSocket watch(NetSocket socket) {
    socket.exceptionHandler(this::failSoon);
    socket.closeHandler(_ -> failSoon(new IOException("the server has closed the connection")));
    return decorate(
        NetSocket.class,
        socket,
        Map.of(
            "exceptionHandler", _ -> socket,
            "closeHandler", _ -> socket,
            "handler", parser -> socket.handler(bytes -> read(bytes, parser)),
            "write", line -> write(socket, (String) line)));
  }

  private void failSoon(Throwable fault) {
    vertx.setTimer(LAST_REPLY_MILLIS, _ -> onBroken.accept(fault));
  }

  @SuppressWarnings("unchecked") // it is the argument of NetSocket.handler
  private void read(Buffer bytes, Object parser) {
    replyBytes += bytes.length();
    if (replyBytes > REPLY_BYTES_MAX) {
      onBroken.accept(new IOException("its replies have more than " + REPLY_BYTES_MAX + " bytes"));
    } else {
      ((Handler<Buffer>) parser).handle(bytes);
    }
  }

  private Future<Void> write(NetSocket socket, String line) {
    return line.equals(LAST_LINE) && !commit.getAsBoolean() ? socket.close() : socket.write(line);
  }

  /** Replaces some methods of an object, by name. A replacement gets the first argument. */
  private static <T> T decorate(
      Class<T> type, T real, Map<String, Function<Object, Object>> replaced) {
    InvocationHandler calls =
        (_, method, arguments) -> {
          Function<Object, Object> replacement = replaced.get(method.getName());
          try {
            return replacement == null
                ? method.invoke(real, arguments)
                : replacement.apply(arguments[0]);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
