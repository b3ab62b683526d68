package io.distric.qa.faults.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.faults.Nginx;
import io.distric.qa.faults.outgoing.CallingNode.End;
import io.distric.qa.faults.outgoing.FaultyRelay.Fault;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A relay between a node and nginx closes, resets or forgets connections at each phase. The log of
 * nginx shows which requests have arrived, and an undo shows that the node counts one as sent.
 */
@Tag("all")
final class BrokenConnectionsIT {

  private static final String OPTIONS = " with { timeout: 5s, retry: { attempts: 1 } }";
  private static final String POST = "http.post { url: message.url, body: { a: 1 } }" + OPTIONS;
  private static final String PUT = "http.put { url: message.url, body: { a: 1 } }" + OPTIONS;
  private static final String GET = "http.get { url: message.url }" + OPTIONS;
  private static final String PAUSE = "core.sleep { duration: 1s }";

  private static final int CALLS = 3;
  private static final int SEGMENTS_MAX = 10;

  /** The fault strikes between the first two calls, and a pause follows. */
  private static final int IDLE = -1;

  private enum Protocol {
    PLAIN,
    TLS,
    HTTP_2
  }

  private enum Outcome {
    COMPLETED,
    UNKNOWN,
    NOT_SENT
  }

  private record Plan(
      int id, Protocol protocol, Fault fault, int segments, int percent, String task) {}

  private record Call(Plan plan, int number, End end) {
    Outcome outcome() {
      if (end.task().getValue("result") != null) {
        return Outcome.COMPLETED;
      }
      return end.undone() ? Outcome.UNKNOWN : Outcome.NOT_SENT;
    }
  }

  private final List<Integer> ports = FreePorts.find(Protocol.values().length);

  @Test
  void shouldCountEachRequestThatArrivesAsSentAndRepeatNoEffect(@TempDir Path dir)
      throws Exception {
    // given
    List<Plan> plans = plans(Seed.random());
    String jar = System.getProperty("distric.jar");
    List<String> tasks = List.of(POST, PUT, GET, PAUSE);
    Path log = dir.resolve("requests.log");
    try (Partner partner = new Partner(dir.resolve("partner"));
        Nginx _ = new Nginx(dir, servers(), ports.getFirst());
        CallingNode node = new CallingNode(jar, dir.resolve("node"), partner, tasks)) {
      node.call(POST, "https://127.0.0.1:" + ports.getLast() + "/warm");

      // when
      List<List<Call>> calls = Concurrently.map(plans, plan -> run(node, plan));
      node.call(POST, "http://127.0.0.1:" + ports.getFirst() + "/last");
      LocalCluster.await("nginx has logged all", () -> Files.readString(log).contains("/last"));

      // then
      List<String> arrived = Files.readAllLines(log);
      Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
      for (Call call : calls.stream().flatMap(List::stream).toList()) {
        String path = path(call.plan, call.number);
        check(call, arrived.stream().filter(line -> line.contains(path)).count());
        seen.add(call.outcome());
      }
      assertEquals(EnumSet.allOf(Outcome.class), seen);
      assertTrue(arrived.stream().anyMatch(line -> line.endsWith("HTTP/2.0")));
    }
  }

  private String servers() {
    return """
    log_format requests '$request';
    server {
      listen 127.0.0.1:%d;
      listen 127.0.0.1:%d ssl;
      listen 127.0.0.1:%d ssl http2;
      ssl_certificate partner/partner.pem;
      ssl_certificate_key partner/partner.key;
      ssl_protocols TLSv1.2 TLSv1.3;
      keepalive_requests 2;
      access_log requests.log requests;
      location / { return 200 "ok"; }
    }
    """
        .formatted(ports.get(0), ports.get(1), ports.get(2));
  }

  private static List<Plan> plans(SplittableRandom random) {
    List<Plan> plans = new ArrayList<>();
    for (int round = 0; round < Cases.of(1, 4); round++) {
      for (Protocol protocol : Protocol.values()) {
        for (Fault fault : Fault.values()) {
          for (int segments = IDLE; segments <= SEGMENTS_MAX; segments++) {
            // A GET can take an idle connection, because it can be repeated.
            String task = List.of(POST, POST, PUT, GET).get(random.nextInt(segments < 0 ? 3 : 4));
            plans.add(
                new Plan(plans.size(), protocol, fault, segments, 50 * random.nextInt(3), task));
          }
        }
      }
    }
    return plans;
  }

  private List<Call> run(CallingNode node, Plan plan) throws Exception {
    int target = ports.get(List.of(Protocol.values()).indexOf(plan.protocol));
    String scheme = plan.protocol == Protocol.PLAIN ? "http" : "https";
    List<Call> calls = new ArrayList<>();
    try (FaultyRelay relay = new FaultyRelay(target, plan.fault, plan.segments, plan.percent)) {
      for (int number = 0; number < CALLS; number++) {
        String url = scheme + "://127.0.0.1:" + relay.port() + path(plan, number);
        calls.add(new Call(plan, number, node.call(plan.task, url)));
        if (number == 0 && plan.segments == IDLE) {
          relay.strike();
          node.call(PAUSE, "");
        }
      }
    }
    return calls;
  }

  private static String path(Plan plan, int number) {
    return "/" + plan.id + "-" + number + "/";
  }

  private static void check(Call call, long arrivals) {
    String text = call + " has arrived " + arrivals + " times";
    Plan plan = call.plan;
    assertTrue(arrivals <= (plan.task.equals(GET) ? 2 : 1), text);
    assertFalse(arrivals > 0 && call.outcome() == Outcome.NOT_SENT, text);
    assertFalse(arrivals == 0 && call.outcome() == Outcome.COMPLETED, text);
    if (plan.segments == IDLE) {
      assertEquals(Outcome.COMPLETED, call.outcome(), text);
    } else if (plan.protocol != Protocol.PLAIN && plan.segments == 0 && call.number == 0) {
      assertEquals(Outcome.NOT_SENT, call.outcome(), text);
    }
  }
}
