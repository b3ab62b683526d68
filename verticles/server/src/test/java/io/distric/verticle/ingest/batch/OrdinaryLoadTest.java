package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.random.Seed;
import io.distric.telemetry.Metrics;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates bursts, elections and slow replies, which a server must not take for an overload. */
final class OrdinaryLoadTest {

  private final long seed = Seed.get();

  static LongStream seeds() {
    return Seed.random().longs(Integer.getInteger("distric.runs", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldRefuseNothingBelowFourFifthsOfTheCapacity(long story) {
    // given
    SplittableRandom random = new SplittableRandom(story);
    double capacity = 300 * Math.pow(100_000 / 300.0, random.nextDouble());
    SimulatedEntrances cluster = new SimulatedEntrances(3, capacity, story, Map.of());
    int delay = List.of(2, 10, 50, 300).get(random.nextInt(4));
    cluster.delay = _ -> delay;
    // A longer pause of a fast cluster would reach ingest.inflightMax.
    int pause = random.nextInt(capacity > 30_000 ? 800 : 2_500);
    int pauseAt = random.nextInt(6_000);
    cluster.isPaused = now -> now >= pauseAt && now < pauseAt + pause;
    int count = random.nextInt(1, 4);
    double each = random.nextDouble(0.5, 0.8) * capacity / count;
    SimulatedClient[] clients = new SimulatedClient[count];
    for (int i = 0; i < count; i++) {
      int batch = (int) Math.max(1, each / random.nextInt(10, 1_000));
      int connections = random.nextBoolean() ? SimulatedClient.UNLIMITED : 16;
      clients[i] = new SimulatedClient("client-" + i, each, batch).over(connections);
    }

    // when
    cluster.run(12_000, clients);

    // then
    for (SimulatedClient client : clients) {
      assertEquals(0, client.refused, () -> capacity + "/s, " + delay + " ms, " + client);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "800, 30, 8, 500, 5500",
    "100000, 5, 40, 1000, 700",
    "100000, 170, 9, 1000, 1000",
    "100000, 450, 9, 1000, 2000",
    "6000, 10, 200, 100, 3700",
    "6000, 10, 3, 10000, 5500"
  })
  void shouldWorkOffABurst(int capacity, int delay, int requests, int batch, int millisMax) {
    // given
    SimulatedEntrances cluster = cluster(1, capacity, delay);
    SimulatedClient burst = SimulatedClient.burst(requests, batch);
    SimulatedClient sameClient = new SimulatedClient(burst.name, 20, 1);

    // when
    cluster.run(6_000, burst, sameClient);

    // then
    assertEquals((long) requests * batch, burst.answered);
    assertEquals(0, sameClient.refused);
    assertTrue(burst.p99(0) < millisMax, () -> burst.p99(0) + " ms");
  }

  @ParameterizedTest
  @CsvSource({"1000, 4", "1400, 3", "500, 8"})
  void shouldTakeMoreThanItsCapacityForAShortTime(int millis, int factor) {
    // given
    SimulatedClient peak = new SimulatedClient("orders", factor * 6_000, 100).between(0, millis);
    SimulatedClient after = new SimulatedClient("orders", 2_000, 10).between(millis, 10_000);

    // when
    cluster(1, 6_000, 10).run(10_000, peak, after);

    // then
    assertEquals(0, peak.refused + after.refused);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 800, 6_000})
  void shouldLetAnImportWaitForItsReplies(int capacity) {
    // given
    SimulatedClient importer = new SimulatedClient("import", 100_000, 100).over(16);

    // when
    cluster(3, capacity, 30).run(30_000, importer);

    // then
    assertEquals(0, importer.refused);
    assertTrue(importer.rate(3_000, 30_000) > 0.9 * capacity, importer::toString);
  }

  @Test
  void shouldKeepAHighRateAlthoughRepliesAreSlow() {
    // given
    SimulatedClient steady = new SimulatedClient("orders", 20_000, 100);

    // when
    cluster(1, 50_000, 300).run(20_000, steady);

    // then
    assertEquals(0, steady.refused);
    assertTrue(steady.p99(6_000) < 350, () -> steady.p99(6_000) + " ms");
  }

  @ParameterizedTest
  @CsvSource({"2000, 0", "20000, 0", "1000, 8000", "10000, 8000"})
  void shouldNoticeThatRepliesHaveBecomeSlow(int perSecond, int from) {
    // given
    SimulatedEntrances cluster = cluster(1, 50_000, 10);
    cluster.delay = now -> now < 5_000 ? 10 : 300;
    SimulatedClient steady = new SimulatedClient("orders", perSecond, 10).between(from, 25_000);

    // when
    cluster.run(25_000, steady, new SimulatedClient("orders", 10, 1));

    // then
    assertEquals(0, steady.refused, steady::toString);
    assertTrue(steady.p99(20_000) < 350, () -> steady.p99(14_000) + " ms");
  }

  @ParameterizedTest
  @CsvSource({"30000, 10000, 900", "6000, 2000, 2000", "6000, 4500, 2000", "6000, 4000, 4000"})
  void shouldWaitForAnElection(int capacity, int perSecond, int millis) {
    // given
    SimulatedEntrances cluster = cluster(1, capacity, 10);
    cluster.isPaused = now -> now >= 3_000 && now < 3_000 + millis;
    SimulatedClient steady = new SimulatedClient("orders", perSecond, 10);

    // when
    cluster.run(20_000, steady);

    // then
    assertEquals(0, steady.refused, steady::toString);
    assertTrue(steady.p99(0) < millis + 500, steady::toString);
  }

  @Test
  void shouldAnswerMessagesWhileOthersOfTheirClientWaitForALogWithoutALeader() {
    // given
    SimulatedClient healthy = new SimulatedClient("orders", 100, 1);
    SimulatedClient stalled = new SimulatedClient("orders", 100, 1).between(1_000, 30_000);
    stalled.isStalled = true;

    // when
    cluster(1, 6_000, 10).run(30_000, healthy, stalled);

    // then
    assertEquals(0, healthy.refused);
    assertTrue(healthy.p99(0) < 100, healthy::toString);
  }

  @Test
  void shouldNotBlameAClientAfterALongOutage() {
    // given
    SimulatedEntrances cluster = cluster(1, 6_000, 10);
    cluster.isPaused = now -> now >= 2_000 && now < 14_000;
    SimulatedClient steady = new SimulatedClient("orders", 2_000, 10);

    // when
    cluster.run(30_000, steady);

    // then: only requests that have waited for coordinate.proposalTimeout are lost
    assertEquals(0, steady.refusedAtOnce);
    assertTrue(steady.refused < 4_200, steady::toString);
  }

  @Test
  void shouldGiveASingleClientTheWholeLimit() {
    // given
    SimulatedClient burst = SimulatedClient.burst(1_000, 1);
    SimulatedClient more = SimulatedClient.burst(500, 1);

    // when
    new SimulatedEntrances(1, 6_000, seed, Map.of("ingest.inflightMax", "1000"))
        .run(1, burst.over(500), more);

    // then
    assertEquals(1_000, burst.answered + more.answered);
  }

  @Test
  void shouldNotBlameAClientForALongOutage() {
    // given
    SimulatedEntrances cluster = cluster(1, 6_000, 10);
    SimulatedClient stalled = new SimulatedClient("orders", 2_000, 10);
    stalled.isStalled = true;

    // when
    cluster.runOn(15_000, stalled);

    // then: requests end after coordinate.proposalTimeout
    assertTrue(stalled.refused > 5_000, stalled::toString);
    assertEquals(0, stalled.refusedAtOnce);
    assertTrue(cluster.registry.find(Metrics.INGEST_OVERLOAD).gauges().isEmpty());
  }

  private SimulatedEntrances cluster(int entrances, int capacity, int delay) {
    SimulatedEntrances cluster = new SimulatedEntrances(entrances, capacity, seed, Map.of());
    cluster.delay = _ -> delay;
    return cluster;
  }
}
