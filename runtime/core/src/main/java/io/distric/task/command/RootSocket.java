package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Sends requests to the script {@code deploy/systemd/root-command}. Thread-safe. */
final class RootSocket {

  private final Path path;

  /** The script answers one request at a time, and systemd refuses too many connections. */
  private final Semaphore connections = new Semaphore(4, true);

  RootSocket(Path path) {
    this.path = path;
  }

  boolean exists() {
    return path.toFile().exists();
  }

  /**
   * Sends a request. An interrupt does not end the wait, because the caller must know whether a
   * command has started. systemd limits the time of a request.
   *
   * @return the reason for a failure, which can follow "because"
   */
  Optional<String> send(String line, byte[]... parts) {
    connections.acquireUninterruptibly();
    try {
      return CompletableFuture.supplyAsync(() -> exchange(line, parts), Thread::startVirtualThread)
          .join();
    } finally {
      connections.release();
    }
  }

  private Optional<String> exchange(String line, byte[][] parts) {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      write(Channels.newOutputStream(channel), line, parts);
      String answer = new BufferedReader(Channels.newReader(channel, UTF_8)).readLine();
      if (answer == null) {
        throw new IOException("the connection was closed");
      }
      return answer.equals("ok") ? Optional.empty() : Optional.of(answer);
    } catch (IOException e) {
      return Optional.of(
          "%s does not answer (%s); run the agent as the service distric-agent, and see 'systemctl status distric-root.socket'"
              .formatted(path, e.getMessage()));
    }
  }

  private static void write(OutputStream out, String line, byte[][] parts) {
    try {
      out.write((line + '\n').getBytes(UTF_8));
      for (byte[] part : parts) {
        out.write(part);
      }
    } catch (IOException closed) {
      // The script can answer after the first line.
    }
  }
}
