package io.distric.dsl.trees;

import io.distric.dsl.trees.TreeNode.Choice;
import io.distric.dsl.trees.TreeNode.Missing;
import io.distric.dsl.trees.TreeNode.Split;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The conditions of all nodes of a model, each with one bit. One search for each input answers them
 * all. The bit of a split is set if the value is above its threshold, and that of a choice if the
 * category is listed.
 */
final class Conditions {

  /** The bit that is never set. */
  static final int NEVER = 0;

  /** LightGBM treats numbers up to this size as zero. */
  private static final double ZERO = 1e-35f;

  private static final int MISSING_CATEGORY = -1;

  /** The splits with one input and one way for missing values. */
  private record Scale(int input, Missing missing) {}

  private record Category(int input, int code) {}

  /** The ascending thresholds of a scale have consecutive bits. */
  private static final class Thresholds {
    final Scale scale;
    final double[] values;
    final int firstBit;

    Thresholds(Scale scale, double[] values, int firstBit) {
      this.scale = scale;
      this.values = values;
      this.firstBit = firstBit;
    }

    int countBelow(double value) {
      int position = Arrays.binarySearch(values, value + 0.0);
      return position < 0 ? ~position : position;
    }
  }

  /** Some bits, as masks for the words that contain them. */
  private static final class Bits {
    private final int[] positions;
    private final long[] masks;

    Bits(List<Integer> bits) {
      Map<Integer, Long> words = new TreeMap<>();
      bits.forEach(bit -> words.merge(bit >>> 6, 1L << bit, (one, other) -> one | other));
      positions = words.keySet().stream().mapToInt(position -> position).toArray();
      masks = words.values().stream().mapToLong(mask -> mask).toArray();
    }

    void setIn(long[] words) {
      for (int i = 0; i < positions.length; i++) {
        words[positions[i]] |= masks[i];
      }
    }
  }

  private final boolean floats;
  private final Map<Scale, Thresholds> scales = new HashMap<>();
  private final IdentityHashMap<Choice, Integer> choiceBits = new IdentityHashMap<>();
  private final Map<Category, Bits> categoryBits = new HashMap<>();
  private final int[] categorical;
  private final int words;

  /** With {@code floats}, inputs are rounded to 32 bits, as in XGBoost. */
  Conditions(List<TreeNode> nodes, boolean floats) {
    this.floats = floats;
    Map<Scale, TreeSet<Double>> thresholds = new HashMap<>();
    Map<Category, List<Integer>> listed = new HashMap<>();
    int next = NEVER + 1;
    for (TreeNode node : nodes) {
      if (node instanceof Split split) {
        // Adding zero turns -0.0 into 0.0.
        thresholds.computeIfAbsent(scale(split), _ -> new TreeSet<>()).add(split.atMost() + 0.0);
      } else if (node instanceof Choice choice) {
        choiceBits.put(choice, next);
        for (Category category : categories(choice)) {
          listed.computeIfAbsent(category, _ -> new ArrayList<>()).add(next);
        }
        next++;
      }
    }
    for (Map.Entry<Scale, TreeSet<Double>> entry : thresholds.entrySet()) {
      double[] values = entry.getValue().stream().mapToDouble(value -> value).toArray();
      scales.put(entry.getKey(), new Thresholds(entry.getKey(), values, next));
      next += values.length;
    }
    listed.forEach((key, bits) -> categoryBits.put(key, new Bits(bits)));
    categorical = listed.keySet().stream().mapToInt(Category::input).distinct().toArray();
    words = next / Long.SIZE + 1;
  }

  int bitOf(Split split) {
    Thresholds thresholds = Objects.requireNonNull(scales.get(scale(split)));
    return thresholds.firstBit + thresholds.countBelow(split.atMost());
  }

  int bitOf(Choice choice) {
    return Objects.requireNonNull(choiceBits.get(choice));
  }

  long[] answer(double[] inputs) {
    long[] bits = new long[words];
    for (Thresholds thresholds : scales.values()) {
      int passed = passed(thresholds, inputs[thresholds.scale.input()]);
      set(bits, thresholds.firstBit, thresholds.firstBit + passed);
    }
    for (int input : categorical) {
      double value = inputs[input];
      int code = Double.isNaN(value) ? MISSING_CATEGORY : (int) value;
      Bits listed = value < 0 ? null : categoryBits.get(new Category(input, code));
      if (listed != null) {
        listed.setIn(bits);
      }
    }
    return bits;
  }

  private int passed(Thresholds thresholds, double input) {
    Missing missing = thresholds.scale.missing();
    double value = floats ? (float) input : Math.abs(input) <= ZERO ? 0 : input;
    boolean withZero = missing == Missing.LEFT_WITH_ZERO || missing == Missing.RIGHT_WITH_ZERO;
    if (Double.isNaN(value) || (withZero && value == 0)) {
      boolean left = missing == Missing.LEFT || missing == Missing.LEFT_WITH_ZERO;
      return left ? 0 : thresholds.values.length;
    }
    return thresholds.countBelow(value);
  }

  private static void set(long[] bits, int from, int to) {
    for (int bit = from; bit < to; bit = (bit | (Long.SIZE - 1)) + 1) {
      bits[bit >>> 6] |= (-1L >>> Math.max(0, Long.SIZE - (to - bit))) << bit;
    }
  }

  private static Scale scale(Split split) {
    return new Scale(split.input(), split.missing());
  }

  private static List<Category> categories(Choice choice) {
    List<Category> categories = new ArrayList<>();
    for (int code : choice.categories()) {
      categories.add(new Category(choice.input(), code));
    }
    if (choice.missingListed()) {
      categories.add(new Category(choice.input(), MISSING_CATEGORY));
    }
    return categories;
  }
}
