package io.distric.verticle.launch;

import io.distric.codec.JsonText;
import io.distric.config.NodeConfig;
import io.distric.membership.MemberNews;
import io.distric.membership.packet.KeyRing;
import io.distric.verticle.gossip.FaultFile;
import io.distric.verticle.gossip.GossipMember;
import io.distric.verticle.gossip.GossipParts;
import io.distric.verticle.gossip.MemberEventJson;
import io.distric.verticle.gossip.MemberLog;
import io.distric.verticle.gossip.MemberMemory;
import io.distric.verticle.gossip.MemberMetric;
import io.distric.verticle.gossip.MemberMetrics;
import io.distric.verticle.gossip.PacketFilter;
import io.distric.verticle.node.MemberPlan;
import io.distric.verticle.node.ProductVersion;
import io.distric.verticle.node.RunningMember;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A cluster member that only gossips, without the rest of a node. Prints membership events as JSON
 * lines. Thread-safe.
 */
final class GossipOnlyMember implements RunningMember {

  private static final int RANDOM_ID_CHARS = 8;

  private final OpenResources resources = new OpenResources();
  private final MemberLog log = new MemberLog();
  private final EventLines lines;

  private GossipOnlyMember(Consumer<String> reader) {
    lines = new EventLines(reader);
  }

  static GossipOnlyMember start(NodeConfig config, MemberPlan plan, Consumer<String> reader)
      throws IOException, InterruptedException {
    GossipOnlyMember member = new GossipOnlyMember(reader);
    try {
      member.run(config, plan);
      return member;
    } catch (IOException | InterruptedException | RuntimeException failed) {
      member.stop();
      throw failed;
    }
  }

  @Override
  public void stop() {
    resources.close();
  }

  @Override
  public Optional<String> awaitStop() {
    resources.awaitClosed();
    return Optional.empty();
  }

  private void run(NodeConfig config, MemberPlan plan) throws IOException, InterruptedException {
    resources.add("events", lines::close);
    EventLoops loops = EventLoops.start(1);
    resources.add("event loops", loops::close);
    PacketFilter filter = PacketFilter.NONE;
    if (plan.faults().isPresent()) {
      FaultFile faults = new FaultFile(plan.faults().get());
      loops.vertx().setPeriodic(FaultFile.RELOAD_MILLIS, timer -> faults.reload());
      filter = faults;
    }
    String id = config.node().id();
    GossipParts.Who who =
        new GossipParts.Who(
            id.isEmpty() ? MemberEventJson.word(plan.role()) + "-" + randomId() : id,
            Set.of(plan.role()),
            Map.of(),
            config.node().zone(),
            0,
            ProductVersion.withCommit());
    GossipMember member =
        GossipMember.open(
            loops,
            config.gossip(),
            config.ports().gossip(),
            who,
            new GossipParts.Environment(
                filter,
                MemberMemory.NONE,
                new SimpleMeterRegistry(),
                this::print,
                this::print,
                () -> 0,
                Optional::empty));
    resources.add("gossip", member::close);
    printStarted(who, member);
    if (!plan.stats().isZero()) {
      loops
          .vertx()
          .setPeriodic(plan.stats().toMillis(), timer -> print(member.snapshot().metrics()));
    }
  }

  private void printStarted(GossipParts.Who who, GossipMember member) {
    JsonText out = line(System.currentTimeMillis(), "member.started");
    out.name("node_id").text(who.id());
    out.name("gossip").text(member.address().toString());
    out.name("pid").number(ProcessHandle.current().pid());
    out.name("version").text(who.version());
    lines.add(out.endObject());
  }

  private void print(MemberNews news) {
    log.accept(news);
    JsonText out = line(news.at(), MemberEventJson.type(news.event()));
    MemberEventJson.fields(out, news.event());
    lines.add(out.endObject());
  }

  private void print(KeyRing ring) {
    JsonText out = line(System.currentTimeMillis(), "keys.changed");
    lines.add(out.name("keys").texts(ring.names()).endObject());
  }

  private void print(MemberMetrics metrics) {
    JsonText out = line(System.currentTimeMillis(), "stats");
    for (MemberMetric metric : MemberMetric.values()) {
      out.name(metric.word()).number(metrics.get(metric));
    }
    lines.add(out.endObject());
  }

  private static JsonText line(long at, String event) {
    return new JsonText(256).object().name("time").time(at).name("event").text(event);
  }

  private static String randomId() {
    return UUID.randomUUID().toString().substring(0, RANDOM_ID_CHARS);
  }
}
