package io.distric.dsl.trees;

import io.distric.dsl.source.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/** A model of gradient-boosted trees. It is immutable, and computes what its library computes. */
public final class TreeModel {

  /** The kind of result that a model computes. */
  public enum Output {
    /** The probability of the second of two classes. */
    PROBABILITY,
    /** The result of a regression. */
    VALUE
  }

  /**
   * Turns the sum of the leaves into the result.
   *
   * @param start the number to which the leaves are added
   */
  record Objective(double start, Output output, DoubleUnaryOperator link) {}

  /**
   * The properties that only models of XGBoost have.
   *
   * @param missing the value that counts as missing; NaN if there is no other
   */
  record Training(float missing, boolean hasRoundsAfterBest) {
    static final Training PLAIN = new Training(Float.NaN, false);
  }

  private final ModelInputs inputs;
  private final Forest forest;
  private final Objective objective;
  private final Training training;

  TreeModel(ModelInputs inputs, Forest forest, Objective objective, Training training) {
    this.inputs = inputs;
    this.forest = forest;
    this.objective = objective;
    this.training = training;
  }

  /**
   * Reads the JSON of XGBoost or the text of LightGBM, without settings.
   *
   * @throws ModelException if the text is damaged, or is another kind of model
   */
  public static TreeModel read(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8), ModelSettings.NONE);
  }

  /**
   * Reads the JSON or UBJSON of XGBoost, or the text of LightGBM.
   *
   * @throws ModelException if the file is damaged, is another kind of model, or contradicts the
   *     settings
   */
  public static TreeModel read(byte[] file, ModelSettings settings) {
    try {
      return BinaryJson.begins(file)
          ? XgBoostFile.read(BinaryJson.parse(file), settings)
          : readText(new String(file, StandardCharsets.UTF_8), settings);
    } catch (NumberFormatException e) {
      throw ModelException.damaged("a number cannot be read (" + e.getMessage() + ")");
    } catch (IndexOutOfBoundsException e) {
      throw ModelException.damaged("a list is shorter than the model says");
    }
  }

  private static TreeModel readText(String text, ModelSettings settings) {
    String content = TextDecoder.withoutMark(text).stripLeading();
    if (content.startsWith("tree")) {
      return LightGbmFile.read(content, settings);
    }
    if (content.startsWith("{")) {
      return XgBoostFile.read(JsonPart.parse(content), settings);
    }
    throw ModelException.of(
        kindOf(content)
            + " cannot be read; call save_model(\"NAME.json\") in XGBoost, or"
            + " save_model(\"NAME.txt\") in LightGBM");
  }

  private static String kindOf(String content) {
    if (content.startsWith("<")) {
      return "a model in XML, such as PMML,";
    }
    if (content.startsWith("[") || content.startsWith("booster[")) {
      return "the output of dump_model";
    }
    return "a file in another format, such as pickle, ONNX or CatBoost,";
  }

  /** The names of the inputs in their order, or none if the model was trained without names. */
  public List<String> inputs() {
    return inputs.names;
  }

  /** The number of inputs. */
  public int inputCount() {
    return inputs.count;
  }

  /** The reasons why the scores can differ from those of the library; usually none. */
  public List<Doubt> doubts() {
    return List.copyOf(inputs.doubts);
  }

  /** Whether the trees include rounds after the best one of early stopping. */
  public boolean hasRoundsAfterBest() {
    return training.hasRoundsAfterBest();
  }

  /** Returns the kind of the result. */
  public Output output() {
    return objective.output();
  }

  /** Whether the values of an input are categories. */
  public boolean isCategory(int input) {
    return inputs.categorical.contains(input);
  }

  /** Whether the file or the settings name the categories of an input. */
  public boolean hasCategoryNames(int input) {
    return inputs.codes.containsKey(input);
  }

  /** Whether a number is given to the trees as it is, and not as the name of a category. */
  public boolean takesNumbers(int input) {
    return !hasCategoryNames(input) || inputs.alsoNumbers.contains(input);
  }

  /** Whether a value is the number that the training has used for missing values. */
  public boolean standsForMissing(double value) {
    return (float) value == training.missing();
  }

  /** The code of a category, or NaN if it is unknown. A number is spelled as 7, not as 7.0. */
  public double category(int input, String text) {
    Integer code = inputs.codes.getOrDefault(input, Map.of()).get(text);
    return code == null ? Double.NaN : code;
  }

  /** Computes the model for one value of each input. NaN is a missing value. */
  public double predict(double[] values) {
    if (values.length != inputs.count) {
      throw new IllegalArgumentException(values.length + " values for " + inputs.count);
    }
    double[] known =
        Float.isNaN(training.missing())
            ? values
            : Arrays.stream(values).map(it -> standsForMissing(it) ? Double.NaN : it).toArray();
    return objective.link().applyAsDouble(forest.sum(objective.start(), known));
  }

  /** StrictMath gives the same result on each machine. */
  static double logistic(double margin) {
    return 1 / (1 + StrictMath.exp(-margin));
  }
}
