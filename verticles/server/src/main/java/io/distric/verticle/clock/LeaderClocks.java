package io.distric.verticle.clock;

import io.distric.api.ProblemCode;
import io.distric.protocol.Question;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.coordinate.LeaderClock;
import io.distric.verticle.coordinate.LeaderClock.Confirmation;
import io.distric.verticle.coordinate.LeaderClock.Status;
import io.distric.verticle.coordinate.time.ClockLag;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Reads and confirms the clocks of all partitions of a namespace at their leaders. Thread-safe. */
record LeaderClocks(RunningNamespace namespace, List<CoordinateVerticle> partitions) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration CONFIRMATION_MAX = LeaderClock.DRAIN_MAX.plusSeconds(2);

  /** Returns the lag of each partition, in order. Blocks. */
  List<ClockLag> lags() throws InterruptedException {
    return ask(new JsonObject()).stream().map(Status::lag).toList();
  }

  /** Blocks until no partition is behind, or throws a {@link RefusedException}. */
  void confirm(Confirmation confirmation) throws InterruptedException {
    long deadline = System.nanoTime() + CONFIRMATION_MAX.toNanos();
    List<Status> all =
        ask(JsonObject.of("time", confirmation.time(), "force", confirmation.force()));
    if (all.stream().anyMatch(Status::disagrees)) {
      throw refusal(
          ("the clock of a leader differs from the confirmed time %s, or from the other"
                  + " coordinators; check the clocks, and confirm the current time")
              .formatted(Instant.ofEpochMilli(confirmation.time())));
    }
    while (all.stream().anyMatch(Status::drains) && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_INTERVAL);
      all = ask(new JsonObject());
    }
    long behind = all.stream().filter(it -> it.lag().isBehind()).count();
    if (behind > 0) {
      throw refusal(
          ("%d of %d partitions are still behind, because their tasks have not ended within %d s,"
               + " or their leader has changed; confirm again, or add --force (force=true) to let"
               + " running tasks time out")
              .formatted(behind, all.size(), LeaderClock.DRAIN_MAX.toSeconds()));
    }
  }

  private RefusedException refusal(String reason) {
    return new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem(
            "in namespace '%s', %s".formatted(namespace.config.scope().name(), reason)));
  }

  private List<Status> ask(JsonObject body) throws InterruptedException {
    Coordinators leaders = new Coordinators(this::leaders, namespace.coordinators().send());
    Question question = new Question(Question.CLOCKS, body.toBuffer().getBytes());
    Map<Integer, Status> found = new TreeMap<>();
    for (byte[] answer : leaders.ask(question).byNode().values()) {
      JsonArray list = new JsonArray(Buffer.buffer(answer));
      for (int p = 0; p < list.size(); p++) {
        Status status = status(list.getJsonObject(p));
        if (status.leads()) {
          found.put(p, status);
        }
      }
    }
    if (found.size() < partitions.size()) {
      throw new RefusedException(
          ProblemCode.NOT_READY.retry(
              "a partition has no leader that reports its clock; check that the coordinators run"
                  + " the current release, and try again",
              1));
    }
    return List.copyOf(found.values());
  }

  private List<String> leaders() {
    return IntStream.range(0, partitions.size())
        .mapToObj(p -> namespace.replicas.group(Partitions.group(p)).status().leader())
        .filter(it -> !it.isEmpty())
        .distinct()
        .toList();
  }

  /** Answers the question of a coordinator. Does not block. */
  CompletableFuture<byte[]> answer(byte[] question) {
    JsonObject body = new JsonObject(Buffer.buffer(question));
    Confirmation confirmation =
        body.containsKey("time")
            ? new Confirmation(body.getLong("time"), body.getBoolean("force"))
            : null;
    CompletableFuture<JsonArray> all = CompletableFuture.completedFuture(new JsonArray());
    for (CoordinateVerticle partition : partitions) {
      all = all.thenCombine(partition.clock().ask(confirmation), (list, it) -> list.add(json(it)));
    }
    return all.thenApply(list -> list.toBuffer().getBytes());
  }

  private static JsonObject json(Status status) {
    return new JsonObject()
        .put("leads", status.leads())
        .put("behind", status.lag().behindSeconds())
        .put("wait", status.lag().waitSeconds())
        .put("drains", status.drains())
        .put("disagrees", status.disagrees());
  }

  private static Status status(JsonObject json) {
    return new Status(
        json.getBoolean("leads"),
        new ClockLag(json.getLong("behind"), json.getLong("wait")),
        json.getBoolean("drains"),
        json.getBoolean("disagrees"));
  }
}
