package io.distric.qa.faults;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Cursor;
import io.distric.backup.BackupFile;
import io.distric.backup.RestoredFolder;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The faults of {@link ClusterFault} that have several steps, or checks of their own. */
record ClusterScenarios(ClusterProcesses cluster) {

  private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
  private static final String WORKER = "w0";
  private static final int LARGE_MESSAGE_CHARS = 5_000_000;
  private static final int MESSAGES_AFTER_COPY = 50;
  private static final long TRANSFER_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Three leases, because transfers and requests are slow on a busy machine. */
  private static final long PAUSED_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  /** Lets a leader with higher limits receive a message that the others cannot store. */
  void sendTooLargeMessage(int leader) throws IOException, InterruptedException {
    cluster.stop(List.of(leader));
    cluster.restart(
        leader,
        Map.of(
            "replica.entryBytesMax", "16Mi",
            "ingest.messageBytesMax", "8Mi",
            "http.bodyBytesMax", "16Mi"));
    cluster.awaitReady(leader);
    cluster.command(leader, "transfer-leader");
    String payload = "\"" + "x".repeat(LARGE_MESSAGE_CHARS) + "\"";
    HttpResponse<String> answer = send(cluster.url(leader), "", payload);
    assertEquals(413, answer.statusCode(), answer::body);
  }

  /** Gives a coordinator an old copy of its folder, while only one other has the newer entries. */
  void putBackOldCopy(int old) throws IOException, InterruptedException {
    int complete = next(old);
    Path copy = Files.createTempDirectory(cluster.data(old).getParent(), "copy");
    cluster.stop(List.of(old));
    DamagedLog.copy(cluster.data(old), copy);
    cluster.restart(old);
    cluster.awaitReady(old);
    cluster.command(complete, "transfer-leader");
    cluster.stop(List.of(next(complete)));
    for (int i = 0; i < MESSAGES_AFTER_COPY; i++) {
      accepted(cluster.url(complete));
    }
    cluster.kill(List.of(old));
    DamagedLog.delete(cluster.data(old));
    DamagedLog.copy(copy, cluster.data(old));
    DamagedLog.delete(copy);
  }

  /** Starts the two coordinators that are behind, and then kills the one that has everything. */
  void startWithOldCopy(int old) throws IOException, InterruptedException {
    int complete = next(old);
    cluster.restart(old);
    cluster.restart(next(complete));
    cluster.awaitReady(old);
    cluster.kill(List.of(complete));
    cluster.restart(complete);
  }

  /** Starts a coordinator with an empty folder and another number of partitions. */
  void joinWithOtherPartitions(int i) throws IOException, InterruptedException {
    cluster.kill(List.of(i));
    DamagedLog.delete(cluster.data(i));
    cluster.restart(
        i, Map.of("coordinate.partitions", cluster.shape().partitions() > 1 ? "1" : "2"));
    cluster.awaitRefusedStart(i, "coordinate.partitions is");
  }

  /** Adds a coordinator that no other node lists. Workflows must complete while it leads. */
  void addLeader() throws IOException, InterruptedException {
    int added = cluster.size();
    cluster.restart(added);
    cluster.command(added, "add");
    cluster.awaitReady(added);
    cluster.command(added, "transfer-leader");
    // The balancer takes the leaderships away after 30 s, which would hide the fault.
    HttpResponse<String> answer = send(cluster.url(added), "?wait=result&timeout=20s", "1");
    assertEquals(200, answer.statusCode(), answer::body);
  }

  void removeAdded() throws IOException, InterruptedException {
    int added = cluster.size();
    cluster.command(added, "remove");
    cluster.stop(List.of(added));
    DamagedLog.delete(cluster.data(added));
  }

  /** Restores a backup beside the cluster. The copy must send a gap for a later cursor. */
  void resumeAtRestoredCopy(int i) throws IOException, InterruptedException {
    Path backup = Files.createTempFile(cluster.data(i).getParent(), "cluster", ".backup");
    HttpRequest download = request(cluster.url(i) + "/api/v1/backup").build();
    assertEquals(200, cluster.client().send(download, BodyHandlers.ofFile(backup)).statusCode());
    Cursor cursor = accepted(cluster.url(i));
    Cursor.Position old = cursor.positions().getFirst();
    int copy = cluster.size();
    RestoredFolder.create(
        BackupFile.at(backup), cluster.data(copy), ClusterLinks.name(copy), false);
    Files.delete(backup);
    cluster.restart(copy, Map.of("cluster.coordinators", "", "gossip.enabled", "false"));
    cluster.awaitReady(copy);
    String url = cluster.url(copy);
    HttpRequest release =
        request(url + "/api/v1/cluster/release").POST(HttpRequest.BodyPublishers.noBody()).build();
    assertEquals(200, cluster.client().send(release, BodyHandlers.discarding()).statusCode());
    // A cursor after the end of the log would get a gap for that reason alone.
    long index = 0;
    while (index <= old.index()) {
      index = accepted(url).position(old.partition()).map(Cursor.Position::index).orElse(0L);
    }
    HttpRequest stream =
        request(url + "/api/v1/stream?from=" + cursor)
            .header("Accept", "text/event-stream")
            .build();
    try (Stream<String> lines = cluster.client().send(stream, BodyHandlers.ofLines()).body()) {
      // The time-out of a request ends with the headers of its answer.
      String second =
          assertTimeoutPreemptively(
              ANSWER_MAX,
              () -> lines.filter(it -> it.startsWith("data:")).skip(1).findFirst().orElseThrow(),
              "the copy sends neither a gap nor an event");
      assertTrue(second.contains("\"op\":\"gap\""), second);
    }
    cluster.kill(List.of(copy));
    DamagedLog.delete(cluster.data(copy));
  }

  /** Suspends a worker. Its tasks must start elsewhere although the leaders keep changing. */
  void moveLeadersWithPausedWorker(int first) throws IOException, InterruptedException {
    assertTrue(cluster.shape().workers() > 1, "this fault needs two workers");
    cluster.signalWorker(WORKER, "STOP");
    long pausedAt = System.nanoTime();
    await("a task of the paused worker", this::workerHasTasks);
    for (int leader = next(first); workerHasTasks(); leader = next(leader)) {
      assertTrue(System.nanoTime() - pausedAt < PAUSED_NANOS_MAX, "the lease does not end");
      cluster.command(leader, "transfer-leader");
      LockSupport.parkNanos(TRANSFER_NANOS);
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - pausedAt);
    System.out.printf("the paused worker has no tasks after at most %d ms%n", millis);
  }

  void resumeWorker() throws IOException, InterruptedException {
    cluster.signalWorker(WORKER, "CONT");
  }

  private boolean workerHasTasks() throws IOException, InterruptedException {
    HttpRequest list = request(cluster.url(0) + "/api/v1/tasks?status=running&limit=1000").build();
    return new JsonObject(cluster.client().send(list, BodyHandlers.ofString()).body())
        .getJsonArray("tasks").stream()
            .anyMatch(task -> WORKER.equals(((JsonObject) task).getString("assigned_worker")));
  }

  /** Sends a message, and returns the position in its receipt. */
  private Cursor accepted(String url) {
    HttpResponse<String> receipt = send(url, "", "1");
    assertEquals(202, receipt.statusCode(), receipt::body);
    return Cursor.parse(new JsonObject(receipt.body()).getString("position")).orElseThrow();
  }

  /** Sends a message, and repeats it while the cluster has no leader. */
  private HttpResponse<String> send(String url, String query, String value) {
    String body =
        "{\"message_id\":\"%s\",\"event_type\":\"go\",\"n\":%s}"
            .formatted(UUID.randomUUID(), value);
    HttpRequest post =
        request(url + "/api/v1/messages" + query)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    List<HttpResponse<String>> answers = new ArrayList<>();
    await(
        "an answer of " + url,
        () -> {
          answers.add(cluster.client().send(post, BodyHandlers.ofString()));
          return answers.getLast().statusCode() != 503;
        });
    return answers.getLast();
  }

  private static HttpRequest.Builder request(String url) {
    return HttpRequest.newBuilder(URI.create(url)).timeout(ANSWER_MAX);
  }

  private int next(int coordinator) {
    return (coordinator + 1) % cluster.size();
  }
}
