package io.distric.qa.faults;

import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A process of nginx that keeps all its files in a folder. */
public final class Nginx implements AutoCloseable {

  /** The root of the repository. */
  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private final Process process;

  /**
   * Starts nginx, and waits until it accepts connections.
   *
   * @param server a block {@code server} that listens on the port
   */
  public Nginx(Path dir, String server, int port) throws IOException, InterruptedException {
    Path config = Files.writeString(dir.resolve("nginx.conf"), config(server));
    process =
        new ProcessBuilder(find(), "-p", dir.toString(), "-c", config.toString(), "-e", "stderr")
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("nginx.log").toFile())
            .start();
    LocalCluster.await("nginx listens or ends", () -> !process.isAlive() || accepts(port));
    if (!process.isAlive()) {
      throw new IOException("nginx has ended: " + Files.readString(dir.resolve("nginx.log")));
    }
  }

  private static String config(String server) {
    return """
    daemon off;
    master_process off;
    pid nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path temp;
      proxy_temp_path temp;
      fastcgi_temp_path temp;
      uwsgi_temp_path temp;
      scgi_temp_path temp;
      %s
    }
    """
        .formatted(server);
  }

  private static String find() throws IOException, InterruptedException {
    Process find =
        new ProcessBuilder(ROOT.resolve("config/tools/find-nginx").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(find.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (find.waitFor() != 0) {
      throw new IOException("there is no nginx");
    }
    return path;
  }

  private static boolean accepts(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    }
  }

  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }
}
