package io.distric.dsl.trees;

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

  private final ModelInputs inputs;
  private final Forest forest;
  private final double start;
  private final Output output;
  private final DoubleUnaryOperator link;

  TreeModel(
      ModelInputs inputs, Forest forest, double start, Output output, DoubleUnaryOperator link) {
    this.inputs = inputs;
    this.forest = forest;
    this.start = start;
    this.output = output;
    this.link = link;
  }

  /**
   * Reads the JSON of XGBoost or the text of LightGBM.
   *
   * @throws ModelException if the text is damaged, or is another kind of model
   */
  public static TreeModel read(String text) {
    String content = (text.startsWith("\uFEFF") ? text.substring(1) : text).stripLeading();
    try {
      if (content.startsWith("tree")) {
        return LightGbmFile.read(content);
      }
      if (content.startsWith("{") && !content.startsWith("{L")) {
        return XgBoostFile.read(JsonPart.parse(content));
      }
    } catch (NumberFormatException e) {
      throw ModelException.damaged("a number cannot be read (" + e.getMessage() + ")");
    } catch (IndexOutOfBoundsException e) {
      throw ModelException.damaged("a list is shorter than the model says");
    }
    throw ModelException.of(
        kindOf(content)
            + " cannot be read; call save_model(\"NAME.json\") in XGBoost, or"
            + " save_model(\"NAME.txt\") in LightGBM");
  }

  private static String kindOf(String content) {
    if (content.startsWith("{L")) {
      return "the binary JSON of XGBoost (UBJSON)";
    }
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
    return inputs.names();
  }

  /** The number of inputs. */
  public int inputCount() {
    return inputs.count();
  }

  /** The reasons why the scores can differ from those of the library; usually none. */
  public List<Doubt> doubts() {
    return List.of();
  }

  /** Returns the kind of the result. */
  public Output output() {
    return output;
  }

  /** Whether the values of an input are categories. */
  public boolean isCategory(int input) {
    return inputs.categorical().contains(input);
  }

  /**
   * Whether the file names the categories of an input. Each value, also a number, must then pass
   * {@link #category}. Otherwise the value is the code itself.
   */
  public boolean hasCategoryNames(int input) {
    return inputs.codes().containsKey(input);
  }

  /** The code of a category, or NaN if it is unknown. A number is spelled as 7, not as 7.0. */
  public double category(int input, String text) {
    Integer code = inputs.codes().getOrDefault(input, Map.of()).get(text);
    return code == null ? Double.NaN : code;
  }

  /** Computes the model for one value of each input. NaN is a missing value. */
  public double predict(double[] values) {
    if (values.length != inputs.count()) {
      throw new IllegalArgumentException(values.length + " values for " + inputs.count());
    }
    return link.applyAsDouble(forest.sum(start, values));
  }

  /** StrictMath gives the same result on each machine. */
  static double logistic(double margin) {
    return 1 / (1 + StrictMath.exp(-margin));
  }
}
