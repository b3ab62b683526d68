package io.distric.worker;

import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Resources;
import io.distric.grpc.v1.TaskType;
import io.distric.worker.system.HostName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The task types and the free capacity of a worker, as its heartbeats state them. Confined to the
 * loop.
 */
final class Slots {

  private static final int PROTOCOL = 1;
  private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Settings settings;
  private final Map<String, Offer<?>> offers;
  private final String boot = UUID.randomUUID().toString();
  private final Map<String, Integer> used = new HashMap<>();
  private final String hostName = HostName.local();
  private int instances = 1;
  private boolean draining;
  private Set<String> blocked = Set.of();
  private long sampledAt = System.nanoTime();
  private long cpuNanos = cpuNanos();
  private int millicores;
  private long certificateEnd;

  Slots(Settings settings, Map<String, Offer<?>> offers) {
    this.settings = settings;
    this.offers = offers;
  }

  @Nullable Offer<?> offer(String type) {
    return offers.get(type);
  }

  /** Occupies a slot if one is free. */
  boolean take(String type) {
    boolean free = used.getOrDefault(type, 0) < slots(Objects.requireNonNull(offers.get(type)));
    if (free) {
      used.merge(type, 1, Integer::sum);
    }
    return free;
  }

  void free(String type) {
    used.merge(type, -1, Integer::sum);
  }

  void scale(int number) {
    instances = number;
  }

  /** Offers no slots from now on. */
  void drain() {
    draining = true;
  }

  /** Offers no slots for exactly these types. Returns whether one of them is new. */
  boolean block(Set<String> types) {
    boolean isNew = !blocked.containsAll(types);
    blocked = Set.copyOf(types);
    return isNew;
  }

  private int slots(Offer<?> offer) {
    int own = offer.options().slots();
    return scaled(own == 0 ? settings.slots() : own);
  }

  private int scaled(int slots) {
    return draining
        ? 0
        : (int) Math.min(Integer.toUnsignedLong(instances) * slots, Integer.MAX_VALUE);
  }

  /**
   * Returns a heartbeat.
   *
   * @param first whether it is the first one of a stream, which also has the signatures
   * @param stuck returns the number of stuck attempts of a type
   */
  Hello hello(boolean first, ToIntFunction<String> stuck) {
    Hello.Builder hello =
        Hello.newBuilder()
            .setProtocol(PROTOCOL)
            .setWorker(settings.name())
            .setBoot(boot)
            .setSlots(scaled(settings.slots()))
            .setZone(settings.zone())
            .setVersion(
                Objects.requireNonNullElse(
                    Worker.class.getPackage().getImplementationVersion(), ""))
            .putAllLabels(settings.labels())
            .setInstances(instances)
            .setConfirmsEnds(true)
            .setResources(resources());
    offers.forEach(
        (name, offer) -> {
          TaskType.Builder type =
              TaskType.newBuilder()
                  .setName(name)
                  .setSlots(blocked.contains(name) ? 0 : slots(offer))
                  .setRunning(used.getOrDefault(name, 0))
                  .setStuck(stuck.applyAsInt(name))
                  .setSecrets(true);
          hello.addTaskTypes(first ? type.setSignature(offer.signature()) : type);
        });
    return hello.build();
  }

  private Resources resources() {
    long elapsed = System.nanoTime() - sampledAt;
    if (elapsed >= SAMPLE_NANOS) {
      long total = cpuNanos();
      millicores = (int) Math.max(0, (total - cpuNanos) * 1000 / elapsed);
      cpuNanos = total;
      sampledAt += elapsed;
      certificateEnd = settings.credentials().certificateEnd();
    }
    Runtime jvm = Runtime.getRuntime();
    return Resources.newBuilder()
        .setCores(jvm.availableProcessors())
        .setCpuUsedMillicores(millicores)
        .setMemoryLimitBytes(jvm.maxMemory())
        .setMemoryUsedBytes(jvm.totalMemory() - jvm.freeMemory())
        .setHostName(hostName)
        .setCertificateEndMillis(certificateEnd)
        .build();
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }
}
