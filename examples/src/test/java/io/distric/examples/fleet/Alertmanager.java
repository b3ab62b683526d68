package io.distric.examples.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real Alertmanager with the configuration of the example, on a free port of the loopback. */
final class Alertmanager implements AutoCloseable {

  private static final String NODE_IN_EXAMPLE = "127.0.0.1:8080";

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final Path log;
  private final Process process;

  /**
   * Starts it for the node at an HTTP address. The token is in {@code run/secrets} of the folder.
   */
  Alertmanager(Path folder, String node) throws IOException {
    String program = find();
    String example = Files.readString(Path.of("fleet/alertmanager.yml"));
    assertTrue(example.contains(NODE_IN_EXAMPLE));
    Path config = folder.resolve("alertmanager.yml");
    Files.writeString(config, example.replace(NODE_IN_EXAMPLE, node));
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    log = folder.resolve("alertmanager.txt");
    List<String> command =
        List.of(
            program,
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("alertmanager"),
            "--web.listen-address=" + address,
            "--cluster.listen-address=");
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private static String find() throws IOException {
    Process finder =
        new ProcessBuilder("../config/tools/find-alertmanager")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(finder.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(0, finder.onExit().join().exitValue(), "find-alertmanager has failed");
    return path;
  }

  /** Reports full disks in one request, as Prometheus does. */
  void fire(String... hosts) throws Exception {
    post(Instant.now().plusSeconds(3600), hosts);
  }

  void resolve(String... hosts) throws Exception {
    post(Instant.now(), hosts);
  }

  private void post(Instant end, String... hosts) throws Exception {
    String alerts =
        Stream.of(hosts).map(host -> alert(host, end)).collect(Collectors.joining(",", "[", "]"));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/api/v2/alerts"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(alerts))
            .build();
    Fleet.await(() -> send(request), "status 200");
  }

  private static String alert(String host, Instant end) {
    return """
    {"labels": {"alertname": "DiskFull", "host": "%1$s", "job": "node", "severity": "critical"},
     "annotations": {"summary": "The disk of %1$s is more than 90 percent full"},
     "generatorURL": "http://prometheus.example/graph?g0.expr=disk_used_percent%%3E90",
     "endsAt": "%2$s"}
    """
        .formatted(host, end);
  }

  private String send(HttpRequest request) throws IOException, InterruptedException {
    assertTrue(process.isAlive(), Files.readString(log));
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      return "status " + response.statusCode() + " " + response.body();
    } catch (ConnectException starting) {
      return starting.toString();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    client.close();
  }
}
