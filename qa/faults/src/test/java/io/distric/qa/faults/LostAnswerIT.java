package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Loses the leader of the log {@code facts} between a commit and its answer to a follower. */
@Tag("all")
final class LostAnswerIT {

  private static final int SIZE = 3;
  private static final String FIRST_RULES =
      "rules: [{id: other, when: other is present, actions: [{emit: seen}]}]";

  @TempDir private Path dir;

  /** The number of payments so far. */
  private int paid;

  @FunctionalInterface
  private interface Action {
    void at(int coordinator) throws IOException, InterruptedException;
  }

  @Test
  @Timeout(value = 6, unit = TimeUnit.MINUTES)
  void shouldCountOnceAndRepeatTheFirstAnswer() throws Exception {
    try (ClusterProcesses cluster =
        ClusterProcesses.start(dir, FIRST_RULES, new ClusterShape(SIZE, 1, 0, false), List.of())) {
      // given
      Payments payments = new Payments(new ClusterRequests(cluster, "default"));
      payments.requests().post("catalog", "text/x-distric", Payments.RULES);
      ClusterLinks links = cluster.links();

      // when
      loseAnswer(
          payments,
          leader -> {
            links.blockFrom(leader);
            links.blockTo(leader);
          },
          _ -> {});
      loseAnswer(payments, leader -> cluster.kill(List.of(leader)), cluster::restart);

      // then
      for (int i = 0; i < SIZE; i++) {
        assertEquals(paid, payments.count(i));
      }
    }
  }

  private void loseAnswer(Payments payments, Action fault, Action recovery) throws Exception {
    ClusterProcesses cluster = payments.requests().cluster();
    for (int i = 0; i < SIZE; i++) {
      payments.pay(i, ++paid);
    }
    int leader = payments.requests().leader("facts");
    int follower = (leader + 1) % SIZE;
    int third = (leader + 2) % SIZE;
    int lost = ++paid;

    cluster.links().blockAnswers(leader);
    CompletableFuture<HttpResponse<String>> answer =
        cluster
            .client()
            .sendAsync(payments.request(follower, lost).build(), BodyHandlers.ofString());
    LocalCluster.await("the commit", () -> payments.count(leader) == lost);
    assertFalse(answer.isDone(), "the answer of the leader is held back");
    fault.at(leader);

    // A later payment comes first, so that a second count would give the lost one other values.
    payments.pay(third, ++paid);
    HttpResponse<String> first = answer.get();
    if (first.statusCode() / 100 == 2) {
      JsonObject reply = new JsonObject(first.body()).getJsonObject("reply");
      assertEquals(lost, reply.getInteger("count"), first.body());
    } else {
      assertEquals(503, first.statusCode(), first.body());
    }
    String instance = payments.pay(follower, lost);
    assertEquals(instance, payments.pay(third, lost));

    cluster.links().repair();
    recovery.at(leader);
    cluster.awaitReady(leader);
    assertEquals(instance, payments.pay(leader, lost));
  }
}
