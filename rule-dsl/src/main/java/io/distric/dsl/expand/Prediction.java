package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.decimal.Decimal128;
import io.distric.dsl.trees.TreeModel;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives the values of a model's inputs to its trees. Inputs are numbered in the order of the
 * declaration, which can differ from that of the file. Immutable.
 */
public final class Prediction {

  /** A number such as 1e999999 is not written out to find its category. */
  private static final int CATEGORY_SCALE_MAX = 400;

  private final TreeModel trees;
  private final String result;

  /** The position of each input in the file. */
  private final int[] positions;

  /** Takes a model that declares exactly the inputs of its file. */
  public Prediction(TrainedModel model) {
    trees = model.trees().orElseThrow();
    result = model.results().getFirst();
    List<String> names = trees.inputs();
    positions =
        names.isEmpty()
            ? IntStream.range(0, model.inputs().size()).toArray()
            : model.inputs().stream().map(Expr.Entry::key).mapToInt(names::indexOf).toArray();
  }

  /** Returns the value that rules read. */
  public Value of(Value[] inputs) {
    double predicted = score(inputs);
    LinkedHashMap<String, Value> fields = LinkedHashMap.newLinkedHashMap(1);
    if (Double.isFinite(predicted)) {
      fields.put(result, new Value.Num(BigDecimal.valueOf(predicted)));
    }
    return new Value.Fields(fields);
  }

  /** Returns the result as the trees compute it. */
  public double score(Value[] inputs) {
    double[] numbers = new double[positions.length];
    for (int input = 0; input < positions.length; input++) {
      numbers[positions[input]] = number(input, inputs[input]);
    }
    return trees.predict(numbers);
  }

  /** Whether a value is the number that the training has used for missing values. */
  public boolean standsForMissing(int input, Value value) {
    return trees.standsForMissing(number(input, value));
  }

  /** Whether the model has the names of the categories of an input. */
  public boolean takesText(int input) {
    return trees.hasCategoryNames(positions[input]);
  }

  /** Whether an input can have a value. An unknown category counts as missing. */
  public boolean accepts(int input, Value value) {
    return switch (value) {
      case Value.Num _, Value.Bool _, Value.Missing _, Value.Null _ -> true;
      case Value.Text _ -> takesText(input);
      case Value.Time _, Value.Length _, Value.Items _, Value.Fields _ -> false;
    };
  }

  /** Returns a value as the trees take it; NaN if it counts as missing. */
  public double number(int input, Value value) {
    boolean named = !trees.takesNumbers(positions[input]);
    return switch (value) {
      case Value.Num(var number) when !named -> Decimal128.toDouble(number);
      case Value.Num(var number) when Math.abs(number.scale()) > CATEGORY_SCALE_MAX -> Double.NaN;
      case Value.Num(var number) -> category(input, number.toPlainString());
      case Value.Bool(var truth) when named -> category(input, String.valueOf(truth));
      case Value.Bool(var truth) -> truth ? 1 : 0;
      case Value.Text(var text) -> category(input, text);
      case Value.Missing _, Value.Null _, Value.Time _, Value.Length _ -> Double.NaN;
      case Value.Items _, Value.Fields _ -> Double.NaN;
    };
  }

  private double category(int input, String name) {
    return trees.category(positions[input], name);
  }
}
