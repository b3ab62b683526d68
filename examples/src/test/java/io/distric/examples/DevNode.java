package io.distric.examples;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.examples.scorer.ScoreTask;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A node that {@code distric dev} runs in its own process, without the plugin of this module. */
public final class DevNode implements AutoCloseable {

  private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(120);

  private final Process process;
  private final Path folder;
  private final String addresses;

  private DevNode(Process process, Path folder) throws IOException, InterruptedException {
    this.process = process;
    this.folder = folder;
    this.addresses = awaitAddresses();
  }

  /**
   * Starts a node and waits until it is ready.
   *
   * @param folder for its data and output
   * @param catalog folder with rules, relative to this module
   * @param settings in the form {@code key=value}
   */
  public static DevNode start(Path folder, String catalog, String... settings) throws Exception {
    return start(folder, catalog, List.of("--insecure"), settings);
  }

  /** Starts a node that needs access keys. The folder can be that of a killed node. */
  public static DevNode startWithKeys(Path folder, String catalog, String... settings)
      throws Exception {
    Files.deleteIfExists(folder.resolve("data/node.json"));
    return start(folder, catalog, List.of(), settings);
  }

  private static DevNode start(Path folder, String catalog, List<String> flags, String... settings)
      throws Exception {
    List<String> command = distric("dev");
    command.addAll(flags);
    command.addAll(List.of("--http-port", "0", "--catalog", catalog));
    command.addAll(List.of("--data", folder.resolve("data").toString()));
    for (String setting : settings) {
      command.addAll(List.of("--set", setting));
    }
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out.txt").toFile())
            .start();
    try {
      return new DevNode(process, folder);
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      process.destroyForcibly().waitFor();
      throw failed;
    }
  }

  /** Returns the command line of {@code distric} with these arguments. It can be extended. */
  public static List<String> distric(String... arguments) throws URISyntaxException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElseThrow());
    // The optimizing compiler would cost more than it saves in a node that runs for seconds.
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", classPath()));
    command.add("io.distric.verticle.launch.Main");
    command.addAll(List.of(arguments));
    return command;
  }

  private static String classPath() throws URISyntaxException {
    String own = classes().toString();
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !Path.of(entry).toAbsolutePath().toString().equals(own))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** The jar or the folder with the classes of this module. */
  public static Path classes() throws URISyntaxException {
    return Path.of(ScoreTask.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toAbsolutePath();
  }

  private String awaitAddresses() throws IOException, InterruptedException {
    Path announced = folder.resolve("data/node.json");
    long deadline = System.nanoTime() + DEADLINE_NANOS;
    while (!Files.exists(announced)) {
      String output = Files.readString(folder.resolve("out.txt"));
      assertTrue(process.isAlive() && System.nanoTime() < deadline, output);
      process.waitFor(20, TimeUnit.MILLISECONDS);
    }
    return Files.readString(announced);
  }

  /** The {@code host:port} of a protocol, for example {@code grpc}. */
  public String address(String protocol) {
    Matcher address = Pattern.compile("\"" + protocol + "\":\"([^\"]+)\"").matcher(addresses);
    assertTrue(address.find(), addresses);
    return address.group(1);
  }

  /** Sends a message and waits for its results. */
  public HttpResponse<String> result(String message) throws IOException, InterruptedException {
    // A worker in another process can need long to start.
    String path = "/api/v1/messages?wait=result&timeout=60s";
    URI messages = URI.create("http://" + address("http") + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(messages)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(message))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
