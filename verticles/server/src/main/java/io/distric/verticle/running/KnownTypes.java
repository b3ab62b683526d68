package io.distric.verticle.running;

import io.distric.catalog.tasks.KnownType;
import io.distric.dsl.task.TaskDescription;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskSignature;
import io.distric.task.run.TaskRegistry;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The task types of the connected workers with their parameters. It remembers the parameters of
 * workers that have left, so that checks and editors keep them while a worker restarts. Confined to
 * the context that receives the heartbeats.
 */
final class KnownTypes {

  static final Duration REMEMBERED = Duration.ofHours(1);
  static final int REMEMBERED_MAX = 1000;

  /** The part of a heartbeat about one type that seldom changes. */
  private record Offer(String type, boolean replaces, @Nullable TaskSignature signature) {}

  private record Worker(String name, List<Offer> offers, long heardAt) {}

  private record Left(Offer offer, long heardAt) {}

  private record View(List<KnownType> known, List<TaskDescription> described) {}

  /** A copy of the offers. Its first reader combines them, so that the event loop does not. */
  private record Published(
      List<Worker> workers, List<Left> remembered, AtomicReference<@Nullable View> view) {}

  private final TaskRegistry plugins;
  private final long leaseNanos;
  private final LongSupplier nanos;

  /** Both maps have the oldest heartbeat first. */
  private final SequencedMap<String, Worker> workers = new LinkedHashMap<>();

  private final SequencedMap<String, Left> remembered = new LinkedHashMap<>();

  private volatile Published published =
      new Published(List.of(), List.of(), new AtomicReference<>());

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

  void onHeartbeat(WorkerHello hello) {
    List<Offer> offers =
        hello.tasks().stream()
            .map(it -> new Offer(it.type(), !it.hideable(), it.signature()))
            .toList();
    Worker before =
        workers.putLast(hello.worker(), new Worker(hello.worker(), offers, nanos.getAsLong()));
    if (before == null || !before.offers.equals(offers)) {
      offers.forEach(offer -> remembered.remove(offer.type));
      publish();
    }
  }

  /** Removes silent workers, and types that were remembered long enough. Call it every second. */
  void removeSilent() {
    long now = nanos.getAsLong();
    boolean changed = false;
    while (!workers.isEmpty() && now - workers.firstEntry().getValue().heardAt > leaseNanos) {
      Worker left = workers.pollFirstEntry().getValue();
      left.offers.stream()
          .filter(offer -> offer.signature != null)
          .forEach(offer -> remembered.putLast(offer.type, new Left(offer, left.heardAt)));
      changed = true;
    }
    while (remembered.size() > REMEMBERED_MAX
        || (!remembered.isEmpty()
            && now - remembered.firstEntry().getValue().heardAt > REMEMBERED.toNanos())) {
      remembered.pollFirstEntry();
      changed = true;
    }
    if (changed) {
      publish();
    }
  }

  private void publish() {
    published =
        new Published(
            List.copyOf(workers.values()),
            List.copyOf(remembered.values()),
            new AtomicReference<>());
  }

  /** Any thread. */
  List<KnownType> known() {
    return view().known;
  }

  /** Any thread. */
  List<TaskDescription> described() {
    return view().described;
  }

  private View view() {
    Published latest = published;
    View view = latest.view.get();
    if (view == null) {
      List<KnownType> known = combine(latest);
      view = new View(known, known.stream().flatMap(type -> type.description().stream()).toList());
      latest.view.set(view);
    }
    return view;
  }

  private List<KnownType> combine(Published offered) {
    Map<String, KnownType> all = new TreeMap<>();
    for (String type : plugins.types()) {
      Offer own = new Offer(type, !plugins.isHideable(type), plugins.signature(type));
      all.put(type, of(0, List.of(own)));
    }
    offered.remembered.forEach(left -> all.put(left.offer.type, of(0, List.of(left.offer))));
    // The order of names makes the result independent of the order of the heartbeats.
    offered.workers.stream()
        .sorted(Comparator.comparing(Worker::name))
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
