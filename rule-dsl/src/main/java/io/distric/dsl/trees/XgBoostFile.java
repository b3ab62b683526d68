package io.distric.dsl.trees;

import io.distric.dsl.trees.TreeModel.Output;
import io.distric.dsl.trees.TreeNode.Missing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the JSON that {@code save_model} of XGBoost writes. */
final class XgBoostFile {

  private XgBoostFile() {}

  static TreeModel read(JsonPart file) {
    if (!file.has("learner")) {
      throw ModelException.of(
          file.has("tree_info")
              ? "the JSON of LightGBM cannot be read; call save_model(\"NAME.txt\")"
              : "this JSON is no model of XGBoost; call save_model(\"NAME.json\") there");
    }
    JsonPart learner = file.get("learner");
    JsonPart booster = learner.get("gradient_booster");
    String kind = booster.get("name").text();
    if (!kind.equals("gbtree")) {
      throw ModelException.unsupported("the booster " + kind);
    }
    if (booster.has("weight_drop") || booster.get("model").has("weight_drop")) {
      throw ModelException.unsupported("the booster dart (rate_drop)");
    }
    JsonPart parameters = learner.get("learner_model_param");
    String objective = learner.get("objective").get("name").text();
    if (parameters.get("num_class").integer() > 1) {
      throw ModelException.unsupported("the objective " + objective);
    }
    if (parameters.has("num_target") && parameters.get("num_target").integer() > 1) {
      throw ModelException.unsupported("a model with several targets");
    }
    JsonPart model = booster.get("model");
    ModelInputs inputs = inputs(learner, model, parameters.get("num_feature").integer());
    List<List<TreeNode>> trees = usedTrees(learner, model).stream().map(XgBoostFile::tree).toList();
    float base =
        Float.parseFloat(parameters.get("base_score").text().replace("[", "").replace("]", ""));
    return model(objective, inputs, new Forest(trees, inputs.count(), true), base);
  }

  private static TreeModel model(String objective, ModelInputs inputs, Forest forest, float base) {
    float logit = (float) -StrictMath.log(1 / base - 1);
    return switch (objective) {
      case "binary:logistic" ->
          new TreeModel(inputs, forest, logit, Output.PROBABILITY, TreeModel::logistic);
      case "reg:logistic" ->
          new TreeModel(inputs, forest, logit, Output.VALUE, TreeModel::logistic);
      case "reg:squarederror",
          "reg:squaredlogerror",
          "reg:absoluteerror",
          "reg:pseudohubererror",
          "reg:quantileerror" ->
          new TreeModel(inputs, forest, base, Output.VALUE, sum -> sum);
      case "count:poisson", "reg:gamma", "reg:tweedie" ->
          new TreeModel(
              inputs,
              forest,
              (float) StrictMath.log(base),
              Output.VALUE,
              sum -> (float) StrictMath.exp(sum));
      default -> throw ModelException.unsupported("the objective " + objective);
    };
  }

  /** After early stopping, the estimators for scikit-learn predict with the best round. */
  private static List<JsonPart> usedTrees(JsonPart learner, JsonPart model) {
    List<JsonPart> trees = model.get("trees").items();
    JsonPart attributes = learner.orEmpty("attributes");
    if (!attributes.has("scikit_learn") || !attributes.has("best_iteration")) {
      return trees;
    }
    JsonPart parameters = model.get("gbtree_model_param");
    int perRound =
        parameters.has("num_parallel_tree") ? parameters.get("num_parallel_tree").integer() : 1;
    long used = (attributes.get("best_iteration").integer() + 1L) * perRound;
    return trees.subList(0, Math.clamp(used, 0, trees.size()));
  }

  private static ModelInputs inputs(JsonPart learner, JsonPart model, int count) {
    List<String> types = learner.orEmpty("feature_types").texts();
    List<JsonPart> encodings = model.orEmpty("cats").orEmpty("enc").items();
    Set<Integer> categorical = new HashSet<>();
    Map<Integer, Map<String, Integer>> codes = new HashMap<>();
    for (int input = 0; input < types.size(); input++) {
      if (types.get(input).equals("c")) {
        categorical.add(input);
        List<String> names = encodings.isEmpty() ? List.of() : categories(encodings.get(input));
        if (!names.isEmpty()) {
          codes.put(input, ModelInputs.codesOf(names));
        }
      }
    }
    return new ModelInputs(count, learner.orEmpty("feature_names").texts(), categorical, codes);
  }

  /** Texts are one list of bytes, with the offsets at which each begins. */
  private static List<String> categories(JsonPart encoding) {
    JsonPart values = encoding.get("values");
    if (!encoding.has("offsets")) {
      return values.items().stream().map(JsonPart::category).toList();
    }
    byte[] bytes = new byte[values.items().size()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) values.integerAt(i);
    }
    JsonPart offsets = encoding.get("offsets");
    List<String> names = new ArrayList<>();
    for (int i = 1; i < offsets.items().size(); i++) {
      int from = offsets.integerAt(i - 1);
      names.add(new String(bytes, from, offsets.integerAt(i) - from, StandardCharsets.UTF_8));
    }
    return names;
  }

  private static List<TreeNode> tree(JsonPart tree) {
    Map<Integer, List<Integer>> choices = choices(tree);
    JsonPart lefts = tree.get("left_children");
    List<TreeNode> nodes = new ArrayList<>();
    for (int i = 0; i < lefts.items().size(); i++) {
      int left = lefts.integerAt(i);
      float number = tree.get("split_conditions").floatAt(i);
      if (left == -1) {
        nodes.add(new TreeNode.Leaf(number));
        continue;
      }
      int right = tree.get("right_children").integerAt(i);
      int input = tree.get("split_indices").integerAt(i);
      String flag = tree.get("default_left").items().get(i).text();
      boolean missingLeft = flag.equals("1") || flag.equals("true");
      List<Integer> categories = choices.get(i);
      Missing missing = missingLeft ? Missing.LEFT : Missing.RIGHT;
      // Only smaller numbers go to the left.
      nodes.add(
          categories == null
              ? new TreeNode.Split(input, Math.nextDown(number), missing, left, right)
              : new TreeNode.Choice(input, categories, right, left, !missingLeft));
    }
    return nodes;
  }

  private static Map<Integer, List<Integer>> choices(JsonPart tree) {
    Map<Integer, List<Integer>> choices = new HashMap<>();
    JsonPart nodes = tree.orEmpty("categories_nodes");
    int from = 0;
    for (int i = 0; i < nodes.items().size(); i++) {
      int size = tree.get("categories_sizes").integerAt(i);
      if (size < 0 || tree.get("categories_segments").integerAt(i) != from) {
        throw ModelException.damaged("the categories of two nodes overlap");
      }
      List<JsonPart> listed = tree.get("categories").items().subList(from, from + size);
      choices.put(nodes.integerAt(i), listed.stream().map(JsonPart::integer).toList());
      from += size;
    }
    return choices;
  }
}
