package io.distric.dsl.trees;

import io.distric.dsl.trees.TreeModel.Output;
import io.distric.dsl.trees.TreeNode.Missing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/** Reads the text that {@code save_model} of LightGBM writes. */
final class LightGbmFile {

  private static final int CATEGORICAL = 1;
  private static final int DEFAULT_LEFT = 2;
  private static final int MISSING_BITS = 12;
  private static final int MISSING_IS_ZERO = 4;
  private static final int MISSING_IS_NAN = 8;

  /** Maximum number of categories that all nodes list together. */
  private static final int LISTED_MAX = 5_000_000;

  /** The lines {@code key=value} of the header or of one tree. */
  private record Block(Map<String, String> lines) {

    List<String> words(String key) {
      String line = lines.get(key);
      if (line == null) {
        throw ModelException.damaged("the line " + key + " is missing");
      }
      return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
    }

    int[] integers(String key) {
      return words(key).stream().mapToInt(Integer::parseInt).toArray();
    }

    double[] numbers(String key) {
      return words(key).stream().mapToDouble(LightGbmFile::number).toArray();
    }
  }

  private LightGbmFile() {}

  static TreeModel read(String text, ModelSettings settings) {
    if (settings.rounds().isPresent() || settings.missing().isPresent()) {
      throw ModelException.of(
          "it is from LightGBM, but 'rounds' and 'missing' are settings of XGBoost; remove them");
    }
    List<String> lines = text.lines().map(String::strip).toList();
    int end = lines.indexOf("end of trees");
    if (end < 0) {
      throw ModelException.damaged("it ends before the line 'end of trees'");
    }
    List<Block> blocks = blocks(lines.subList(0, end));
    Block header = blocks.getFirst();
    List<String> objective =
        header.lines().containsKey("objective") ? header.words("objective") : List.of("custom");
    DoubleUnaryOperator link = link(objective);
    checkListed(blocks);
    List<List<TreeNode>> trees = blocks.stream().skip(1).map(LightGbmFile::tree).toList();
    ModelInputs inputs = inputs(header, lines.subList(end, lines.size()), trees, settings);
    int divisor = header.lines().containsKey("average_output") ? trees.size() : 1;
    boolean classes = Set.of("binary", "cross_entropy").contains(objective.get(0));
    return new TreeModel(
        inputs,
        new Forest(trees, inputs.count, false),
        new TreeModel.Objective(
            0,
            classes ? Output.PROBABILITY : Output.VALUE,
            sum -> link.applyAsDouble(sum / divisor)),
        TreeModel.Training.PLAIN);
  }

  static double number(String word) {
    return Double.parseDouble(word.replace("inf", "Infinity").replace("nan", "NaN"));
  }

  private static List<Block> blocks(List<String> lines) {
    List<Block> blocks = new ArrayList<>(List.of(new Block(new HashMap<>())));
    for (String line : lines) {
      if (line.startsWith("Tree=")) {
        blocks.add(new Block(new HashMap<>()));
      }
      String[] parts = line.split("=", 2);
      blocks.getLast().lines().put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return blocks;
  }

  /** One number of the file lists up to 32 categories, which need much more memory. */
  private static void checkListed(List<Block> blocks) {
    long listed =
        blocks.stream()
            .filter(block -> block.lines().containsKey("cat_threshold"))
            .flatMap(block -> block.words("cat_threshold").stream())
            .mapToLong(word -> Integer.bitCount(Integer.parseUnsignedInt(word)))
            .sum();
    if (listed > LISTED_MAX) {
      throw ModelException.of(
          "its nodes list more than " + LISTED_MAX + " categories; train fewer or smaller trees");
    }
  }

  private static DoubleUnaryOperator link(List<String> objective) {
    return switch (objective.get(0)) {
      case "binary" -> {
        double slope = Double.parseDouble(objective.get(1).replace("sigmoid:", ""));
        yield sum -> TreeModel.logistic(slope * sum);
      }
      case "cross_entropy" -> TreeModel::logistic;
      case "regression", "regression_l1", "huber", "fair", "quantile", "mape" ->
          objective.contains("sqrt") ? sum -> sum * Math.abs(sum) : sum -> sum;
      case "poisson", "gamma", "tweedie" -> StrictMath::exp;
      default -> throw ModelException.unsupported("the objective " + objective.get(0));
    };
  }

  private static ModelInputs inputs(
      Block header, List<String> footer, List<List<TreeNode>> trees, ModelSettings settings) {
    List<String> names = header.words("feature_names");
    boolean unnamed =
        IntStream.range(0, names.size()).allMatch(i -> names.get(i).equals("Column_" + i));
    List<Integer> categorical = categorical(header, after(footer, "[categorical_feature:"));
    ModelInputs inputs =
        new ModelInputs(
            names.size(), unnamed ? List.of() : names, Set.copyOf(categorical), trees, settings);
    String json = after(footer, "pandas_categorical:");
    List<JsonPart> lists = json.isEmpty() ? List.of() : JsonPart.parse(json).items();
    new LightGbmCategories(inputs, lists, header.words("feature_infos")).read();
    return inputs;
  }

  /** The header shows a range for a number, and nothing for an input that training left out. */
  private static List<Integer> categorical(Block header, String parameter) {
    List<String> ranges = header.words("feature_infos");
    Set<String> listed = Set.copyOf(List.of(parameter.replace("]", "").split(",", -1)));
    return IntStream.range(0, ranges.size())
        .filter(
            i ->
                ranges.get(i).equals("none")
                    ? listed.contains(Integer.toString(i))
                    : !ranges.get(i).startsWith("["))
        .boxed()
        .toList();
  }

  private static String after(List<String> lines, String start) {
    return lines.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst()
        .orElse("");
  }

  /** The splits come first, and the leaves after them. */
  private static List<TreeNode> tree(Block tree) {
    if ("1".equals(tree.lines().get("is_linear"))) {
      throw ModelException.unsupported("linear_tree");
    }
    double[] leaves = tree.numbers("leaf_value");
    List<TreeNode> nodes = leaves.length > 1 ? splits(tree, leaves.length - 1) : new ArrayList<>();
    for (double leaf : leaves) {
      nodes.add(new TreeNode.Leaf(leaf));
    }
    return nodes;
  }

  private static List<TreeNode> splits(Block tree, int count) {
    int[] inputs = tree.integers("split_feature");
    double[] thresholds = tree.numbers("threshold");
    int[] types = tree.integers("decision_type");
    int[] lefts = tree.integers("left_child");
    int[] rights = tree.integers("right_child");
    List<List<Integer>> sets = tree.lines().containsKey("cat_threshold") ? sets(tree) : List.of();
    List<TreeNode> nodes = new ArrayList<>();
    Set<Integer> usedSets = new HashSet<>();
    for (int i = 0; i < count; i++) {
      int left = lefts[i] < 0 ? count + ~lefts[i] : lefts[i];
      int right = rights[i] < 0 ? count + ~rights[i] : rights[i];
      double number = thresholds[i];
      if ((types[i] & CATEGORICAL) != 0 && !usedSets.add((int) number)) {
        throw ModelException.damaged("the categories of two nodes overlap");
      }
      nodes.add(
          (types[i] & CATEGORICAL) == 0
              ? new TreeNode.Split(inputs[i], number, missing(types[i], number), left, right)
              : new TreeNode.Choice(inputs[i], sets.get((int) number), left, right, false));
    }
    return nodes;
  }

  private static Missing missing(int type, double threshold) {
    boolean left = (type & DEFAULT_LEFT) != 0;
    return switch (type & MISSING_BITS) {
      case MISSING_IS_ZERO -> left ? Missing.LEFT_WITH_ZERO : Missing.RIGHT_WITH_ZERO;
      case MISSING_IS_NAN -> left ? Missing.LEFT : Missing.RIGHT;
      // Training saw no missing value, so one counts as zero.
      default -> threshold >= 0 ? Missing.LEFT : Missing.RIGHT;
    };
  }

  /** Each set of categories is a row of words with 32 bits. */
  private static List<List<Integer>> sets(Block tree) {
    int[] bounds = tree.integers("cat_boundaries");
    int[] words =
        tree.words("cat_threshold").stream().mapToInt(Integer::parseUnsignedInt).toArray();
    List<List<Integer>> sets = new ArrayList<>();
    for (int i = 1; i < bounds.length; i++) {
      int from = bounds[i - 1];
      if (bounds[i] < from) {
        throw ModelException.damaged("the categories of two nodes overlap");
      }
      sets.add(
          IntStream.range(0, (bounds[i] - from) * Integer.SIZE)
              .filter(bit -> ((words[from + bit / Integer.SIZE] >>> (bit % Integer.SIZE)) & 1) != 0)
              .boxed()
              .toList());
    }
    return sets;
  }
}
