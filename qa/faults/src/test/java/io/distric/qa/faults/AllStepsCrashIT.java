package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.NodeProcess;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a node at random moments while it runs a workflow with all kinds of steps. {@code
 * -Ddistric.moments} sets their number.
 */
@Tag("all")
final class AllStepsCrashIT {

  private static final int MOMENTS = Integer.getInteger("distric.moments", 2);
  private static final int LIVE_MILLIS_MAX = 700;
  private static final Path WORKFLOWS = Path.of("../fixtures/src/main/resources/workflows.yaml");

  /** The output that {@code distric test} expects too. */
  private static final JsonObject OUTPUT =
      new JsonObject(
          """
          {"double": 6, "two": 4, "one": true, "round": 1, "endless": true, "answer": true,
           "child": 7, "lost": true}
          """);

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> instances = new ArrayList<>();
  @TempDir private Path dir;

  @Test
  void shouldEndInTheSameWayWhenKilledAtRandomMoments() throws Exception {
    // given
    SplittableRandom random = Seed.random();
    Path data = Files.createDirectory(dir.resolve("data"));
    Path catalog = Files.createDirectory(dir.resolve("catalog"));
    Files.copy(WORKFLOWS, catalog.resolve("workflows.yaml"));

    // when
    for (int moment = 0; moment < MOMENTS; moment++) {
      try (NodeProcess node = NodeProcess.start(data, catalog)) {
        long end =
            System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(LIVE_MILLIS_MAX));
        do {
          start(node.url());
        } while (System.nanoTime() - end < 0);
        node.kill();
      }
    }

    // then
    assertFalse(instances.isEmpty());
    try (NodeProcess node = NodeProcess.start(data, catalog)) {
      for (String instance : instances) {
        JsonObject ended = ended(node.url(), instance);
        assertEquals("completed", ended.getString("status"), ended::encodePrettily);
        assertEquals(OUTPUT, ended.getJsonObject("output"), instance);
      }
    }
  }

  private void start(String url) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/api/v1/messages"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"t\":\"all_steps\"}"))
            .build();
    JsonObject receipt = new JsonObject(client.send(request, BodyHandlers.ofString()).body());
    instances.add(receipt.getJsonArray("instances").getString(0));
  }

  private JsonObject ended(String url, String instance) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/api/v1/instances/" + instance)).build();
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (true) {
      JsonObject found = new JsonObject(client.send(request, BodyHandlers.ofString()).body());
      if (!"running".equals(found.getString("status"))) {
        return found;
      }
      assertTrue(System.nanoTime() - deadline < 0, found::encodePrettily);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }
}
