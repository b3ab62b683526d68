package io.distric.worker;

import io.distric.grpc.v1.CheckSecrets;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.SecretProblems;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * One run of a worker: connects the coordinators with the attempts. Its package-private methods are
 * thread-safe, and all others are confined to the loop.
 */
final class Session {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());
  private static final long CHECK_MILLIS = 100;
  private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long LAST_REPORTS_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long LAST_ENDS_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int RESULT_BYTES = 1 << 20;
  private static final long LOGS_MILLIS = 200;

  /** The log lines that a stream gets at a time. */
  private static final int LOG_BYTES = 256 << 10;

  /** The same if streams keep breaking: each new one gets all lines again, which can break it. */
  private static final int FEW_LOG_BYTES = 8 << 10;

  private enum Phase {
    RUNNING,
    /** Tasks have their grace time. */
    DRAINING,
    /** The last reports wait for their acknowledgements. */
    REPORTING,
    ENDED
  }

  private final Settings settings;
  private final List<String> types;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Loop loop = new Loop(this::fail);
  private final Slots slots;
  private final Attempts attempts;
  private final Coordinators coordinators;
  private final Map<Integer, Partition> partitions = new TreeMap<>();
  private final Outbox outbox = new Outbox(System::nanoTime);
  private final LogFeed logs = new LogFeed();

  /** The partitions that each address led in its last message. */
  private final Map<String, List<Integer>> led = new HashMap<>();

  private Phase phase = Phase.RUNNING;
  private long phaseSince;
  private long leaseNanos = TimeUnit.SECONDS.toNanos(10);
  private long heartbeatAt = System.nanoTime();
  private boolean flushPlanned;
  private Set<String> replaced = Set.of();

  Session(Settings settings, Map<String, Offer<?>> offers) {
    this.settings = settings;
    this.types = List.copyOf(offers.keySet());
    this.slots = new Slots(settings, offers);
    this.attempts = new Attempts(settings, slots, loop, this::report);
    this.coordinators =
        new Coordinators(
            settings.coordinators(),
            address -> new Link(address, settings.credentials(), loop, this::received));
  }

  void start() {
    LOG.log(
        Level.INFO,
        "Worker '%s' offers %s, and connects to %s"
            .formatted(settings.name(), types, String.join(", ", settings.coordinators())));
    loop.repeat(CHECK_MILLIS, this::check);
    loop.repeat(LOGS_MILLIS, this::sendLogs);
  }

  void stop() {
    loop.execute(this::drain);
  }

  /** Stops the worker. The second call ends the grace time. */
  void signal() {
    loop.execute(
        () -> {
          if (phase == Phase.DRAINING) {
            giveBackAll();
          }
          drain();
        });
  }

  CompletionStage<Void> end() {
    return ended.thenRun(() -> {});
  }

  void awaitEnd() {
    ended.join();
  }

  private void check() {
    if (phase == Phase.ENDED) {
      return;
    }
    coordinators.follow();
    chooseCluster();
    coordinators.links().forEach(link -> link.check(() -> slots.hello(true, attempts::stuck)));
    if (System.nanoTime() - heartbeatAt >= HEARTBEAT_NANOS) {
      heartbeat();
    }
    settings
        .host()
        .connected((int) coordinators.links().stream().filter(Link::isConnected).count());
    attempts.check(leaseNanos);
    boolean leaderMayBeElsewhere = coordinators.leaderMayBeElsewhere();
    for (Partition partition : partitions.values()) {
      partition.check(coordinators.links(), leaderMayBeElsewhere);
      protectExclusive(partition);
      if (partition.isCutOff(leaseNanos)) {
        partition.forgetTerm();
        attempts.giveBack(
            attempt -> attempt.partition() == partition.number(),
            "the worker had no connection to the leader for coordinate.leaseDuration");
      }
    }
    sendReports();
    continueStop();
    coordinators.denial().ifPresent(reason -> fail(new WorkerException(reason, null)));
  }

  private void protectExclusive(Partition partition) {
    if (partition.isSilent(leaseNanos)) {
      attempts.giveBack(
          attempt ->
              attempt.partition() == partition.number() && attempt.assignment().getExclusive(),
          "the worker got no message from the leader for coordinate.leaseDuration");
    }
  }

  private void heartbeat() {
    heartbeatAt = System.nanoTime();
    WorkerMessage hello =
        WorkerMessage.newBuilder().setHello(slots.hello(false, attempts::stuck)).build();
    coordinators.links().forEach(link -> link.send(hello));
    hello
        .getHello()
        .getTaskTypesList()
        .forEach(type -> settings.host().load(type.getName(), type.getRunning(), type.getSlots()));
  }

  private void received(Link link, CoordinatorMessage message) {
    // A process that was paused for a lease has lost its tasks, although messages were waiting.
    partitions.values().forEach(this::protectExclusive);
    partitions.values().forEach(partition -> partition.heard(link, false));
    if (message.hasWelcome()) {
      welcomed(link, message.getWelcome());
    } else if (message.hasAssignments()) {
      int bytesMax = link.welcome().getResultBytesMax();
      if (partition(message.getAssignments().getPartition())
          .accepts(link, message.getAssignments().getTerm())) {
        attempts.apply(message.getAssignments(), bytesMax == 0 ? RESULT_BYTES : bytesMax);
      }
    } else if (message.hasAcknowledgement()) {
      outbox.acknowledged(message.getAcknowledgement()).forEach(attempts::stored);
      sendReports();
    } else if (message.hasScale()) {
      scale(message.getScale().getInstances());
    } else if (message.hasCheckSecrets()) {
      checkSecrets(link, message.getCheckSecrets());
    }
  }

  /** Leaves the clusters that a recovery has replaced. The next leaders can have lower terms. */
  private void chooseCluster() {
    Set<String> named = new HashSet<>();
    coordinators.links().forEach(link -> named.addAll(link.replaces()));
    coordinators.links().forEach(link -> link.refuse(named));
    if (!named.equals(replaced)) {
      replaced = named;
      attempts.forgetEnded();
      partitions.values().forEach(Partition::forgetTerm);
    }
  }

  private void welcomed(Link link, Welcome welcome) {
    chooseCluster();
    leaseNanos = TimeUnit.MILLISECONDS.toNanos(welcome.getLeaseMillis());
    List<Integer> before = led.put(link.address(), welcome.getLeadsList());
    for (int number : welcome.getLeadsList()) {
      partition(number).heard(link, before == null || !before.contains(number));
    }
  }

  private void scale(int instances) {
    slots.scale(instances);
    heartbeat();
    if (instances == 0) {
      attempts.giveBack(attempt -> true, "the worker was scaled to 0 instances");
    }
  }

  private void checkSecrets(Link link, CheckSecrets request) {
    Runnable read =
        () -> {
          SecretProblems.Builder problems =
              SecretProblems.newBuilder()
                  .setId(request.getId())
                  .putAllProblems(settings.secrets().problems(request.getNamesList()));
          WorkerMessage answer = WorkerMessage.newBuilder().setSecretProblems(problems).build();
          loop.execute(() -> link.send(answer));
        };
    Loop.daemons("distric-secrets").newThread(read).start();
  }

  private Partition partition(int number) {
    return partitions.computeIfAbsent(number, Partition::new);
  }

  /** Sends a report together with the others that are already in the queue of the loop. */
  private void report(int number, Report report) {
    outbox.add(number, report);
    if (!flushPlanned) {
      flushPlanned = true;
      loop.execute(
          () -> {
            flushPlanned = false;
            sendReports();
          });
    }
  }

  private void sendReports() {
    leaders().forEach((link, numbers) -> outbox.flush(numbers, link.usage(), link::send));
  }

  private void sendLogs() {
    // Reports go first, and this also finds those that a broken stream has left.
    sendReports();
    List<Attempt> running = attempts.running();
    logs.retain(running);
    leaders()
        .forEach(
            (link, numbers) -> {
              if (link.welcome().getLiveLogs() && link.isReady() && !outbox.hasSuspects(numbers)) {
                sendLogs(running, link, numbers);
              }
            });
  }

  private void sendLogs(List<Attempt> running, Link link, Set<Integer> numbers) {
    Map<Integer, LogFeed.Audience> audiences = new HashMap<>();
    for (int number : numbers) {
      audiences.put(number, new LogFeed.Audience(link.usage(), partition(number).leadership()));
    }
    logs.next(running, audiences, link.keepsBreaking() ? FEW_LOG_BYTES : LOG_BYTES)
        .forEach(lines -> link.send(WorkerMessage.newBuilder().setLiveLogs(lines).build()));
  }

  /** Returns the numbers of the partitions by the link to their leader. */
  private Map<Link, Set<Integer>> leaders() {
    Map<Link, Set<Integer>> leaders = new HashMap<>();
    partitions.forEach(
        (number, partition) ->
            partition
                .leader()
                .ifPresent(
                    link -> leaders.computeIfAbsent(link, it -> new HashSet<>()).add(number)));
    return leaders;
  }

  private void drain() {
    if (phase == Phase.RUNNING) {
      LOG.log(
          Level.INFO,
          "Stopping; running tasks have %d s to finish".formatted(settings.grace().toSeconds()));
      enter(Phase.DRAINING);
      slots.drain();
      heartbeat();
    }
  }

  private void continueStop() {
    long elapsed = System.nanoTime() - phaseSince;
    if (phase == Phase.DRAINING
        && (attempts.isEmpty() || elapsed >= TimeUnit.NANOSECONDS.convert(settings.grace()))) {
      giveBackAll();
    } else if (phase == Phase.REPORTING) {
      // An unconfirmed end holds its limits until the leader gives the worker up.
      boolean stored = outbox.isEmpty() && (!attempts.isAwaited() || elapsed >= LAST_ENDS_NANOS);
      if (!stored && elapsed >= LAST_REPORTS_NANOS) {
        LOG.log(
            Level.WARNING,
            "No coordinator has confirmed the last reports; their tasks can run again");
      }
      if (stored || elapsed >= LAST_REPORTS_NANOS) {
        close();
        ended.complete(true);
      }
    }
  }

  private void giveBackAll() {
    attempts.giveBack(attempt -> true, "the worker stops");
    enter(Phase.REPORTING);
  }

  private void enter(Phase next) {
    phase = next;
    phaseSince = System.nanoTime();
  }

  private void fail(Throwable failure) {
    try {
      LOG.log(
          Level.ERROR,
          "The worker ends: "
              + (failure instanceof WorkerException ? failure.getMessage() : failure));
      close();
    } finally {
      if (ended.completeExceptionally(failure)) {
        settings.host().failed(failure);
      }
    }
  }

  private void close() {
    enter(Phase.ENDED);
    attempts.close();
    coordinators.links().forEach(Link::close);
    loop.close();
  }
}
