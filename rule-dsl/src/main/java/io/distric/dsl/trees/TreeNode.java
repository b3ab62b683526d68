package io.distric.dsl.trees;

import java.util.List;

/** A node of a tree. Children are positions in the list of the tree's nodes; the root is first. */
sealed interface TreeNode {

  /** Ends the way through a tree. */
  record Leaf(double value) implements TreeNode {}

  /** Sends numbers up to {@code atMost} to the left, and greater ones to the right. */
  record Split(int input, double atMost, Missing missing, int left, int right)
      implements TreeNode {}

  /** Sends the listed categories to one child, and all others to the other. */
  record Choice(int input, List<Integer> categories, int listed, int other, boolean missingListed)
      implements TreeNode {}

  /** Where a split sends a missing value. */
  enum Missing {
    LEFT,
    RIGHT,
    LEFT_WITH_ZERO,
    RIGHT_WITH_ZERO
  }
}
