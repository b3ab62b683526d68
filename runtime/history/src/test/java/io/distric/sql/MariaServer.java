package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A MariaDB server on a free port, with the empty database {@code shop}. */
final class MariaServer implements AutoCloseable {

  private final int port = FreePorts.find(1).getFirst();
  private final Path driver;
  private final Process process;

  MariaServer(Path dir) throws IOException, InterruptedException {
    Process find =
        new ProcessBuilder("../../config/tools/find-mariadb")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    List<String> found =
        new String(find.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    assertEquals(0, find.waitFor());
    driver = Path.of(found.getLast());
    Files.createDirectories(dir.resolve("shop"));
    process =
        new ProcessBuilder(
                found.getFirst(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + dir,
                "--socket=" + dir.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--innodb-log-file-size=4M",
                "--skip-grant-tables")
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("log").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    LocalCluster.await("the greeting of MariaDB", this::greets);
  }

  private boolean greets() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.getInputStream().read() >= 0;
    } catch (IOException starting) {
      return false;
    }
  }

  /** Returns the jar of the JDBC driver. */
  Path driver() {
    return driver;
  }

  String url() {
    return "jdbc:mariadb://127.0.0.1:%d/shop".formatted(port);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
