package io.distric.qa.faults;

import io.distric.qa.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The network between the coordinators of a test cluster. Each coordinator knows the others by
 * loopback addresses that only it uses. This class listens there and passes all bytes on.
 *
 * <p>If a direction is blocked, its bytes wait until the network is repaired, because TCP sends
 * lost packets again. With packet loss, some bytes arrive after the time in which TCP detects a
 * loss.
 */
final class ClusterLinks implements AutoCloseable {

  private static final int BUFFER_BYTES = 64 << 10;
  private static final int BACKLOG = 50;
  private static final long RETRANSMISSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** How long bytes take from one coordinator to another. */
  private static final long DELAY_NANOS =
      TimeUnit.MILLISECONDS.toNanos(Long.getLong("distric.fault.delay", 0));

  private final Path dir;

  /** The ports of each coordinator for the others. */
  private final List<List<Integer>> ports;

  private final Map<Integer, List<Port>> listening = new ConcurrentHashMap<>();
  private final Set<Direction> blocked = new HashSet<>();
  private final AtomicLong seeds = new AtomicLong(Seed.get());
  private final Map<Integer, Long> distances = new ConcurrentHashMap<>();
  private volatile int lossPercent;

  /** The ports whose answers wait. */
  private final Set<Integer> muted = new HashSet<>();

  /** The ports whose requests wait. */
  private final Set<Integer> deaf = new HashSet<>();

  ClusterLinks(Path dir, List<List<Integer>> ports) {
    this.dir = dir;
    this.ports = List.copyOf(ports);
  }

  /** A port, and the thread that accepts its connections. */
  private record Port(ServerSocket server, CompletableFuture<Void> accepting) {
    void close() throws IOException {
      server.close();
      // The port is in use until the thread has ended.
      accepting.join();
    }
  }

  private record Direction(int from, int to) {
    Direction reversed() {
      return new Direction(to, from);
    }
  }

  static String name(int coordinator) {
    return "n" + coordinator;
  }

  private static String address(int from, int to) {
    return from == to ? "127.0.0.1" : "127.1.%d.%d".formatted(from + 1, to + 1);
  }

  /** Writes a file with the addresses of all coordinators, as one of them sees them. */
  Path hosts(int coordinator) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
    for (int other = 0; other < ports.size(); other++) {
      lines.add(address(coordinator, other) + " " + name(other));
    }
    return Files.write(dir.resolve(name(coordinator) + ".hosts"), lines);
  }

  /** Writes a file with addresses that have no faults, for workers. */
  Path directHosts() throws IOException {
    List<String> names = IntStream.range(0, ports.size()).mapToObj(ClusterLinks::name).toList();
    String line =
        "127.0.0.1 localhost %s %s"
            .formatted(InetAddress.getLocalHost().getHostName(), String.join(" ", names));
    return Files.write(Files.createTempFile(dir, "worker", ".hosts"), List.of(line));
  }

  /** Lets the others connect to a coordinator. */
  void open(int to) throws IOException {
    List<Port> open = new ArrayList<>();
    for (int from = 0; from < ports.size(); from++) {
      for (int port : from == to ? List.<Integer>of() : ports.get(to)) {
        Direction direction = new Direction(from, to);
        ServerSocket server =
            new ServerSocket(port, BACKLOG, InetAddress.getByName(address(from, to)));
        open.add(
            new Port(
                server,
                CompletableFuture.runAsync(
                    () -> accept(server, direction, port), Thread.ofVirtual()::start)));
      }
    }
    listening.put(to, open);
  }

  /** Refuses new connections to a coordinator whose process has ended. */
  void close(int to) throws IOException {
    for (Port port : listening.getOrDefault(to, List.of())) {
      port.close();
    }
  }

  /** Blocks everything that a coordinator sends to the others. */
  synchronized void blockFrom(int coordinator) {
    for (int other = 0; other < ports.size(); other++) {
      blocked.add(new Direction(coordinator, other));
    }
  }

  /** Blocks everything that the others send to a coordinator. */
  synchronized void blockTo(int coordinator) {
    for (int other = 0; other < ports.size(); other++) {
      blocked.add(new Direction(other, coordinator));
    }
  }

  /** Blocks the answers of a coordinator on its gRPC port. Its logs keep replicating. */
  synchronized void blockAnswers(int coordinator) {
    muted.add(ports.get(coordinator).getFirst());
  }

  /** Blocks the log entries for a coordinator. Its gRPC streams keep working. */
  synchronized void blockEntries(int coordinator) {
    ports.get(coordinator).stream().skip(1).forEach(deaf::add);
  }

  /** Delays both directions of the new connections between a coordinator and the others. */
  void delay(int coordinator, Duration oneWay) {
    distances.put(coordinator, oneWay.toNanos());
  }

  private long delayNanos(Direction direction) {
    return DELAY_NANOS
        + distances.getOrDefault(direction.from(), 0L)
        + distances.getOrDefault(direction.to(), 0L);
  }

  /** Loses packets on all connections. */
  void lose(int percent) {
    lossPercent = percent;
  }

  /** Ends all faults of the network. */
  synchronized void repair() {
    lossPercent = 0;
    blocked.clear();
    muted.clear();
    deaf.clear();
    notifyAll();
  }

  private synchronized void await(Direction direction) throws InterruptedException {
    while (blocked.contains(direction)) {
      wait();
    }
  }

  private synchronized void awaitPorts(int from, int to) throws InterruptedException {
    while (muted.contains(from) || deaf.contains(to)) {
      wait();
    }
  }

  private void accept(ServerSocket server, Direction direction, int port) {
    try {
      while (true) {
        Socket near = server.accept();
        Thread.ofVirtual().start(() -> connect(near, direction, port));
      }
    } catch (IOException closed) {
      // The coordinator was stopped, or the test has ended.
    }
  }

  @SuppressWarnings("resource") // pass() closes both sockets
  private void connect(Socket near, Direction direction, int port) {
    try {
      Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      Thread.ofVirtual().start(() -> pass(far, near, direction.reversed()));
      pass(near, far, direction);
    } catch (IOException refused) {
      close(near, direction.reversed());
    }
  }

  private void pass(Socket from, Socket to, Direction direction) {
    SplittableRandom random = new SplittableRandom(seeds.getAndIncrement());
    byte[] buffer = new byte[BUFFER_BYTES];
    try (DelayedOutput out = new DelayedOutput(to.getOutputStream(), delayNanos(direction))) {
      InputStream in = from.getInputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        if (random.nextInt(100) < lossPercent) {
          LockSupport.parkNanos(RETRANSMISSION_NANOS);
        }
        awaitPorts(from.getPort(), to.getPort());
        await(direction);
        out.write(buffer, 0, length);
      }
    } catch (IOException closed) {
      // One side has closed the connection. The other one hears of it below.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close(to, direction);
    close(from, direction.reversed());
  }

  /** Closes a connection on the side where a direction ends. */
  private void close(Socket socket, Direction direction) {
    try (socket) {
      await(direction);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      // It is closed already.
    }
  }

  @Override
  public void close() throws IOException {
    repair();
    for (int coordinator : listening.keySet()) {
      close(coordinator);
    }
  }
}
