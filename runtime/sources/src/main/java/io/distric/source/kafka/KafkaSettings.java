package io.distric.source.kafka;

import io.distric.config.KafkaConfig;
import io.distric.config.UnreadableFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates Kafka clients with the settings of the operator. */
final class KafkaSettings {

  /** Limits the compressed bytes of a response. {@link UnpackedBytes} limits a poll. */
  private static final int FETCH_BYTES_MAX = 8 << 20;

  private static final int TIMEOUT_MILLIS = 10_000;

  /** Settings that the file must not contain, because the source needs its own values. */
  private static final Set<String> FIXED =
      Set.of(
          ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
          ConsumerConfig.GROUP_ID_CONFIG,
          ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
          ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
          ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
          ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
          ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG);

  private static final Pattern SETTING = Pattern.compile("configuration ([a-z0-9._-]+)");

  private final Map<String, Object> common = new HashMap<>();

  private IsolationLevel isolation = IsolationLevel.READ_COMMITTED;

  private KafkaSettings() {}

  /**
   * Reads {@code kafka.propertiesFile}.
   *
   * @throws IOException if the file or one of its settings is invalid; the message is for the
   *     operator, without values, which can be secret
   */
  static KafkaSettings of(KafkaConfig config) throws IOException {
    KafkaSettings settings = new KafkaSettings();
    settings.common.put(ConsumerConfig.CLIENT_ID_CONFIG, "distric-" + config.name());
    if (!config.propertiesFile().isEmpty()) {
      Properties file = new Properties();
      try (Reader in = Files.newBufferedReader(Path.of(config.propertiesFile()))) {
        file.load(in);
      } catch (IOException | IllegalArgumentException unreadable) {
        throw new IOException(
            "kafka.propertiesFile '%s' %s"
                .formatted(config.propertiesFile(), UnreadableFile.reason(unreadable)),
            unreadable);
      }
      for (String name : file.stringPropertyNames()) {
        if (FIXED.contains(name)) {
          throw new IOException(
              "kafka.propertiesFile '%s' must not contain '%s', because DistriC sets it"
                  .formatted(config.propertiesFile(), name));
        }
        settings.common.put(name, file.getProperty(name));
      }
    }
    settings.common.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, config.servers());
    settings.check(config);
    return settings;
  }

  /** Completes and checks the settings without connecting. Errors do not contain values. */
  private void check(KafkaConfig config) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Kafka finds its classes with the class loader of the thread.
    thread.setContextClassLoader(KafkaSettings.class.getClassLoader());
    try {
      ConsumerConfig parsed = new ConsumerConfig(all());
      setTimeouts(parsed);
      String level = parsed.getString(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
      isolation = IsolationLevel.valueOf(level.toUpperCase(Locale.ROOT));
      var _ = new AdminClientConfig(common);
    } catch (KafkaException invalid) {
      Matcher setting = SETTING.matcher(String.valueOf(invalid.getMessage()));
      throw new IOException(
          "kafka.propertiesFile '%s' has an invalid value for %s"
              .formatted(
                  config.propertiesFile(), setting.find() ? setting.group(1) : "one of its keys"));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** The admin client refuses to start if a request may take longer than a whole call. */
  private void setTimeouts(ConsumerConfig parsed) {
    String requestKey = ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG;
    String callKey = ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG;
    int call = common.containsKey(callKey) ? parsed.getInt(callKey) : TIMEOUT_MILLIS;
    int request =
        common.containsKey(requestKey) ? parsed.getInt(requestKey) : Math.min(call, TIMEOUT_MILLIS);
    common.put(requestKey, request);
    common.put(callKey, Math.max(call, request));
  }

  private Map<String, Object> all() {
    Map<String, Object> all = new HashMap<>();
    all.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES_MAX);
    all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    all.putAll(common);
    // Otherwise, the consumer would create a deleted topic again.
    all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    all.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    all.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    return all;
  }

  KafkaConsumer<byte[], byte[]> consumer(UnpackedBytes limit) {
    return new KafkaConsumer<>(all(), limit.deserializer(), limit.deserializer());
  }

  /** Creates a producer whose records are stored by all replicas that are in sync. */
  KafkaProducer<byte[], byte[]> producer() {
    Map<String, Object> all = new HashMap<>();
    all.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MILLIS);
    all.putAll(common);
    all.put(ProducerConfig.ACKS_CONFIG, "all");
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(KafkaSettings.class.getClassLoader());
    try {
      return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  Admin admin() {
    // Config providers and login modules have keys that the client does not list.
    return Admin.create(common);
  }

  /** Returns whether the consumer waits for the end of transactions. */
  IsolationLevel isolation() {
    return isolation;
  }
}
