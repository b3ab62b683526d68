package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the cable between two members of an event bus, each in a network namespace. Needs root.
 * {@code -Ddistric.cuts=5,90} chooses the lengths of the cuts in seconds.
 */
@Tag("all")
@Timeout(600)
final class EventBusCutIT {

  private static final Duration HEALING_MAX = Duration.ofSeconds(15);
  private static final List<Integer> HOSTS = List.of(1, 2);

  private final List<Process> members = new ArrayList<>();
  private final List<String> networks = new ArrayList<>();

  @TempDir private Path dir;

  /** Keeps asking the other member, and prints when each answered request was sent. */
  public static final class Member extends VerticleBase {
    @Override
    public Future<?> start() {
      int own = Integer.getInteger("host");
      vertx.setPeriodic(
          250,
          _ ->
              vertx
                  .eventBus()
                  .request("host" + (3 - own), System.currentTimeMillis())
                  .onSuccess(reply -> System.out.println("reply " + reply.body())));
      return vertx
          .eventBus()
          .consumer("host" + own, message -> message.reply(message.body()))
          .completion()
          .onSuccess(_ -> System.out.println("listening"));
    }
  }

  @AfterEach
  void stop() throws Exception {
    members.forEach(member -> member.destroyForcibly().onExit().join());
    for (String network : networks) {
      ip("netns delete " + network);
    }
  }

  @Test
  void shouldReplyInBothDirectionsSoonAfterACut() throws Exception {
    // given
    startMembers();
    awaitReplies();

    // The first cut ends about when the members drop each other.
    for (String seconds : System.getProperty("distric.cuts", "14,40").split(",", -1)) {
      // when
      cut(Duration.ofSeconds(Long.parseLong(seconds)));
      Duration healing = awaitReplies();

      // then
      String result = "after a cut of " + seconds + " s, the bus needed " + healing;
      System.out.println(result);
      assertTrue(healing.compareTo(HEALING_MAX) < 0, result + "\n" + log(1) + log(2));
    }
  }

  private void startMembers() throws Exception {
    for (int host : HOSTS) {
      ip("netns add " + network(host));
      networks.add(network(host));
    }
    ip(1, "link add eth0 type veth peer name eth0 netns " + network(2));
    for (int host : HOSTS) {
      ip(host, "address add 10.0.0." + host + "/24 dev eth0");
      ip(host, "link set eth0 up");
      ip(host, "link set lo up");
    }
    for (int host : HOSTS) {
      start(host);
      LocalCluster.await("the start of member " + host, () -> log(host).contains("listening"));
    }
  }

  private void start(int host) throws Exception {
    String settings =
        """
        bus: {host: 10.0.0.%d, members: '10.0.0.1,10.0.0.2'}
        cluster: {insecure: true}
        """
            .formatted(host);
    Path config = Files.writeString(dir.resolve(host + ".yaml"), settings);
    Path classes =
        Path.of(Member.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", network(host)));
    command.addAll(JavaCommand.forJar("-Dhost=" + host));
    command.addAll(
        List.of("run", "--config", config.toString(), "--class-path", classes.toString()));
    command.addAll(List.of(Member.class.getName(), "-cluster"));
    members.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve(host + ".log").toFile())
            .start());
  }

  /** With a wrong hardware address, packets get lost without an error for the sender. */
  private void cut(Duration length) throws Exception {
    for (int host : HOSTS) {
      ip(host, "neighbour replace 10.0.0." + (3 - host) + " dev eth0 lladdr 02:00:00:00:00:09");
    }
    long start = System.currentTimeMillis();
    assertFalse(members.getFirst().waitFor(length), "the member has ended");
    assertFalse(hasReply(1, start) || hasReply(2, start), "the cut has no effect");
    for (int host : HOSTS) {
      ip(host, "neighbour delete 10.0.0." + (3 - host) + " dev eth0");
    }
  }

  private Duration awaitReplies() throws IOException {
    long start = System.currentTimeMillis();
    try {
      LocalCluster.await("replies to both members", () -> hasReply(1, start) && hasReply(2, start));
    } catch (AssertionError late) {
      throw new AssertionError(log(1) + log(2), late);
    }
    return Duration.ofMillis(System.currentTimeMillis() - start);
  }

  private boolean hasReply(int host, long sentAfter) throws IOException {
    return log(host)
        .lines()
        .filter(line -> line.matches("reply \\d+"))
        .anyMatch(line -> Long.parseLong(line.substring("reply ".length())) > sentAfter);
  }

  private String log(int host) throws IOException {
    return Files.readString(dir.resolve(host + ".log"));
  }

  private static String network(int host) {
    return "distric-bus-" + ProcessHandle.current().pid() + "-" + host;
  }

  private static void ip(int host, String words) throws Exception {
    ip("-n " + network(host) + " " + words);
  }

  private static void ip(String words) throws Exception {
    Process ip = new ProcessBuilder(("ip " + words).split(" ")).start();
    String errors = ip.errorReader().readAllAsString();
    assertEquals(0, ip.waitFor(), "ip " + words + ": " + errors);
  }
}
