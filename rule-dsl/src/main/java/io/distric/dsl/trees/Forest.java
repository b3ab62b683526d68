package io.distric.dsl.trees;

import io.distric.dsl.trees.TreeNode.Choice;
import io.distric.dsl.trees.TreeNode.Leaf;
import io.distric.dsl.trees.TreeNode.Missing;
import io.distric.dsl.trees.TreeNode.Split;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Trees in flat arrays. A split needs no branch: each input has one slot for each way to treat a
 * missing value, and a missing value is an infinity there.
 */
final class Forest {

  private static final int SLOTS = Missing.values().length;

  /** LightGBM treats numbers up to this size as zero. */
  private static final double ZERO = 1e-35f;

  private final boolean floats;
  private final int[] roots;

  /** The slot of a split, or the complement of the input of a choice. */
  private final int[] slots;

  /** The threshold of a split, or the value of a leaf. */
  private final double[] numbers;

  /** Two for each node. A leaf is the complement of its position. */
  private final int[] children;

  private final int[][] categories;
  private final BitSet missingListed = new BitSet();

  /** With {@code floats}, inputs and sums have 32 bits, as in XGBoost. */
  Forest(List<List<TreeNode>> trees, int inputCount, boolean floats) {
    this.floats = floats;
    int size = trees.stream().mapToInt(List::size).sum();
    roots = new int[trees.size()];
    slots = new int[size];
    numbers = new double[size];
    children = new int[2 * size];
    categories = new int[size][];
    int first = 0;
    for (int i = 0; i < roots.length; i++) {
      List<TreeNode> tree = trees.get(i);
      check(tree, i, inputCount);
      roots[i] = reference(tree, first, 0);
      add(tree, first);
      first += tree.size();
    }
  }

  /** Adds the leaves that the inputs reach to {@code start}, in the order of the trees. */
  double sum(double start, double[] inputs) {
    double[] values = slotValues(inputs);
    double sum = start;
    for (int root : roots) {
      int node = root;
      while (node >= 0) {
        int slot = slots[node];
        int side =
            slot >= 0
                ? (int) (Double.doubleToRawLongBits(numbers[node] - values[slot]) >>> 63)
                : sideOfChoice(node, inputs[~slot]);
        node = children[2 * node + side];
      }
      sum = floats ? (float) sum + (float) numbers[~node] : sum + numbers[~node];
    }
    return sum;
  }

  private int sideOfChoice(int node, double value) {
    if (Double.isNaN(value)) {
      return missingListed.get(node) ? 0 : 1;
    }
    return value >= 0 && Arrays.binarySearch(categories[node], (int) value) >= 0 ? 0 : 1;
  }

  private double[] slotValues(double[] inputs) {
    double[] values = new double[inputs.length * SLOTS];
    for (int i = 0; i < inputs.length; i++) {
      double value = finite(floats ? (float) inputs[i] : inputs[i]);
      boolean missing = Double.isNaN(value);
      boolean zero = missing || Math.abs(value) <= ZERO;
      if (zero && !floats) {
        value = 0;
      }
      values[slot(i, Missing.LEFT)] = missing ? Double.NEGATIVE_INFINITY : value;
      values[slot(i, Missing.RIGHT)] = missing ? Double.POSITIVE_INFINITY : value;
      values[slot(i, Missing.LEFT_WITH_ZERO)] = zero ? Double.NEGATIVE_INFINITY : value;
      values[slot(i, Missing.RIGHT_WITH_ZERO)] = zero ? Double.POSITIVE_INFINITY : value;
    }
    return values;
  }

  private void add(List<TreeNode> tree, int first) {
    for (int i = 0; i < tree.size(); i++) {
      int node = first + i;
      switch (tree.get(i)) {
        case Leaf leaf -> numbers[node] = leaf.value();
        case Split split -> {
          slots[node] = slot(split.input(), split.missing());
          // Adding zero turns -0.0 into 0.0, whose difference to 0.0 has no sign.
          numbers[node] = finite(split.atMost()) + 0.0;
          children[2 * node] = reference(tree, first, split.left());
          children[2 * node + 1] = reference(tree, first, split.right());
        }
        case Choice choice -> {
          slots[node] = ~choice.input();
          categories[node] = choice.categories().stream().mapToInt(c -> c).sorted().toArray();
          missingListed.set(node, choice.missingListed());
          children[2 * node] = reference(tree, first, choice.listed());
          children[2 * node + 1] = reference(tree, first, choice.other());
        }
      }
    }
  }

  /** No node may have two parents, and the root none. Then each way ends at a leaf. */
  private static void check(List<TreeNode> tree, int number, int inputCount) {
    BitSet reached = new BitSet();
    reached.set(0);
    boolean valid = !tree.isEmpty();
    for (TreeNode node : tree) {
      valid &=
          switch (node) {
            case Leaf leaf -> Double.isFinite(leaf.value());
            case Split split ->
                isBelow(split.input(), inputCount)
                    && !Double.isNaN(split.atMost())
                    && reach(reached, split.left(), tree.size())
                    && reach(reached, split.right(), tree.size());
            case Choice choice ->
                isBelow(choice.input(), inputCount)
                    && reach(reached, choice.listed(), tree.size())
                    && reach(reached, choice.other(), tree.size());
          };
    }
    if (!valid) {
      throw ModelException.damaged("tree " + number + " has a node that is not valid");
    }
  }

  private static boolean reach(BitSet reached, int child, int size) {
    if (!isBelow(child, size) || reached.get(child)) {
      return false;
    }
    reached.set(child);
    return true;
  }

  private static boolean isBelow(int position, int size) {
    return position >= 0 && position < size;
  }

  private static int reference(List<TreeNode> tree, int first, int child) {
    return tree.get(child) instanceof Leaf ? ~(first + child) : first + child;
  }

  private static double finite(double value) {
    return Math.clamp(value, -Double.MAX_VALUE, Double.MAX_VALUE);
  }

  private static int slot(int input, Missing missing) {
    return input * SLOTS
        + switch (missing) {
          case LEFT -> 0;
          case RIGHT -> 1;
          case LEFT_WITH_ZERO -> 2;
          case RIGHT_WITH_ZERO -> 3;
        };
  }
}
