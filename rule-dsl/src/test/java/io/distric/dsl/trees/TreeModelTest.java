package io.distric.dsl.trees;

import static java.lang.Double.NaN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Small models whose results follow by hand. {@code scripts/model-check} asks the libraries. */
class TreeModelTest {

  private static final String XGBOOST =
      """
      {"learner": {"attributes": {},
        "feature_names": ["amount", "country"], "feature_types": ["float", "c"],
        "learner_model_param": {"base_score": "[5E-1]", "num_class": "0", "num_feature": "2"},
        "objective": {"name": "reg:squarederror"},
        "gradient_booster": {"name": "gbtree", "model": {"gbtree_model_param": {},
          "cats": {"enc": [{"offsets": [], "values": []},
            {"offsets": [0, 2, 4], "values": [-61, -106, 85, 83]}]},
          "trees": [
            {"left_children": [1, -1, -1], "right_children": [2, -1, -1],
             "split_indices": [0, 0, 0], "split_conditions": [1E-1, 1, 2],
             "default_left": [1, 0, 0]},
            {"left_children": [1, -1, -1], "right_children": [2, -1, -1],
             "split_indices": [1, 0, 0], "split_conditions": [NaN, 10, 20],
             "default_left": [0, 0, 0], "categories_nodes": [0], "categories": [1],
             "categories_segments": [0], "categories_sizes": [1]}]}}}}
      """;

  private static final String LIGHTGBM =
      """
      tree
      objective=regression
      feature_names=amount country
      feature_infos=[0:9] -1:0:1

      Tree=0
      split_feature=0 1
      threshold=0.1 0
      decision_type=8 1
      left_child=-1 -2
      right_child=1 -3
      leaf_value=1 2 3
      cat_boundaries=0 1
      cat_threshold=2
      is_linear=0

      Tree=1
      leaf_value=10

      end of trees
      pandas_categorical:[["DE", 7.0]]
      """;

  @Test
  void shouldSendOnlySmallerFloatsToTheLeftInXgBoost() {
    assertEquals(11.5, predict(XGBOOST, 0.0999, 0));
    assertEquals(12.5, predict(XGBOOST, 0.1, 0));
    assertEquals(12.5, predict(XGBOOST, 0.09999999999, 0));
    assertEquals(12.5, predict(XGBOOST, 1e300, 0));
    assertEquals(11.5, predict(XGBOOST, NaN, 0));
  }

  @Test
  void shouldFollowCategoriesInXgBoost() {
    TreeModel model = TreeModel.read(XGBOOST);
    assertEquals(List.of("amount", "country"), model.inputs());
    assertFalse(model.isCategory(0));
    assertTrue(model.hasCategoryNames(1));
    assertEquals(21.5, predict(XGBOOST, 0, model.category(1, "US")));
    assertEquals(11.5, predict(XGBOOST, 0, model.category(1, "Ö")));
    assertEquals(NaN, model.category(1, "FR"));
    assertEquals(21.5, predict(XGBOOST, 0, NaN));
  }

  @Test
  void shouldStopAtTheBestRoundOfAnEstimator() {
    String best = "\"attributes\": {\"best_iteration\": \"0\"";
    assertEquals(11.5, predict(XGBOOST.replace("\"attributes\": {", best), 0, 0));
    String estimator = best + ", \"scikit_learn\": \"{}\"";
    assertEquals(1.5, predict(XGBOOST.replace("\"attributes\": {", estimator), 0, 0));
  }

  @Test
  void shouldDoubtNamesThatAnEarlyXgBoostHasWritten() {
    String early = XGBOOST.replace("{\"learner\"", "{\"version\": [3, 2, 0], \"learner\"");
    assertEquals(1, TreeModel.read(early).doubts().size());
    assertEquals(List.of(), TreeModel.read(early.replace("-61, -106", "68, 69")).doubts());
    assertEquals(List.of(), TreeModel.read(early.replace("3, 2, 0", "3, 4, 1")).doubts());
    assertEquals(1, TreeModel.read(XGBOOST.replace("[0, 2, 4]", "[0, 1, 4]")).doubts().size());
  }

  @Test
  void shouldDoubtRoundedAndEqualNamesInLightGbm() {
    assertEquals(List.of(), TreeModel.read(LIGHTGBM).doubts());
    assertEquals(
        1, TreeModel.read(LIGHTGBM.replace("7.0", "1.2345678901234568e+18")).doubts().size());
    assertEquals(1, TreeModel.read(LIGHTGBM.replace("DE", "7")).doubts().size());
  }

  @Test
  void shouldStillComputeAFileWhoseNamesFitNoInput() {
    String file = LIGHTGBM.replace("-1:0:1", "-1:0:1:5");
    assertFalse(TreeModel.read(file).doubts().isEmpty());
    assertEquals(12, predict(file, 1, TreeModel.read(file).category(1, "7")));
  }

  @Test
  void shouldRefuseOrReadEachDamagedBinaryFile() throws IOException {
    byte[] file = Files.readAllBytes(Path.of("src/test/resources/models/xgboost-3.4.2/binary.ubj"));
    for (int at = 0; at < file.length; at++) {
      byte[] cut = Arrays.copyOf(file, at);
      assertThrows(ModelException.class, () -> TreeModel.read(cut, ModelSettings.NONE));
      byte[] changed = file.clone();
      changed[at] ^= 0x7F;
      try {
        TreeModel.read(changed, ModelSettings.NONE);
      } catch (ModelException e) {
        // Any other exception fails the test.
      }
    }
    assertRefused("UBJSON", "{i\0" + "[".repeat(100_000));
  }

  @Test
  void shouldComputeProbabilities() {
    String first = XGBOOST.replace("reg:squarederror", "binary:logistic");
    assertEquals(TreeModel.Output.PROBABILITY, TreeModel.read(first).output());
    assertEquals(1 / (1 + Math.exp(-11)), predict(first, 0, 0), 1e-12);
    String second = LIGHTGBM.replace("regression", "binary sigmoid:0.5");
    assertEquals(TreeModel.Output.PROBABILITY, TreeModel.read(second).output());
    assertEquals(1 / (1 + Math.exp(-5.5)), predict(second, 0, 0), 1e-12);
  }

  @Test
  void shouldSendTheThresholdToTheLeftInLightGbm() {
    assertEquals(11, predict(LIGHTGBM, 0.1, 0));
    assertEquals(13, predict(LIGHTGBM, Math.nextUp(0.1), 0));
    assertEquals(12, predict(LIGHTGBM, 1, TreeModel.read(LIGHTGBM).category(1, "7")));
    assertEquals(13, predict(LIGHTGBM, 1, NaN));
  }

  @Test
  void shouldKnowEachKindOfMissingValueInLightGbm() {
    assertEquals(13, predict(LIGHTGBM, NaN, 0));
    assertEquals(11, predict(LIGHTGBM.replace("type=8", "type=10"), NaN, 0));
    assertEquals(11, predict(LIGHTGBM.replace("type=8", "type=0"), NaN, 0));
    assertEquals(13, predict(LIGHTGBM.replace("type=8", "type=4"), 0, 0));
    assertEquals(13, predict(LIGHTGBM.replace("=0.1", "=inf"), NaN, 0));
    assertEquals(11, predict(LIGHTGBM.replace("=0.1", "=inf"), 1e308, 0));
  }

  @Test
  void shouldReadFilesFromWindows() {
    assertEquals(11, predict("\uFEFF" + LIGHTGBM.replace("\n", "\r\n"), 0, 0));
  }

  @Test
  void shouldRefuseOtherModelsByName() {
    assertRefused("gblinear", XGBOOST.replace("\"gbtree\"", "\"gblinear\""));
    assertRefused("dart", XGBOOST.replace("\"cats\"", "\"weight_drop\": [1, 0.5], \"cats\""));
    assertRefused("rank:ndcg", XGBOOST.replace("reg:squarederror", "rank:ndcg"));
    assertRefused("multiclass", LIGHTGBM.replace("regression", "multiclass num_class:3"));
    assertRefused("linear_tree", LIGHTGBM.replace("is_linear=0", "is_linear=1"));
    assertRefused("PMML", "<PMML/>");
    assertRefused("UBJSON", "{L");
    assertRefused("NAME.txt", "{\"tree_info\": []}");
  }

  @Test
  void shouldRefuseDamagedModels() {
    assertRefused("tree 0", LIGHTGBM.replace("right_child=1 -3", "right_child=1 0"));
    assertRefused("tree 0", LIGHTGBM.replace("split_feature=0", "split_feature=2"));
    assertRefused("shorter", LIGHTGBM.replace("threshold=0.1 0", "threshold=0.1"));
    assertRefused("number", LIGHTGBM.replace("=0.1", "=0,1"));
    for (int length = 0; length < XGBOOST.strip().length(); length++) {
      assertRefused("", XGBOOST.substring(0, length));
    }
    assertRefused("end of trees", LIGHTGBM.substring(0, 200));
  }

  @Test
  void shouldLimitTheListedCategoriesInLightGbm() {
    assertRefused("overlap", LIGHTGBM.replace("decision_type=8 1", "decision_type=1 1"));
    String many = "cat_threshold=2" + " 4294967295".repeat(160_000);
    assertRefused("5000000 categories", LIGHTGBM.replace("cat_threshold=2", many));
  }

  @Test
  void shouldShareTheCodesOfOneList() {
    ModelInputs inputs = new ModelInputs(3, List.of(), Set.of(), List.of(), ModelSettings.NONE);
    List<JsonPart> lists = JsonPart.parse("[[\"DE\", \"FR\"]]").items();

    new LightGbmCategories(inputs, lists, List.of("none", "none", "none")).read();

    assertEquals(Map.of("DE", 0, "FR", 1), inputs.codes.get(0));
    assertSame(inputs.codes.get(0), inputs.codes.get(2));
  }

  @Test
  void shouldLimitAndShareTheValuesOfJson() {
    List<JsonPart> items = JsonPart.parse("[0, 0, {}]", new JsonParts(4)).items();

    assertSame(items.get(0), items.get(1));
    assertThrows(ModelException.class, () -> JsonPart.parse("[0, 0, {}]", new JsonParts(3)));
  }

  @Test
  void shouldLimitTheValuesOfUbjson() {
    ByteBuffer file = ByteBuffer.allocate(JsonParts.COUNT_MAX + 100);
    file.put("{i\1a[$i#l".getBytes(StandardCharsets.UTF_8)).putInt(JsonParts.COUNT_MAX + 1);

    ModelException refusal =
        assertThrows(ModelException.class, () -> TreeModel.read(file.array(), ModelSettings.NONE));

    assertEquals(
        "it has more than 25000000 values; train fewer or smaller trees", refusal.getMessage());
  }

  private static double predict(String model, double... inputs) {
    return TreeModel.read(model).predict(inputs);
  }

  private static void assertRefused(String word, String model) {
    String message = assertThrows(ModelException.class, () -> TreeModel.read(model)).getMessage();
    assertTrue(message.contains(word), message);
  }
}
