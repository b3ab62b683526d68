package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests trained models as items of a node's catalog. */
final class ModelsNodeTest {

  private static final String RULES =
      """
      window w { key card  over 1h }
      model risk from "risk.json" { seen: w.count }
      rule score { reply { risk: risk.value } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldApplyReplayAndRollBackAModel() throws Exception {
    Path rules = rules();
    try (LocalNode node = LocalNode.start(dir, "")) {
      save(rules, 5);
      run(node, 0, "apply -f " + rules);
      int first = version(node);
      assertEquals(5, risk(node, "m1"));

      save(rules, 7);
      assertContains("1 of 1 results", run(node, 1, "replay --since 1h -f " + rules));
      run(node, 0, "apply -f " + rules);
      assertEquals(7, risk(node, "m2"));
      assertContains("sha256", run(node, 1, "catalog diff " + first + " " + version(node)));
      assertContains(
          "model 'risk' gives value 5 (seen is 1)", node.get("/api/v1/messages/m1/explain").body());

      run(node, 0, "catalog rollback " + first + " --item model/risk");
      assertEquals(5, risk(node, "m3"));
    }
  }

  @Test
  void shouldFollowTheFileInAWatchedFolder() throws Exception {
    Path rules = rules();
    save(rules, 5);
    Files.copy(rules.resolve("risk.json"), rules.resolve("unused.json"));
    try (LocalNode node = LocalNode.start(dir, "", "catalog.dir", rules.toString())) {
      assertEquals(5, risk(node, "m1"));

      save(rules, 7);

      LocalCluster.await(
          "the new file is active", () -> risk(node, UUID.randomUUID().toString()) == 7);
    }
  }

  @Test
  void shouldTryAModelInAShadowRule() throws Exception {
    // given
    Path rules = rules();
    save(rules, 7);
    Files.move(rules.resolve("risk.json"), rules.resolve("next.json"));
    save(rules, 5);
    Files.writeString(
        rules.resolve("trial.distric"),
        """
        model next from "next.json" { seen: w.count }
        rule higher { shadow true  priority 1  when next.value > 6  reply { risk: 99 }  stop }
        rule lower { shadow true  when next.value < 6  reply { risk: 0 } }
        """);
    try (LocalNode node = LocalNode.start(dir, "", "catalog.dir", rules.toString())) {

      // when
      int risk = risk(node, "m1");

      // then
      assertEquals(5, risk);
      assertContains(
          "model 'next' gives value 7 (seen is 1)", node.get("/api/v1/messages/m1/explain").body());
      LocalCluster.await(
          "the shadow rule has its example",
          () -> run(node, 0, "get rules higher --stats").contains("m1"));
      assertFalse(run(node, 0, "get rules lower --stats").contains("m1"));
    }
  }

  @Test
  void shouldRefuseAModelThatDiffersFromItsScores() throws Exception {
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Path samples = Path.of("../../rule-dsl/src/test/resources/models/xgboost-3.4.2");
    Files.copy(samples.resolve("binary.ubj"), rules.resolve("m.ubj"));
    Files.copy(samples.resolve("binary.csv"), rules.resolve("m.csv"));
    String model = "model m from \"m.ubj\" verify \"m.csv\" { a: a, city: city, shop: shop }";
    try (LocalNode node = LocalNode.start(dir, "")) {
      Files.writeString(rules.resolve("m.distric"), model + " with { missing: 0 }");
      assertContains("R292", run(node, 1, "apply -f " + rules));

      Files.writeString(rules.resolve("m.distric"), model);
      run(node, 0, "apply -f " + rules);
    }
  }

  @Test
  void shouldLoadADoubtfulModelButRefuseItsUpload() throws Exception {
    // given
    Path rules = rules();
    save(rules, 5);
    Path file = rules.resolve("risk.json");
    Files.writeString(file, Files.readString(file).replace("float", "c"));
    String finding = "model 'risk' can give wrong results: its input 'seen' has categories";

    // when: only a catalog from before the upgrade can have such a model
    try (LocalNode node = LocalNode.start(12, dir, "", "catalog.dir", rules.toString())) {

      // then
      assertEquals(5, risk(node, "m1"));
      assertContains(finding, run(node, 1, "doctor"));
    }
    try (LocalNode node = LocalNode.start(dir, "")) {
      assertEquals(5, risk(node, "m2"));
      assertContains(finding, run(node, 1, "doctor"));
      String other = "model other from \"risk.json\" { seen: 1 }";
      Path upload = rules.resolve("other.distric");
      assertContains("R291", run(node, 1, "apply -f " + Files.writeString(upload, other)));
      Files.writeString(upload, other + " with { categories: { seen: \"codes\" } }");
      run(node, 0, "apply -f " + upload);
    }
  }

  private Path rules() throws IOException {
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("rules.distric"), RULES);
    return rules;
  }

  /** Only the first tree has an effect. The others make the item consist of several pieces. */
  private void save(Path rules, int value) throws IOException {
    String trees =
        IntStream.range(0, 1_000)
            .mapToObj(i -> tree(i * 7_919, i == 0 ? value : 0))
            .collect(Collectors.joining(","));
    String json =
        """
        {"learner": {"attributes": {}, "feature_names": ["seen"], "feature_types": ["float"],
          "learner_model_param": {"base_score": "0", "num_class": "0", "num_feature": "1"},
          "objective": {"name": "reg:squarederror"},
          "gradient_booster": {"name": "gbtree",
            "model": {"gbtree_model_param": {}, "trees": [%s]}}}}
        """
            .formatted(trees);
    Files.move(
        Files.writeString(dir.resolve("next"), json),
        rules.resolve("risk.json"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static String tree(int threshold, int value) {
    return """
    {"left_children": [1, -1, -1], "right_children": [2, -1, -1], "split_indices": [0, 0, 0],
     "split_conditions": [%s, 0, %s], "default_left": [1, 0, 0]}
    """
        .formatted(threshold, value);
  }

  private static int version(LocalNode node) {
    return node.json("/api/v1/cluster/status").getInteger("catalog_version");
  }

  private static int risk(LocalNode node, String id) throws Exception {
    String body = node.send(JsonObject.of("message_id", id, "card", "c").encode()).body();
    return new JsonObject(body).getJsonObject("reply").getInteger("risk");
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static String run(LocalNode node, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + node.node().url());
    assertEquals(code, exit, () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
