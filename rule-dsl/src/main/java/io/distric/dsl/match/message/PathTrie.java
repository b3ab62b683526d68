package io.distric.dsl.match.message;

import io.distric.dsl.ast.FactNames;
import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A trie of the field paths that rules read. While the decoder parses a message, it follows the
 * trie to find the slot of each field. Also contains the numbers of the schemas, see {@link
 * SlotTable#SCHEMA}. Immutable once built.
 */
public final class PathTrie {

  /** For each slot the steps to its field: names and list positions. */
  private final Object[][] paths;

  private final Map<String, Integer> schemas;
  private final Map<String, Integer> scores;
  private final Map<String, List<Integer>> facts = new HashMap<>();
  private final Node root = new Node();
  private final int nodeCount;
  private final Map<String, int[]> byFirstName = new HashMap<>();

  PathTrie(List<Object[]> paths, Map<String, Integer> scores, Map<String, Integer> schemas) {
    this.paths = paths.toArray(Object[][]::new);
    this.scores = Map.copyOf(scores);
    this.schemas = Map.copyOf(schemas);
    Map<String, List<Integer>> first = new HashMap<>();
    for (int slot = 0; slot < this.paths.length; slot++) {
      Object[] steps = this.paths[slot];
      // Slots that are no fields have no path.
      if (steps.length > 0 && FactNames.isFact((String) steps[0])) {
        // The decoder must not find these slots, or a sender could fill them.
        facts.computeIfAbsent((String) steps[0], _ -> new ArrayList<>()).add(slot);
      } else if (steps.length > 0) {
        root.add(steps, slot);
        first.computeIfAbsent((String) steps[0], _ -> new ArrayList<>()).add(slot);
      }
    }
    first.forEach(
        (name, slots) -> byFirstName.put(name, slots.stream().mapToInt(i -> i).toArray()));
    nodeCount = root.freeze(0);
  }

  Node root() {
    return root;
  }

  public int size() {
    return paths.length;
  }

  int nodeCount() {
    return nodeCount;
  }

  public int schemas() {
    return schemas.size();
  }

  /** The slots of the scores, by their names. */
  public Map<String, Integer> scores() {
    return scores;
  }

  /** The slots of windows and live tables, by the first names of their paths. */
  public Map<String, List<Integer>> facts() {
    return facts;
  }

  public Object[] steps(int slot) {
    return paths[slot];
  }

  /** Returns the slots whose path starts with a name. */
  public int[] slotsUnder(String name) {
    return byFirstName.getOrDefault(name, new int[0]);
  }

  /** Returns the number of a schema, or -1 if no rule uses it. */
  public int schema(String name) {
    return schemas.getOrDefault(name, -1);
  }

  /**
   * A field or list element that rules read, or that contains one. Its methods identify a child by
   * the number of its entry in {@link #table}.
   */
  static final class Node {
    /** No child: rules read neither this field nor anything in it. */
    static final int NONE = -1;

    /** Keys shorter than this are compared as two words and a length. */
    private static final int WORDS_LENGTH = 16;

    private static final int STRIDE = 4;

    /** The children by name or position, until they are in the table. */
    private final Map<Object, Node> byStep = new HashMap<>();

    private int slot = NONE;
    private int number;

    /**
     * Four words for each child: length of the key plus one, two words of the key, and the slot in
     * the upper half with the node's number in the lower half. The first word of a free entry is 0.
     * List elements follow after the keys.
     */
    private long[] table = {};

    private int mask;
    private int shift;
    private byte[][] names = {};
    private Node[] children = {};

    /** Returns the child for a list element, or {@link #NONE}. */
    int element(int position) {
      int child = mask + 1 + position;
      return child < children.length && children[child] != null ? child : NONE;
    }

    /** Returns the child for the key that a scanner has just read, or {@link #NONE}. */
    int child(JsonScanner key) {
      byte[] content = key.contentBytes();
      int from = key.contentFrom();
      int to = key.contentTo();
      if (to - from < WORDS_LENGTH) {
        return child(to - from + 1, key.keyFirst(), key.keyRest());
      }
      for (int at = (int) key.hash() & mask; table[at * STRIDE] != 0; at = at + 1 & mask) {
        if (Arrays.equals(content, from, to, names[at], 0, names[at].length)) {
          return at;
        }
      }
      return NONE;
    }

    /**
     * Returns the child for a key with less than 16 bytes, or {@link #NONE}.
     *
     * @param length length of the key plus one
     * @param first the first eight bytes
     * @param rest the remaining bytes
     */
    int child(int length, long first, long rest) {
      for (int at = start(first, rest); table[at * STRIDE] != 0; at = at + 1 & mask) {
        int entry = at * STRIDE;
        if (table[entry] == length && table[entry + 1] == first && table[entry + 2] == rest) {
          return at;
        }
      }
      return NONE;
    }

    private int start(long first, long rest) {
      return (int) ((first + rest * 0xc2b2ae3d27d4eb4fL) * 0x9e3779b97f4a7c15L >>> shift);
    }

    /** Returns the slot of a child; negative if rules only read fields in it. */
    int slot(int child) {
      return (int) (table[child * STRIDE + 3] >> 32);
    }

    /** The number of a child among all nodes. */
    int number(int child) {
      return (int) table[child * STRIDE + 3];
    }

    Node node(int child) {
      return children[child];
    }

    private void add(Object[] steps, int slotAtEnd) {
      Node node = this;
      for (Object step : steps) {
        node = node.byStep.computeIfAbsent(step, _ -> new Node());
      }
      node.slot = slotAtEnd;
    }

    /** Builds the tables of this subtree, numbers its nodes, and returns the next free number. */
    private int freeze(int first) {
      number = first;
      int next = first + 1;
      int capacity = Integer.highestOneBit(Math.max(1, byStep.size()) * 4 - 1);
      int positions =
          byStep.keySet().stream()
              .mapToInt(step -> step instanceof Integer position ? position + 1 : 0)
              .max()
              .orElse(0);
      mask = capacity - 1;
      shift = Long.numberOfLeadingZeros(mask);
      table = new long[(capacity + positions) * STRIDE];
      names = new byte[capacity][];
      children = new Node[capacity + positions];
      byStep.forEach(this::place);
      byStep.clear();
      for (int child = 0; child < children.length; child++) {
        Node node = children[child];
        if (node != null) {
          next = node.freeze(next);
          table[child * STRIDE + 3] = (long) node.slot << 32 | node.number;
        }
      }
      return next;
    }

    private void place(Object step, Node child) {
      if (!(step instanceof String name)) {
        children[mask + 1 + (int) step] = child;
        return;
      }
      byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
      long first = KeyHash.word(utf8, 0, utf8.length);
      long rest = KeyHash.word(utf8, 8, utf8.length);
      int at =
          utf8.length < WORDS_LENGTH
              ? start(first, rest)
              : (int) KeyHash.of(utf8, 0, utf8.length) & mask;
      while (children[at] != null) {
        at = at + 1 & mask;
      }
      table[at * STRIDE] = utf8.length + 1L;
      table[at * STRIDE + 1] = first;
      table[at * STRIDE + 2] = rest;
      names[at] = utf8;
      children[at] = child;
    }
  }
}
