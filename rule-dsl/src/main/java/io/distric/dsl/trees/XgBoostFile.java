package io.distric.dsl.trees;

import io.distric.dsl.trees.ModelSettings.Rounds;
import io.distric.dsl.trees.TreeModel.Objective;
import io.distric.dsl.trees.TreeModel.Output;
import io.distric.dsl.trees.TreeNode.Missing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the JSON or UBJSON that {@code save_model} of XGBoost writes. */
final class XgBoostFile {

  private XgBoostFile() {}

  static TreeModel read(JsonPart file, ModelSettings settings) {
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
    List<JsonPart> all = model.get("trees").items();
    int best = treesUpToBest(learner, model).orElse(all.size());
    int used = rounds(learner, settings) == Rounds.BEST ? best : all.size();
    List<List<TreeNode>> trees = all.stream().limit(used).map(XgBoostFile::tree).toList();
    ModelInputs inputs = inputs(file, trees, settings);
    float base =
        Float.parseFloat(parameters.get("base_score").text().replace("[", "").replace("]", ""));
    return new TreeModel(
        inputs,
        new Forest(trees, inputs.count, true),
        objective(objective, base),
        new TreeModel.Training(missing(learner, settings), used > best));
  }

  private static Objective objective(String name, float base) {
    float logit = (float) -StrictMath.log(1 / base - 1);
    return switch (name) {
      case "binary:logistic" -> new Objective(logit, Output.PROBABILITY, TreeModel::logistic);
      case "reg:logistic" -> new Objective(logit, Output.VALUE, TreeModel::logistic);
      case "reg:squarederror",
          "reg:squaredlogerror",
          "reg:absoluteerror",
          "reg:pseudohubererror",
          "reg:quantileerror" ->
          new Objective(base, Output.VALUE, sum -> sum);
      case "count:poisson", "reg:gamma", "reg:tweedie" ->
          new Objective(
              (float) StrictMath.log(base), Output.VALUE, sum -> (float) StrictMath.exp(sum));
      default -> throw ModelException.unsupported("the objective " + name);
    };
  }

  /** After early stopping, the estimators for scikit-learn predict with the best round. */
  private static Rounds rounds(JsonPart learner, ModelSettings settings) {
    JsonPart attributes = learner.orEmpty("attributes");
    if (settings.rounds().equals(Optional.of(Rounds.BEST)) && !attributes.has("best_iteration")) {
      throw ModelException.of(
          "it has no best round, because the training had no early stopping; remove 'rounds'");
    }
    return settings.rounds().orElse(attributes.has("scikit_learn") ? Rounds.BEST : Rounds.ALL);
  }

  private static OptionalInt treesUpToBest(JsonPart learner, JsonPart model) {
    JsonPart attributes = learner.orEmpty("attributes");
    if (!attributes.has("best_iteration")) {
      return OptionalInt.empty();
    }
    JsonPart parameters = model.get("gbtree_model_param");
    int perRound =
        parameters.has("num_parallel_tree") ? parameters.get("num_parallel_tree").integer() : 1;
    long trees = (attributes.get("best_iteration").integer() + 1L) * perRound;
    return OptionalInt.of(Math.clamp(trees, 0, Integer.MAX_VALUE));
  }

  /** Only the estimators before version 2 save their number for missing values. */
  private static float missing(JsonPart learner, ModelSettings settings) {
    if (settings.missing().isPresent()) {
      return settings.missing().get().floatValue();
    }
    String estimator = learner.orEmpty("attributes").orEmpty("scikit_learn").text();
    JsonPart saved = JsonPart.parse(estimator.isEmpty() ? "{}" : estimator).orEmpty("missing");
    return saved.isNumber() ? Float.parseFloat(saved.text()) : Float.NaN;
  }

  private static ModelInputs inputs(
      JsonPart file, List<List<TreeNode>> trees, ModelSettings settings) {
    JsonPart learner = file.get("learner");
    List<String> types = learner.orEmpty("feature_types").texts();
    ModelInputs inputs =
        new ModelInputs(
            learner.get("learner_model_param").get("num_feature").integer(),
            learner.orEmpty("feature_names").texts(),
            IntStream.range(0, types.size())
                .filter(input -> types.get(input).equals("c"))
                .boxed()
                .collect(Collectors.toSet()),
            trees,
            settings);
    List<JsonPart> encodings =
        learner.get("gradient_booster").get("model").orEmpty("cats").orEmpty("enc").items();
    for (int input = 0; input < inputs.count; input++) {
      boolean stored = inputs.categorical.contains(input) && !encodings.isEmpty();
      JsonPart encoding = stored ? encodings.get(input) : JsonPart.EMPTY;
      new XgBoostCategories(inputs, input, encoding, file.orEmpty("version")).read();
    }
    return inputs;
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
