package io.distric.workflow.state.collections;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map whose changed copies share most of their memory with it. It is an AVL
 * tree, so a change copies a number of nodes that is logarithmic in its size.
 */
public final class SortedTree<K extends Comparable<K>, V> {

  private static final SortedTree<?, ?> EMPTY = new SortedTree<String, Object>();

  private final @Nullable Node<K, V> root;

  private record Node<K, V>(
      @Nullable Node<K, V> left, K key, V value, @Nullable Node<K, V> right, int height, int size) {

    Node<K, V> with(@Nullable Node<K, V> lower, @Nullable Node<K, V> higher) {
      return new Node<>(
          lower,
          key,
          value,
          higher,
          1 + Math.max(heightOf(lower), heightOf(higher)),
          1 + sizeOf(lower) + sizeOf(higher));
    }
  }

  public SortedTree() {
    this(null);
  }

  private SortedTree(@Nullable Node<K, V> root) {
    this.root = root;
  }

  @SuppressWarnings("unchecked") // without entries, the types do not matter
  public static <K extends Comparable<K>, V> SortedTree<K, V> empty() {
    return (SortedTree<K, V>) EMPTY;
  }

  public int size() {
    return sizeOf(root);
  }

  /** Returns the entries in a new map. */
  public NavigableMap<K, V> toMap() {
    NavigableMap<K, V> map = new TreeMap<>();
    forEach(map::put);
    return map;
  }

  /** Calls a function with the entries in the order of their keys. */
  public void forEach(BiConsumer<K, V> action) {
    forEach(root, action);
  }

  private void forEach(@Nullable Node<K, V> node, BiConsumer<K, V> action) {
    if (node != null) {
      forEach(node.left, action);
      action.accept(node.key, node.value);
      forEach(node.right, action);
    }
  }

  public @Nullable V get(K key) {
    Node<K, V> node = root;
    while (node != null) {
      int order = key.compareTo(node.key);
      if (order == 0) {
        return node.value;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  /** Returns the value of the highest key, or null if the map is empty. */
  public @Nullable V last() {
    return root == null ? null : last(root).value;
  }

  /** Returns the last value that passes a test, or null. */
  public @Nullable V findLast(Predicate<V> test) {
    return findLast(root, test);
  }

  private @Nullable V findLast(@Nullable Node<K, V> node, Predicate<V> test) {
    if (node == null) {
      return null;
    }
    V higher = findLast(node.right, test);
    if (higher != null) {
      return higher;
    }
    return test.test(node.value) ? node.value : findLast(node.left, test);
  }

  /** Tests the values in the order of their keys, up to the first one that fails. */
  public boolean allMatch(Predicate<V> test) {
    return allMatch(root, test);
  }

  public boolean isEmpty() {
    return root == null;
  }

  /** Returns the first values that pass a test, in the order of their keys. */
  public List<V> first(int max, Predicate<V> test) {
    List<V> values = new ArrayList<>();
    var _ = allMatch(value -> !(test.test(value) && values.add(value)) || values.size() < max);
    return values;
  }

  /** Returns all values in the order of their keys. */
  public List<V> values() {
    return first(Integer.MAX_VALUE, _ -> true);
  }

  /** Returns a copy with a value; null removes the key. */
  public SortedTree<K, V> with(K key, @Nullable V value) {
    return value == null && get(key) == null ? this : new SortedTree<>(with(root, key, value));
  }

  private @Nullable Node<K, V> with(@Nullable Node<K, V> node, K key, @Nullable V value) {
    if (node == null) {
      return value == null ? null : new Node<K, V>(null, key, value, null, 1, 1);
    }
    int order = key.compareTo(node.key);
    if (order != 0) {
      return order < 0
          ? balanced(node, with(node.left, key, value), node.right)
          : balanced(node, node.left, with(node.right, key, value));
    }
    if (value != null) {
      return new Node<K, V>(node.left, key, value, node.right, node.height, node.size);
    }
    if (node.left == null) {
      return node.right;
    }
    Node<K, V> previous = last(node.left);
    return balanced(previous, with(node.left, previous.key, null), node.right);
  }

  private Node<K, V> balanced(
      Node<K, V> top, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
    if (left != null && left.height > heightOf(right) + 1) {
      Node<K, V> inner = left.right;
      return inner == null || inner.height <= heightOf(left.left)
          ? left.with(left.left, top.with(inner, right))
          : inner.with(left.with(left.left, inner.left), top.with(inner.right, right));
    }
    if (right != null && right.height > heightOf(left) + 1) {
      Node<K, V> inner = right.left;
      return inner == null || inner.height <= heightOf(right.right)
          ? right.with(top.with(left, inner), right.right)
          : inner.with(top.with(left, inner.left), right.with(inner.right, right.right));
    }
    return top.with(left, right);
  }

  private Node<K, V> last(Node<K, V> node) {
    return node.right == null ? node : last(node.right);
  }

  private boolean allMatch(@Nullable Node<K, V> node, Predicate<V> test) {
    return node == null
        || (allMatch(node.left, test) && test.test(node.value) && allMatch(node.right, test));
  }

  private static int heightOf(@Nullable Node<?, ?> node) {
    return node == null ? 0 : node.height;
  }

  private static int sizeOf(@Nullable Node<?, ?> node) {
    return node == null ? 0 : node.size;
  }
}
