package io.distric.storage.postgresql;

import io.distric.config.ConfigLoader;
import io.distric.config.HistoryConfig;
import io.distric.config.Scope;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.TestCertificate;
import io.distric.storage.contract.TestHistory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/** A PostgreSQL server on a free port, with a new folder. */
public final class PostgresServer implements AutoCloseable {

  /** Password of the user {@code distric}. */
  public static final String PASSWORD = "it's secret";

  private static final String USER = "distric";

  private final Path bin;
  private final Path dir;
  private final List<String> asUser;
  private final List<String> options;
  private int port;
  private Process process;

  private PostgresServer(Path bin, Path dir, List<String> asUser, List<String> options) {
    this.bin = bin;
    this.dir = dir;
    this.asUser = asUser;
    this.options = options;
  }

  /** Creates a server. {@code options} are settings such as {@code fsync=off}. */
  public static PostgresServer start(String... options) throws IOException, InterruptedException {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("config/tools/find-postgresql"))) {
      root = root.getParent();
    }
    Path bin = Path.of(run(List.of(root.resolve("config/tools/find-postgresql").toString())));
    Path dir = Files.createTempDirectory("distric-postgresql");
    boolean isRoot = run(List.of("id", "-u")).equals("0");
    if (isRoot) {
      run(List.of("chown", "nobody", dir.toString()));
    }
    // PostgreSQL refuses to run as root.
    List<String> asUser =
        isRoot ? List.of("setpriv", "--reuid=nobody", "--clear-groups") : List.of();
    PostgresServer server = new PostgresServer(bin, dir, asUser, List.of(options));
    server.create();
    server.port = FreePorts.find(1).getFirst();
    server.resume();
    return server;
  }

  private void create() throws IOException, InterruptedException {
    Path password = dir.resolve("password");
    Files.writeString(password, PASSWORD);
    run(
        command(
            "initdb",
            "--pgdata=" + dir.resolve("data"),
            "--username=" + USER,
            "--auth=scram-sha-256",
            "--pwfile=" + password,
            "--encoding=UTF8",
            "--locale=C",
            "--no-sync"));
  }

  /** Starts the server again. */
  void resume() throws IOException {
    List<String> command =
        command(
            "postgres",
            "-D",
            dir.resolve("data").toString(),
            "-p",
            Integer.toString(port),
            "-c",
            "listen_addresses=127.0.0.1",
            "-c",
            "unix_socket_directories=");
    for (String option : options) {
      command.add("-c");
      command.add(option);
    }
    process =
        new ProcessBuilder(command)
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Ends the server like a crash. Connections break. */
  void crash() throws IOException, InterruptedException {
    run(List.of("kill", "-QUIT", Long.toString(process.pid())));
    process.waitFor();
  }

  /** Starts the server again with TLS. */
  void enableTls(TestCertificate certificate) throws IOException, InterruptedException {
    crash();
    Path data = dir.resolve("data");
    run(List.of("cp", certificate.certificate().toString(), data.resolve("server.crt").toString()));
    run(List.of("cp", certificate.key().toString(), data.resolve("server.key").toString()));
    run(List.of("chmod", "600", data.resolve("server.key").toString()));
    if (!asUser.isEmpty()) {
      run(List.of("chown", "nobody", data + "/server.crt", data + "/server.key"));
    }
    Files.writeString(data.resolve("postgresql.auto.conf"), "ssl = on\n");
    resume();
  }

  /** Settings of a node that uses the server. */
  HistoryConfig config(String... more) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("history.store", "postgresql");
    settings.put("history.url", url());
    settings.put("history.password", PASSWORD);
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    return ConfigLoader.with(settings).history();
  }

  /** Address of the database with the name of the user, as PostgreSQL writes it. */
  public String url() {
    return "postgresql://%s@127.0.0.1:%d/postgres".formatted(USER, port);
  }

  /** Deletes all tables of the history. */
  void clear() throws IOException {
    execute(
        "drop table if exists distric_instances, distric_labels, distric_expiries,"
            + " distric_history,"
            + " distric_history_gaps");
  }

  /** Opens connections of its own. */
  Database connect() throws IOException {
    return new Database(DatabaseAddress.of(config(), Assertions::fail), Scope.NODE);
  }

  /** Opens a connection that can stay in a transaction. */
  public Connection jdbc() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(port), USER, PASSWORD);
  }

  /** Runs a statement, as soon as the server answers. */
  public void execute(String statement) throws IOException {
    try (Database database = connect()) {
      TestHistory.await(
          () -> {
            try {
              database.runAll(statement);
              return true;
            } catch (IOException starting) {
              return false;
            }
          });
    }
  }

  private List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>(asUser);
    command.add(bin.resolve(program).toString());
    command.addAll(List.of(arguments));
    return command;
  }

  private static String run(List<String> command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .directory(new File("/"))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (process.waitFor() != 0) {
      throw new IOException(command + " failed: " + output);
    }
    return output;
  }

  @Override
  public void close() throws IOException {
    try {
      crash();
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
