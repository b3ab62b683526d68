package io.distric.dsl.trees;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The inputs of a model.
 *
 * @param names empty if the model was trained without names
 * @param categorical the inputs whose values are categories
 * @param codes for each input with named categories, the code of each name
 */
record ModelInputs(
    int count,
    List<String> names,
    Set<Integer> categorical,
    Map<Integer, Map<String, Integer>> codes) {

  static final int COUNT_MAX = 10_000;

  ModelInputs {
    if (count > COUNT_MAX) {
      throw ModelException.of(
          "the model has " + count + " inputs; train it with at most " + COUNT_MAX);
    }
    if (count < 1 || (!names.isEmpty() && names.size() != count)) {
      throw ModelException.damaged("it has " + count + " inputs and " + names.size() + " names");
    }
  }

  /** The code of a category is its position. */
  static Map<String, Integer> codesOf(List<String> categories) {
    Map<String, Integer> codes = new HashMap<>();
    for (int i = 0; i < categories.size(); i++) {
      codes.put(categories.get(i), i);
    }
    return codes;
  }

  /** A category that is a number has its shortest spelling as its name: 7, not 7.0. */
  static String nameOfNumber(String number) {
    return BigDecimal.valueOf(Double.parseDouble(number)).stripTrailingZeros().toPlainString();
  }
}
