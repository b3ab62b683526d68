package io.distric.verticle.launch;

import io.distric.catalog.KnownType;
import io.distric.dsl.task.TaskDescription;
import io.distric.protocol.WorkerHello;
import io.distric.task.TaskRegistry;
import io.distric.task.api.TaskSignature;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The task types of the connected workers with their parameters. It remembers the parameters of
 * workers that have left, so that checks and editors keep them while a worker restarts.
 * Thread-safe.
 */
final class KnownTypes {

  static final Duration REMEMBERED = Duration.ofHours(1);
  static final int REMEMBERED_MAX = 1000;

  /** The part of a heartbeat about one type that seldom changes. */
  private record Offer(String type, boolean replaces, @Nullable TaskSignature signature) {}

  private record Worker(List<Offer> offers, long heardAt) {}

  private record Left(Offer offer, long heardAt) {}

  private record View(List<KnownType> known, List<TaskDescription> described) {}

  private final TaskRegistry plugins;
  private final long leaseNanos;
  private final LongSupplier nanos;

  /** Both maps have the oldest heartbeat first. */
  private final SequencedMap<String, Worker> workers = new LinkedHashMap<>();

  private final SequencedMap<String, Left> remembered = new LinkedHashMap<>();

  /** Null after a change. */
  private @Nullable View view;

  /**
   * Creates a table without workers.
   *
   * @param plugins of this node, which count for the types that no worker offers
   * @param lease how long a worker counts as connected after its last heartbeat
   * @param nanos a clock like {@link System#nanoTime}
   */
  KnownTypes(TaskRegistry plugins, Duration lease, LongSupplier nanos) {
    this.plugins = plugins;
    this.leaseNanos = lease.toNanos();
    this.nanos = nanos;
  }

  synchronized void onHeartbeat(WorkerHello hello) {
    removeSilent();
    List<Offer> offers =
        hello.tasks().stream()
            .map(it -> new Offer(it.type(), !it.hideable(), it.signature()))
            .toList();
    Worker before = workers.putLast(hello.worker(), new Worker(offers, nanos.getAsLong()));
    if (before == null || !before.offers.equals(offers)) {
      offers.forEach(offer -> remembered.remove(offer.type));
      view = null;
    }
  }

  synchronized List<KnownType> known() {
    return view().known;
  }

  synchronized List<TaskDescription> described() {
    return view().described;
  }

  private View view() {
    removeSilent();
    if (view == null) {
      List<KnownType> known = combine();
      view = new View(known, known.stream().flatMap(type -> type.description().stream()).toList());
    }
    return view;
  }

  private void removeSilent() {
    long now = nanos.getAsLong();
    while (!workers.isEmpty() && now - workers.firstEntry().getValue().heardAt > leaseNanos) {
      Worker left = workers.pollFirstEntry().getValue();
      left.offers.stream()
          .filter(offer -> offer.signature != null)
          .forEach(offer -> remembered.putLast(offer.type, new Left(offer, left.heardAt)));
      view = null;
    }
    while (remembered.size() > REMEMBERED_MAX
        || (!remembered.isEmpty()
            && now - remembered.firstEntry().getValue().heardAt > REMEMBERED.toNanos())) {
      remembered.pollFirstEntry();
      view = null;
    }
  }

  private List<KnownType> combine() {
    Map<String, KnownType> all = new TreeMap<>();
    for (String type : plugins.types()) {
      all.put(
          type,
          of(0, List.of(new Offer(type, !plugins.isHideable(type), plugins.signature(type)))));
    }
    remembered.forEach((type, left) -> all.put(type, of(0, List.of(left.offer))));
    // The order of names keeps the result the same from one heartbeat to the next.
    new TreeMap<>(workers)
        .values().stream()
            .flatMap(worker -> worker.offers.stream())
            .collect(Collectors.groupingBy(Offer::type))
            .forEach((type, offers) -> all.put(type, of(offers.size(), offers)));
    return List.copyOf(all.values());
  }

  private static KnownType of(int workers, List<Offer> offers) {
    return KnownType.of(
        offers.getFirst().type,
        offers.stream().anyMatch(Offer::replaces),
        workers,
        offers.stream().flatMap(offer -> Stream.ofNullable(offer.signature)).toList());
  }
}
