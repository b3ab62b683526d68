package io.distric.dsl.trees;

import io.distric.dsl.trees.TreeNode.Choice;
import io.distric.dsl.trees.TreeNode.Leaf;
import io.distric.dsl.trees.TreeNode.Split;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Trees in flat arrays. All trees descend one level at a time, and a step has no branch. So the
 * processor works on many trees at once.
 */
final class Forest {

  private static final int GROUP = 64;

  private final boolean floats;
  private final Conditions conditions;

  /** The roots are the first nodes. */
  private final int treeCount;

  /**
   * For each node, the bit of its condition in the upper half, and its first child in the lower.
   * The child for a set bit follows the first. A leaf is its own child.
   */
  private final long[] nodes;

  private final double[] leafValues;

  private record Placed(List<TreeNode> tree, int position) {}

  /** With {@code floats}, inputs and sums have 32 bits, as in XGBoost. */
  Forest(List<List<TreeNode>> trees, int inputCount, boolean floats) {
    this.floats = floats;
    treeCount = trees.size();
    List<Placed> order = new ArrayList<>();
    for (List<TreeNode> tree : trees) {
      check(tree, order.size(), inputCount);
      order.add(new Placed(tree, 0));
    }
    List<TreeNode> all = trees.stream().flatMap(List::stream).toList();
    conditions = new Conditions(all, floats);
    nodes = new long[all.size()];
    leafValues = new double[all.size()];
    for (int node = 0; node < order.size(); node++) {
      place(node, order);
    }
  }

  /** Adds the leaves that the inputs reach to {@code start}, in the order of the trees. */
  double sum(double start, double[] inputs) {
    int[] leaves = leaves(conditions.answer(inputs));
    if (floats) {
      float sum = (float) start;
      for (int leaf : leaves) {
        sum += (float) leafValues[leaf];
      }
      return sum;
    }
    double sum = start;
    for (int leaf : leaves) {
      sum += leafValues[leaf];
    }
    return sum;
  }

  private int[] leaves(long[] answers) {
    int[] reached = new int[treeCount];
    for (int tree = 0; tree < treeCount; tree++) {
      reached[tree] = tree;
    }
    // A group ends when none of its trees has moved, so a deep tree delays only a few others.
    for (int first = 0; first < treeCount; first += GROUP) {
      int end = Math.min(first + GROUP, treeCount);
      int moved;
      do {
        moved = 0;
        for (int tree = first; tree < end; tree++) {
          long node = nodes[reached[tree]];
          int bit = (int) (node >>> Integer.SIZE);
          reached[tree] = (int) node + (int) ((answers[bit >>> 6] >>> bit) & 1);
          moved |= bit;
        }
      } while (moved != Conditions.NEVER);
    }
    return reached;
  }

  private void place(int node, List<Placed> order) {
    List<TreeNode> tree = order.get(node).tree();
    switch (tree.get(order.get(node).position())) {
      case Leaf leaf -> {
        nodes[node] = pack(Conditions.NEVER, node);
        leafValues[node] = leaf.value();
      }
      case Split split -> {
        nodes[node] = pack(conditions.bitOf(split), order.size());
        order.add(new Placed(tree, split.left()));
        order.add(new Placed(tree, split.right()));
      }
      case Choice choice -> {
        nodes[node] = pack(conditions.bitOf(choice), order.size());
        order.add(new Placed(tree, choice.other()));
        order.add(new Placed(tree, choice.listed()));
      }
    }
  }

  private static long pack(int bit, int child) {
    return ((long) bit << Integer.SIZE) | child;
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
}
