package io.distric.verticle.execute.mail;

import io.distric.codec.MailName;
import io.distric.task.mail.MailTransport.End;
import io.distric.task.mail.MailTransport.Result;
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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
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

  /** Time in which the client can report a reply that came just before the connection ended. */
  private static final long LAST_REPLY_MILLIS = 200;

  private final Vertx vertx;
  private final InetSocketAddress address;
  private final BooleanSupplier commit;
  private final Consumer<Result> onEnd;
  private final MailDialogue dialogue = new MailDialogue();
  private String ownName;
  private @Nullable NetClient connector;
  private long greetingTimer = -1;
  private boolean hasEnded;

  /**
   * Prepares a connection.
   *
   * @param address resolved, and with the name that the certificate must have
   * @param ownName the name for EHLO; empty: the local address
   * @param commit is asked before the last line of the mail
   * @param onEnd gets the failures
   */
  MailSocket(
      Vertx vertx,
      InetSocketAddress address,
      String ownName,
      BooleanSupplier commit,
      Consumer<Result> onEnd) {
    this.vertx = vertx;
    this.address = address;
    this.ownName = ownName;
    this.commit = commit;
    this.onEnd = onEnd;
  }

  /** Gives up unless the server greets within a time; 0: no limit. */
  void awaitGreeting(long millis) {
    if (millis > 0) {
      greetingTimer =
          vertx.setTimer(
              millis,
              _ -> {
                if (!dialogue.isGreeted()) {
                  String host = address.getAddress().getHostAddress();
                  end(new Result(End.UNAVAILABLE, host + " has not answered in " + millis + " ms"));
                }
              });
    }
  }

  /** Reports a failure. The client gets no further replies. */
  void end(Result failure) {
    hasEnded = true;
    boolean isUnavailable = failure.end() == End.BROKEN && !dialogue.isGreeted();
    onEnd.accept(isUnavailable ? new Result(End.UNAVAILABLE, failure.reason()) : failure);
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
    vertx.cancelTimer(greetingTimer);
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
    if (ownName.isEmpty()) {
      ownName = MailName.of(InetAddress.ofLiteral(socket.localAddress().hostAddress()));
    }
    socket.exceptionHandler(this::failSoon);
    socket.closeHandler(_ -> failSoon(new IOException("the server has closed the connection")));
    return decorate(
        NetSocket.class,
        socket,
        Map.of(
            "exceptionHandler", _ -> socket,
            "closeHandler", _ -> socket,
            "handler", parser -> socket.handler(bytes -> read(socket, bytes, parser)),
            "write", line -> write(socket, (String) line)));
  }

  private void failSoon(Throwable fault) {
    vertx.setTimer(LAST_REPLY_MILLIS, _ -> end(VertxMail.explain(fault)));
  }

  @SuppressWarnings("unchecked") // it is the argument of NetSocket.handler
  private void read(NetSocket socket, Buffer bytes, Object parser) {
    if (hasEnded) {
      return;
    }
    Optional<Result> failure =
        dialogue.receive(
            bytes.toString(StandardCharsets.ISO_8859_1),
            line ->
                ((Handler<Buffer>) parser)
                    .handle(Buffer.buffer(line.getBytes(StandardCharsets.ISO_8859_1))));
    if (failure.isPresent()) {
      socket.write("QUIT\r\n");
      end(failure.get());
    }
  }

  private Future<Void> write(NetSocket socket, String line) {
    return line.equals(LAST_LINE) && !commit.getAsBoolean()
        ? socket.close()
        : socket.write(dialogue.send(line, ownName));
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
