package io.distric.source.kafka;

import io.distric.config.KafkaConfig;
import io.distric.packages.PackageFaults;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import io.distric.telemetry.LogNamespace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs a {@link KafkaReader} on a thread of its own, and starts it again after errors. */
final class KafkaSource implements Source, KafkaReader.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaSource.class);
  private static final long RETRY_MILLIS = 1000;
  private static final long CLOSE_MILLIS = 10_000;

  private final KafkaConfig config;
  private final KafkaSettings settings;
  private final SourceNode node;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicLong tombstones = new AtomicLong();
  private final Thread thread;
  private volatile String state;
  private volatile boolean failing;
  private volatile List<Partition> partitions = List.of();

  /** The last reader; null before the first connection. */
  private volatile @Nullable KafkaReader current;

  /** The last state that was logged. States of a busy node are not logged. */
  private String logged = "";

  KafkaSource(KafkaConfig config, KafkaSettings settings, SourceNode node) {
    this.config = config;
    this.settings = settings;
    this.node = node;
    this.state = "connects to " + config.servers();
    this.thread = Thread.ofPlatform().name("kafka").unstarted(LogNamespace.inherit(this::run));
    // Kafka finds its classes with the class loader of the thread.
    thread.setContextClassLoader(KafkaSource.class.getClassLoader());
  }

  void start() {
    thread.start();
  }

  @Override
  public String state() {
    return state;
  }

  @Override
  public boolean isFailing() {
    return failing;
  }

  @Override
  public long lag() {
    return partitions.stream().mapToLong(Partition::lag).sum();
  }

  @Override
  public List<Partition> partitions() {
    return partitions;
  }

  @Override
  public Optional<CompletableFuture<Void>> skip(String partition, long offset) {
    return Optional.ofNullable(current).flatMap(reader -> reader.skip(partition, offset));
  }

  @Override
  public long dropped() {
    return 0;
  }

  @Override
  public long tombstones() {
    return tombstones.get();
  }

  @Override
  public void onWaiting(String reason) {
    state = reason;
  }

  @Override
  public void onPartitions(List<Partition> found) {
    partitions = found;
  }

  @Override
  public void onTombstone() {
    tombstones.incrementAndGet();
  }

  private void run() {
    try {
      do {
        read();
      } while (!closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException | InterruptException stopped) {
      // close() interrupts this thread.
    }
  }

  /** Reads until an error occurs. */
  private void read() throws InterruptedException {
    try {
      Admin admin = settings.admin();
      try (KafkaReader reader = new KafkaReader(config, settings, admin, node, this)) {
        current = reader;
        while (closed.getCount() > 0) {
          reader.step();
          if (!reader.waits() || reader.hasFaults()) {
            setState(reader.state(), reader.hasFaults());
          }
        }
      } finally {
        close(admin);
      }
    } catch (InterruptException stopped) {
      throw stopped;
    } catch (RuntimeException | Error failed) {
      // An error can occur when Kafka loads a native library to read compressed records.
      LOG.debug("Reading from Kafka failed", failed);
      setState(
          PackageFaults.note(failed).orElseGet(() -> KafkaFaults.explain(failed, config)), true);
    }
  }

  private static void close(Admin admin) {
    // The client cannot close its connections while the thread is interrupted.
    boolean interrupted = Thread.interrupted();
    admin.close(Duration.ZERO);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void setState(String next, boolean isFault) {
    state = next;
    failing = isFault;
    if (!next.equals(logged)) {
      logged = next;
      LOG.atLevel(isFault ? Level.WARN : Level.INFO).log("Kafka: {}", next);
    }
  }

  @Override
  public void close() {
    closed.countDown();
    thread.interrupt();
    try {
      thread.join(CLOSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
