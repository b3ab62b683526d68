package io.distric.source.mqtt;

import io.distric.source.FreePort;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A Mosquitto broker on a free port, and a client that publishes messages. */
final class MosquittoBroker implements AutoCloseable {

  private static final long WAIT_SECONDS = 30;

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
  private final String program;
  private final Path config;
  private final int port = FreePort.find();
  private Process process;

  /**
   * Starts a broker.
   *
   * @param settings lines for its configuration file
   */
  MosquittoBroker(Path dir, String... settings) throws IOException, InterruptedException {
    program = find();
    config =
        Files.writeString(
            dir.resolve("mosquitto.conf"),
            """
            user root
            log_type error
            log_type subscribe
            persistence true
            persistence_location %s/
            listener %d 127.0.0.1
            %s
            """
                .formatted(dir, port, String.join("\n", settings)));
    start();
  }

  private static String find() throws IOException, InterruptedException {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("config/tools/find-mosquitto"))) {
      root = root.getParent();
    }
    Process find =
        new ProcessBuilder(root.resolve("config/tools/find-mosquitto").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(find.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (find.waitFor() != 0) {
      throw new IOException("there is no Mosquitto broker");
    }
    return path;
  }

  /** Starts the broker, and returns when it accepts connections. */
  void start() throws IOException {
    process =
        new ProcessBuilder(program, "-c", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(config.resolveSibling("log").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
    while (!accepts()) {
      if (!process.isAlive() || System.nanoTime() - deadline > 0) {
        throw new IOException(
            "Mosquitto does not start: " + Files.readString(config.resolveSibling("log")));
      }
      Thread.onSpinWait();
    }
  }

  private boolean accepts() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException starting) {
      return false;
    }
  }

  /** Stops the broker, which stores its sessions and messages. */
  void stop() {
    process.destroy();
    process.onExit().join();
  }

  int port() {
    return port;
  }

  String url() {
    return "mqtt://127.0.0.1:" + port;
  }

  /** Publishes messages with QoS 1, and returns when the broker has them. */
  void publish(String topic, String... messages) throws Exception {
    publish(false, topic, messages);
  }

  /** Publishes a message that the broker sends to each new subscriber. */
  void publishRetained(String topic, String message) throws Exception {
    publish(true, topic, message);
  }

  /** Publishes a retained message to each of the topics {@code prefix/0}, {@code prefix/1} etc. */
  void publishRetained(String prefix, int topics) throws Exception {
    MqttClient client = connect();
    for (int i = 0; i < topics; i++) {
      publish(client, true, prefix + "/" + i, "{}");
    }
    client.disconnect().await(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Publishes a message several times with QoS 0, as fast as possible. */
  void publishUnconfirmed(String topic, String message, int times) throws Exception {
    MqttClient client = connect();
    for (int i = 0; i < times; i++) {
      client.publish(topic, Buffer.buffer(message), MqttQoS.AT_MOST_ONCE, false, false);
    }
    // The broker confirms this message after it has read the others.
    publish(client, false, "end of the burst", "");
    client.disconnect().await(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Creates an empty session, like a client whose connection fails before it subscribes. */
  void replaceSession(String clientId) throws Exception {
    for (boolean clean : new boolean[] {true, false}) {
      MqttClient client =
          MqttClient.create(
              vertx, new MqttClientOptions().setClientId(clientId).setCleanSession(clean));
      client.connect(port, "127.0.0.1").await(WAIT_SECONDS, TimeUnit.SECONDS);
      client.disconnect().await(WAIT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Returns how often a client has subscribed to a filter since the broker was started. */
  long subscriptions(String filter) throws IOException {
    return Files.readAllLines(config.resolveSibling("log")).stream()
        .filter(line -> line.endsWith(" 1 " + filter))
        .count();
  }

  private void publish(boolean retained, String topic, String... messages) throws Exception {
    MqttClient client = connect();
    for (String message : messages) {
      publish(client, retained, topic, message);
    }
    client.disconnect().await(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  private MqttClient connect() throws TimeoutException {
    MqttClient client = MqttClient.create(vertx);
    client.connect(port, "127.0.0.1").await(WAIT_SECONDS, TimeUnit.SECONDS);
    return client;
  }

  private static void publish(MqttClient client, boolean retained, String topic, String message)
      throws Exception {
    CompletableFuture<Integer> acknowledged = new CompletableFuture<>();
    client.publishCompletionHandler(acknowledged::complete);
    client.publish(topic, Buffer.buffer(message), MqttQoS.AT_LEAST_ONCE, false, retained);
    acknowledged.get(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    vertx.close().await();
    stop();
  }
}
