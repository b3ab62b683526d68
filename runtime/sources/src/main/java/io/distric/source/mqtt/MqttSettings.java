package io.distric.source.mqtt;

import io.distric.access.Sha256;
import io.distric.config.MqttConfig;
import io.distric.config.Scope;
import io.distric.config.UnreadableFile;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.mqtt.MqttClientOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates the options of MQTT clients.
 *
 * @param config the configuration
 * @param host name or IP address of the broker
 * @param port port of the broker
 * @param tls whether connections are encrypted
 * @param queueBytesMax memory of a connection for messages that wait for the node. Messages with
 *     QoS 0 have the same amount again
 * @param scope the namespace that reads
 */
record MqttSettings(
    MqttConfig config, String host, int port, boolean tls, long queueBytesMax, Scope scope) {

  /**
   * Maximum length of a packet. {@link LongMessages} cuts longer ones to it. It is more than a node
   * can accept, so that the node refuses such a message with a reason.
   */
  static final int PACKET_BYTES_MAX = 32 << 20;

  /** The client counts these bytes too, unlike the length in a packet. */
  private static final int FIXED_HEADER_BYTES_MAX = 5;

  private static final long QUEUE_BYTES_MAX = 64L << 20;
  private static final long QUEUE_BYTES_MIN = 4L << 20;
  private static final int ID_DIGITS = 8;
  private static final int CONNECT_MILLIS = 5000;
  private static final int KEEP_ALIVE_SECONDS = 30;

  /**
   * Reads the configuration.
   *
   * @throws IOException if a file is missing; the message is for the operator
   */
  static MqttSettings of(MqttConfig config) throws IOException {
    String file = config.authoritiesFile();
    if (!file.isEmpty() && !Files.isReadable(Path.of(file))) {
      throw new IOException(
          "mqtt.authoritiesFile = '%s' is not a readable file%s"
              .formatted(file, UnreadableFile.ownershipSuffix(Path.of(file))));
    }
    URI url = URI.create(config.url());
    boolean tls = url.getScheme().equals("mqtts");
    int port = tls ? MqttClientOptions.DEFAULT_TLS_PORT : MqttClientOptions.DEFAULT_PORT;
    return new MqttSettings(
        config,
        // The client expects IPv6 addresses without brackets.
        url.getHost().replaceAll("[\\[\\]]", ""),
        url.getPort() < 0 ? port : url.getPort(),
        tls,
        QUEUE_BYTES_MAX,
        Scope.NODE);
  }

  /** Returns these settings for a namespace. */
  MqttSettings in(Scope namespace) {
    long bytes =
        namespace.isDefault()
            ? queueBytesMax
            : Math.max(QUEUE_BYTES_MIN, namespace.memory(queueBytesMax));
    return new MqttSettings(config, host, port, tls, bytes, namespace);
  }

  /**
   * Returns the beginning of the client ids. A namespace has sessions of its own, and does not
   * continue those of a deleted one with its name.
   */
  String clientName() {
    return scope.isDefault()
        ? config.name()
        : config.name() + "-" + Sha256.hex(scope.id()).substring(0, ID_DIGITS);
  }

  /** Returns the options for a client whose session the broker keeps. */
  MqttClientOptions options(String clientId) {
    MqttClientOptions options = new MqttClientOptions();
    options.setClientId(clientId);
    options.setCleanSession(false);
    options.setAutoAck(false);
    // MqttConnection sends the pings itself, because it also uses their answers.
    options.setAutoKeepAlive(false);
    options.setKeepAliveInterval(KEEP_ALIVE_SECONDS);
    options.setMaxMessageSize(FIXED_HEADER_BYTES_MAX + PACKET_BYTES_MAX);
    options.setConnectTimeout(CONNECT_MILLIS);
    if (!config.user().isEmpty()) {
      options.setUsername(config.user());
    }
    if (!config.password().isEmpty()) {
      options.setPassword(config.password());
    }
    if (tls) {
      options.setSsl(true);
      options.setHostnameVerificationAlgorithm("HTTPS");
      if (!config.authoritiesFile().isEmpty()) {
        options.setTrustOptions(new PemTrustOptions().addCertPath(config.authoritiesFile()));
      }
    }
    return options;
  }
}
