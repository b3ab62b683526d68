package io.distric.conformance;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Passes TCP connections on to a port, and cuts, delays or drops their bytes. Thread-safe. */
final class Wire implements AutoCloseable {

  private static final int BUFFER_BYTES = 64 << 10;
  private static final int BACKLOG = 50;

  private final int port = FreePorts.next();
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** The sockets whose bytes are dropped. Their other side does not learn that they close. */
  private final Set<Socket> dead = ConcurrentHashMap.newKeySet();

  /** The sockets whose other end is the worker. */
  private final Set<Socket> fromWorker = ConcurrentHashMap.newKeySet();

  private volatile boolean silent;
  private volatile Duration delay = Duration.ZERO;
  private @Nullable ServerSocket listener;

  Wire(int target) {
    this.target = target;
    repair();
  }

  String address() {
    return FreePorts.address(port);
  }

  /** Closes the open connections. */
  void cut() {
    sockets.forEach(this::close);
  }

  /** Drops all bytes of the open connections, as a firewall that has forgotten them. */
  void forget() {
    dead.addAll(sockets);
  }

  /** Drops the bytes that the worker sends over the open connections. It still gets all others. */
  void forgetWorker() {
    dead.addAll(fromWorker);
  }

  /** Drops all bytes, also those of new connections. */
  void silence() {
    silent = true;
    forget();
  }

  void delay(Duration time) {
    delay = time;
  }

  /** Ends all faults. Connections that have lost bytes are closed. */
  synchronized void repair() {
    silent = false;
    delay = Duration.ZERO;
    dead.forEach(this::close);
    if (listener == null) {
      ServerSocket opened = Expect.soon("port " + port + " is free", Expect.PATIENCE, this::listen);
      listener = opened;
      Thread.ofVirtual().name("accept").start(() -> accept(opened));
    }
  }

  /**
   * A process that another thread starts has copies of all sockets for a moment. So the port can
   * still be in use after its listener was closed.
   */
  private Optional<ServerSocket> listen() {
    try {
      return Optional.of(new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress()));
    } catch (BindException inUse) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Refuses connections until {@link #repair}, as the machine of a stopped coordinator. */
  @Override
  public synchronized void close() {
    if (listener != null) {
      close(listener);
      listener = null;
    }
    cut();
  }

  private void close(Closeable socket) {
    sockets.remove(socket);
    fromWorker.remove(socket);
    dead.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        connect(server, server.accept());
      } catch (IOException closed) {
        // The loop ends if the listener was closed. Otherwise, only one connection has failed.
      }
    }
  }

  private synchronized void connect(ServerSocket server, Socket near) throws IOException {
    if (server.isClosed()) {
      near.close();
      return;
    }
    Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
    sockets.addAll(Set.of(near, far));
    fromWorker.add(near);
    if (silent) {
      dead.addAll(Set.of(near, far));
    }
    Thread.ofVirtual().name("to coordinator").start(() -> copy(near, far));
    Thread.ofVirtual().name("to worker").start(() -> copy(far, near));
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        if (delay.isPositive()) {
          Thread.sleep(delay);
        }
        if (!dead.contains(from)) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (IOException | InterruptedException broken) {
      // The same as the end of the connection.
    }
    if (!dead.contains(to)) {
      close(to);
    }
    close(from);
  }
}
