package io.distric.examples.shop;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL server on a free port, with the tables of the shop. */
final class ShopDatabase implements AutoCloseable {

  private final Path bin;
  private final Path dir;
  private final List<String> asUser;
  private final int port;

  /** Creates the folder of a server. */
  ShopDatabase() throws IOException {
    bin = Path.of(run(List.of(Path.of("../config/tools/find-postgresql").toRealPath().toString())));
    dir = Files.createTempDirectory("distric-shop");
    // PostgreSQL refuses to run as root.
    boolean root = run(List.of("id", "-u")).equals("0");
    asUser = root ? List.of("setpriv", "--reuid=nobody", "--clear-groups") : List.of();
    if (root) {
      run(List.of("chown", "nobody", dir.toString()));
    }
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
  }

  /** The address for {@code databases.properties}. */
  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  /** Starts the server, and creates the tables. */
  void start(Path schema) throws IOException {
    server("initdb", "--username=shop", "--auth=trust", "--locale=C", "--no-sync");
    String options =
        "-p %d -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off"
            .formatted(port);
    server("pg_ctl", "start", "--wait", "--log=" + dir.resolve("log"), "--options=" + options);
    query(Files.readString(schema));
  }

  /** Runs SQL, and returns the rows as lines. */
  String query(String sql) throws IOException {
    String address = "postgresql://shop@127.0.0.1:" + port + "/postgres";
    return run(List.of(bin.resolve("psql").toString(), "-XAtq", "--command=" + sql, address));
  }

  private void server(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(asUser);
    command.addAll(List.of(bin.resolve(program).toString(), "--pgdata=" + dir.resolve("data")));
    command.addAll(List.of(arguments));
    run(command);
  }

  private static String run(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .directory(new File("/"))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command + " failed: " + output);
    }
    return output.strip();
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(dir.resolve("data/postmaster.pid"))) {
      server("pg_ctl", "stop", "--mode=immediate");
    }
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
