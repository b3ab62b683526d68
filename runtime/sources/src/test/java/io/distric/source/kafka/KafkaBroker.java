package io.distric.source.kafka;

import io.distric.source.FreePort;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.metadata.storage.Formatter;

/** A Kafka server in this process, on free ports. */
final class KafkaBroker implements AutoCloseable {

  /** User and password of the second listener. */
  static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required"
          + " username=\"distric\" password=\"%s\";";

  private static final String SEGMENT = "00000000000000000000.log";

  private final Path dir;
  private final KafkaConfig parsed;
  private final int port;
  private final int securePort;
  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private KafkaRaftServer server;

  KafkaBroker(Path dir) throws Exception {
    this.dir = dir;
    port = FreePort.find();
    securePort = FreePort.find();
    parsed = config(FreePort.find());
    new Formatter()
        .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
        .setNodeId(1)
        .setClusterId(Uuid.randomUuid().toString())
        .setDirectories(List.of(dir.toString()))
        .setMetadataLogDirectory(dir.toString())
        .setControllerListenerName("CONTROLLER")
        .run();
    server = new KafkaRaftServer(parsed, Time.SYSTEM);
    server.startup();
    admin = Admin.create(Map.of("bootstrap.servers", servers()));
    // An idempotent producer would notice the records that tests take away.
    producer = producer("enable.idempotence", "false");
  }

  private KafkaConfig config(int controller) {
    Properties config = new Properties();
    config.putAll(
        Map.ofEntries(
            Map.entry("process.roles", "broker,controller"),
            Map.entry("node.id", "1"),
            Map.entry("log.dirs", dir.toString()),
            Map.entry("controller.quorum.voters", "1@127.0.0.1:" + controller),
            Map.entry("controller.listener.names", "CONTROLLER"),
            Map.entry(
                "listeners",
                "PLAIN://127.0.0.1:%d,SECURE://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
                    .formatted(port, securePort, controller)),
            Map.entry(
                "listener.security.protocol.map",
                "PLAIN:PLAINTEXT,SECURE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"),
            Map.entry("inter.broker.listener.name", "PLAIN"),
            Map.entry("sasl.enabled.mechanisms", "PLAIN"),
            Map.entry(
                "listener.name.secure.plain.sasl.jaas.config",
                LOGIN.formatted("right").replace(";", " user_distric=\"right\";")),
            Map.entry("authorizer.class.name", StandardAuthorizer.class.getName()),
            Map.entry("allow.everyone.if.no.acl.found", "true"),
            Map.entry("super.users", "User:ANONYMOUS"),
            Map.entry("offsets.topic.replication.factor", "1"),
            Map.entry("transaction.state.log.replication.factor", "1"),
            Map.entry("transaction.state.log.min.isr", "1"),
            Map.entry("transaction.state.log.num.partitions", "1"),
            Map.entry("auto.create.topics.enable", "false"),
            // On a slow machine, the broker must not count as failed.
            Map.entry("broker.session.timeout.ms", "120000"),
            Map.entry("broker.heartbeat.interval.ms", "200"),
            // Instead of 128 MB.
            Map.entry("log.cleaner.dedupe.buffer.size", "4194304"),
            Map.entry("num.io.threads", "1"),
            Map.entry("num.network.threads", "1"),
            Map.entry("background.threads", "1")));
    return KafkaConfig.fromProps(config);
  }

  String servers() {
    return "127.0.0.1:" + port;
  }

  /** Address of the listener with a password. */
  String secureServers() {
    return "127.0.0.1:" + securePort;
  }

  void create(String topic, int partitions) throws ExecutionException, InterruptedException {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  /** Deletes a topic with one partition, and creates it again. */
  void recreate(String topic) throws ExecutionException, InterruptedException {
    admin.deleteTopics(List.of(topic)).all().get();
    create(topic, 1);
  }

  /** Allows the user of the second listener only one operation on a topic. */
  void allowOnly(String topic, AclOperation operation)
      throws ExecutionException, InterruptedException {
    AclBinding rule =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:distric", "*", operation, AclPermissionType.ALLOW));
    admin.createAcls(List.of(rule)).all().get();
  }

  /** Returns the number of bytes in the first partition of a topic. */
  long bytes(String topic) throws IOException {
    return Files.size(dir.resolve(topic + "-0").resolve(SEGMENT));
  }

  /**
   * Restarts the server, which has then lost the last records of some topics.
   *
   * @param bytes the remaining size of each of these topics, see {@link #bytes}
   */
  void restartWith(Map<String, Long> bytes) throws IOException {
    stop();
    for (Map.Entry<String, Long> topic : bytes.entrySet()) {
      Path folder = dir.resolve(topic.getKey() + "-0");
      try (FileChannel log = FileChannel.open(folder.resolve(SEGMENT), StandardOpenOption.WRITE);
          DirectoryStream<Path> indexes = Files.newDirectoryStream(folder, "*{index,snapshot}")) {
        log.truncate(topic.getValue());
        for (Path index : indexes) {
          Files.delete(index);
        }
      }
    }
    start();
  }

  void stop() {
    server.shutdown();
    server.awaitShutdown();
  }

  /** Starts the server again after {@link #stop}. */
  void start() {
    server = new KafkaRaftServer(parsed, Time.SYSTEM);
    server.startup();
  }

  /** Adds a record and a marker to the first partition of a topic, which consumers do not get. */
  void abortTransaction(String topic) throws ExecutionException, InterruptedException {
    try (KafkaProducer<String, String> aborting = openTransaction(topic, "aborted")) {
      aborting.abortTransaction();
    }
  }

  /** Adds a record to the first partition of a topic, and leaves its transaction open. */
  KafkaProducer<String, String> openTransaction(String topic, String value)
      throws ExecutionException, InterruptedException {
    KafkaProducer<String, String> open = producer("transactional.id", topic);
    open.initTransactions();
    open.beginTransaction();
    open.send(new ProducerRecord<>(topic, 0, null, value)).get();
    return open;
  }

  /** Sends records to the first partition, in as few batches as possible. */
  void sendBatch(String topic, String compression, List<String> values)
      throws ExecutionException, InterruptedException {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", servers(), "linger.ms", "60000", "compression.type", compression);
    try (var batching =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      var sent =
          values.stream()
              .map(it -> batching.send(new ProducerRecord<>(topic, 0, "a", it)))
              .toList();
      batching.flush();
      for (var each : sent) {
        each.get();
      }
    }
  }

  /** Replaces two bytes of the first partition of a topic on the disk, and returns the old ones. */
  int overwrite(String topic, long position, int bytes) throws IOException {
    try (var log =
        new RandomAccessFile(dir.resolve(topic + "-0").resolve(SEGMENT).toFile(), "rw")) {
      log.seek(position);
      int old = log.readUnsignedShort();
      log.seek(position);
      log.writeShort(bytes);
      return old;
    }
  }

  private KafkaProducer<String, String> producer(String setting, String value) {
    Map<String, Object> config =
        Map.of("bootstrap.servers", servers(), "linger.ms", "0", setting, value);
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  /** Sends the messages {@code {"n": first}} to {@code {"n": last}} to the first partition. */
  void sendNumbers(String topic, int first, int last)
      throws ExecutionException, InterruptedException {
    for (int n = first; n <= last; n++) {
      send(topic, 0, "a", "{\"n\": " + n + "}");
    }
  }

  /** Deletes the records before an offset. */
  void delete(String topic, int partition, long before)
      throws ExecutionException, InterruptedException {
    admin
        .deleteRecords(
            Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(before)))
        .all()
        .get();
  }

  /** Sends a record, and returns when it is stored. */
  void send(String topic, int partition, String key, String value, Header... headers)
      throws ExecutionException, InterruptedException {
    producer.send(new ProducerRecord<>(topic, partition, key, value, List.of(headers))).get();
  }

  /** Sends records to the first partition, and returns when all are stored. */
  void sendAll(String topic, List<String> values) throws ExecutionException, InterruptedException {
    try (KafkaProducer<String, String> ordered =
        producer("max.in.flight.requests.per.connection", "1")) {
      var sent =
          values.stream().map(it -> ordered.send(new ProducerRecord<>(topic, 0, "a", it))).toList();
      for (var each : sent) {
        each.get();
      }
    }
  }

  void sendCompressed(String topic, String compression, String value)
      throws ExecutionException, InterruptedException {
    try (KafkaProducer<String, String> compressing = producer("compression.type", compression)) {
      compressing.send(new ProducerRecord<>(topic, value)).get();
    }
  }

  /** Sends a record that has its own time. */
  void send(String topic, Instant time, String value)
      throws ExecutionException, InterruptedException {
    producer.send(new ProducerRecord<>(topic, 0, time.toEpochMilli(), "key", value)).get();
  }

  @Override
  public void close() {
    producer.close();
    admin.close();
    server.shutdown();
    server.awaitShutdown();
  }
}
