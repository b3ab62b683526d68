package io.distric.qa.erasure;

import static io.distric.qa.erasure.BackupSite.erase;
import static io.distric.qa.erasure.BackupSite.run;
import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The texts of operators that an erasure cannot remove at once. */
final class RemainingTextsTest {

  private static final String CATALOG =
      """
      workflow claim { labels { customer: input.customer }  task check: core.fail { message: input.iban } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldEraseARunningActionAtItsEndAndStopItInARestore() throws Exception {
    // given: an action that has selected fewer instances than it has counted
    BackupSite site = BackupSite.create(dir);
    String old;
    String action;
    try (LocalNode node = site.start("first")) {
      node.post("/api/v1/catalog", "text/x-distric", CATALOG.getBytes(UTF_8));
      for (int i = 0; i < 60; i++) {
        post(node, "workflows/claim/run", "{'customer':'c-7','iban':'MARK'}");
      }
      await("the failures", () -> node.count("failed") == 60);
      String id =
          post(node, "bulk-actions", "{'action':'discard','rate':1,'filter':{'error_text':'MARK'}}")
              .getString("bulk_action_id");
      action = "/api/v1/bulk-actions/" + id;
      await("a step", () -> node.json(action).getLong("done") > 0);
      old = site.awaitBackup();

      // when
      String result = erase(node, "--label customer:c-7");

      // then
      assertTrue(result.contains("bulk action " + id + " until its end"), result);
      await("its end", () -> !node.get(action).body().contains("MARK"));
      assertEquals("completed", node.json(action).getString("status"));
      assertFalse(node.get("/api/v1/audit").body().contains("MARK"));
    }
    String output = run(0, site.restore("second") + " --before " + old);
    assertTrue(output.contains("is stopped, because the erasure"), output);
    assertEquals(List.of(), FileSearch.filesWith("MARK", site.data("second")));
    try (LocalNode node = site.start("second").release()) {
      await("the stop", () -> node.json(action).getString("status").equals("stopped"));
    }
  }

  @Test
  void shouldNameTheReasonsOfInstancesThatAreGone() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // given
      node.post("/api/v1/catalog", "text/x-distric", CATALOG.getBytes(UTF_8));
      JsonObject receipt = post(node, "workflows/claim/run", "{'customer':'c-8','iban':'x'}");
      post(
          node,
          "instances/" + receipt.getJsonArray("instances").getString(0) + "/pause?reason=linked",
          "");
      post(node, "instances/" + new UUID(1, 1) + "/cancel?reason=unlinked", "");
      String numbers =
          node.json("/api/v1/audit").getJsonArray("records").stream()
              .map(JsonObject.class::cast)
              .filter(it -> it.getString("what").contains("unlinked"))
              .map(it -> it.getLong("number"))
              .sorted()
              .map(String::valueOf)
              .collect(Collectors.joining(", "));

      // when
      String result = erase(node, "--label customer:c-7");

      // then
      assertTrue(result.contains("in the audit records " + numbers + "\n"), result);
    }
  }

  /** The body has single instead of double quotes. */
  private static JsonObject post(LocalNode node, String path, String body) throws Exception {
    byte[] json = body.replace('\'', '"').getBytes(UTF_8);
    return LocalNode.object(node.post("/api/v1/" + path, "application/json", json));
  }
}
