package io.distric.qa.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.LinkBudget;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a worker whose running tasks have more bytes than one message can have. */
@Tag("slow")
final class LargeTasksTest {

  private static final int TASKS = 700;
  private static final int TEXT_BYTES = 100_000;
  private static final String RULES =
      """
      message Letter match kind == "letter" { to: int }
      rule letter { on Letter  run letter { to: to } }
      workflow letter { steps { task a: mail.print { to: input.to, text: "%s" } } }
      """
          .formatted("x".repeat(TEXT_BYTES));

  @TempDir private Path dir;

  @Test
  void shouldSendAllRunningTasksAgainOnANewStream() throws Exception {
    String port = String.valueOf(FreePorts.find(1).getFirst());
    try (LocalNode node =
            LocalNode.start(
                dir, "rules: []", "ports.grpc", port, "coordinate.leaseDuration", "1h");
        ScriptedWorker worker = new ScriptedWorker("w", "mail.print", TASKS)) {
      // given
      post(node, "/api/v1/catalog", "text/x-distric", RULES);
      worker.connect(List.of(node));
      String batch = Collections.nCopies(TASKS, "{\"kind\":\"letter\",\"to\":1}").toString();
      String receipts = post(node, "/api/v1/messages", "application/json", batch);
      assertEquals(TASKS, receipts.split("\"accepted\"", -1).length - 1, receipts);
      Set<ScriptedWorker.Attempt> running = worker.awaitAttempts(TASKS);
      worker.disconnect(List.of(node));
      int before = worker.received().size();
      int lists = worker.completeLists().size();

      // when
      worker.connect(List.of(node));

      // then
      LocalCluster.await("the list", () -> worker.completeLists().size() > lists);
      assertEquals(running, ScriptedWorker.attempts(worker.completeLists().getLast()));
      List<Assignments> again = worker.received().stream().skip(before).toList();
      assertTrue(again.stream().allMatch(it -> it.getSerializedSize() < 2 * LinkBudget.PART_BYTES));
      assertEquals(
          running.stream().map(ScriptedWorker.Attempt::task).collect(Collectors.toSet()),
          again.stream()
              .flatMap(it -> it.getStartList().stream())
              .filter(it -> it.getInput().size() > TEXT_BYTES)
              .map(Assignment::getTask)
              .collect(Collectors.toSet()));
      worker.complete();
      LocalCluster.await("all instances complete", () -> node.count("completed") == TASKS);
    }
  }

  private static String post(LocalNode node, String path, String type, String body)
      throws Exception {
    var response = node.post(path, type, body.getBytes(UTF_8));
    assertTrue(response.statusCode() < 300, response::body);
    return response.body();
  }
}
