package io.distric.dsl.ast;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of rules, sorted by id. The rules are stored in chunks. A changed copy shares
 * the unchanged chunks, so that small changes of a large list are fast.
 */
public final class RulesById extends AbstractList<Rule> implements RandomAccess {

  public static final RulesById EMPTY = new RulesById(List.of());

  /**
   * Usual number of rules in a chunk. Chunks with twice as many are split, and small neighbours are
   * joined.
   */
  private static final int CHUNK_RULES = 256;

  private final Rule[][] chunks;

  /** For each chunk the number of rules before it, then the total number. */
  private final int[] starts;

  private RulesById(List<Rule[]> chunks) {
    this.chunks = chunks.toArray(Rule[][]::new);
    this.starts = new int[this.chunks.length + 1];
    for (int i = 0; i < this.chunks.length; i++) {
      starts[i + 1] = starts[i] + this.chunks[i].length;
    }
  }

  /** Creates a list of rules in any order. If several have the same id, the last one is used. */
  public static RulesById of(Collection<Rule> rules) {
    return rules instanceof RulesById known ? known : EMPTY.with(rules, List.of());
  }

  /**
   * Returns a copy with some changes.
   *
   * @param changed new rules, and rules that replace others with the same id
   * @param removed ids of rules to remove
   */
  public RulesById with(Collection<Rule> changed, Collection<String> removed) {
    SortedMap<String, Optional<Rule>> edits = new TreeMap<>();
    removed.forEach(id -> edits.put(id, Optional.empty()));
    changed.forEach(rule -> edits.put(rule.id(), Optional.of(rule)));
    List<Rule[]> result = new ArrayList<>(chunks.length + 1);
    int next = 0;
    // Each round copies the chunks before the next edit, and then edits one chunk.
    while (!edits.isEmpty()) {
      int at = chunk(edits.firstKey());
      result.addAll(Arrays.asList(chunks).subList(next, at));
      var part = at + 1 < chunks.length ? edits.headMap(chunks[at + 1][0].id()) : edits;
      addChunks(edited(at, part), result);
      // Removes the finished edits, because part is a view of edits.
      part.clear();
      next = Math.min(at + 1, chunks.length);
    }
    result.addAll(Arrays.asList(chunks).subList(next, chunks.length));
    return new RulesById(result);
  }

  /** Returns the rules of a chunk with some changes. An empty edit removes a rule. */
  private Rule[] edited(int at, SortedMap<String, Optional<Rule>> edits) {
    Map<String, Rule> rules = new TreeMap<>();
    if (at < chunks.length) {
      for (Rule rule : chunks[at]) {
        rules.put(rule.id(), rule);
      }
    }
    edits.forEach(
        (id, edit) -> edit.ifPresentOrElse(rule -> rules.put(id, rule), () -> rules.remove(id)));
    return rules.values().toArray(Rule[]::new);
  }

  /** Adds rules to the result, in chunks of the usual size. */
  private static void addChunks(Rule[] rules, List<Rule[]> result) {
    int length = rules.length <= 2 * CHUNK_RULES ? Math.max(1, rules.length) : CHUNK_RULES;
    for (int from = 0; from < rules.length; from += length) {
      Rule[] run = Arrays.copyOfRange(rules, from, Math.min(rules.length, from + length));
      if (!result.isEmpty() && result.getLast().length + run.length < CHUNK_RULES) {
        Rule[] before = result.removeLast();
        Rule[] joined = Arrays.copyOf(before, before.length + run.length);
        System.arraycopy(run, 0, joined, before.length, run.length);
        run = joined;
      }
      result.add(run);
    }
  }

  /** Index of the chunk to which a rule with this id belongs; 0 if there are no chunks. */
  private int chunk(String id) {
    int low = 0;
    int high = chunks.length - 1;
    while (low < high) {
      int middle = low + high + 1 >>> 1;
      if (chunks[middle][0].id().compareTo(id) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  public @Nullable Rule find(String id) {
    if (chunks.length == 0) {
      return null;
    }
    Rule[] chunk = chunks[chunk(id)];
    int low = 0;
    int high = chunk.length - 1;
    while (low <= high) {
      int middle = low + high >>> 1;
      int order = chunk[middle].id().compareTo(id);
      if (order == 0) {
        return chunk[middle];
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return null;
  }

  /** The chunks, to find out which ones two lists share. */
  List<Rule[]> chunks() {
    return Arrays.asList(chunks);
  }

  @Override
  public Rule get(int index) {
    if (index < 0 || index >= size()) {
      throw new IndexOutOfBoundsException(index);
    }
    int at = Arrays.binarySearch(starts, index);
    int chunk = at >= 0 ? at : -at - 2;
    return chunks[chunk][index - starts[chunk]];
  }

  @Override
  public int size() {
    return starts[chunks.length];
  }

  /**
   * Finds rules by keys, such as the functions that they call. It reads each chunk only once, so a
   * search after an edit is fast. Keep it in a constant. Can be called on any thread.
   */
  public static final class Lookup {

    private static final Set<String> PASSED = Set.of("passed");

    private final Function<Rule, Collection<String>> keys;

    /** For each chunk that is still in use: the positions of the rules with each key. */
    @SuppressWarnings("UndefinedEquals") // lists share a chunk, so its identity is the key
    private final Map<Rule[], Map<String, BitSet>> positions =
        Collections.synchronizedMap(new WeakHashMap<>());

    /** The function must always return the same keys for a rule. */
    public Lookup(Function<Rule, Collection<String>> keys) {
      this.keys = keys;
    }

    /** Returns a search for the rules that pass a test. Keep it in a constant. */
    public static Function<Model, Stream<Rule>> passing(Predicate<Rule> test) {
      Lookup lookup = new Lookup(rule -> test.test(rule) ? PASSED : Set.of());
      return model -> lookup.find(model.rules(), PASSED);
    }

    /** Returns the rules that have one of the wanted keys, in the order of the list. */
    public Stream<Rule> find(List<Rule> rules, Set<String> wanted) {
      return rules instanceof RulesById chunked
          ? Arrays.stream(chunked.chunks).flatMap(chunk -> find(chunk, wanted))
          : rules.stream().filter(rule -> keys.apply(rule).stream().anyMatch(wanted::contains));
    }

    private Stream<Rule> find(Rule[] chunk, Set<String> wanted) {
      Map<String, BitSet> byKey = positions.computeIfAbsent(chunk, this::read);
      BitSet found = new BitSet();
      wanted.stream().filter(byKey::containsKey).map(byKey::get).forEach(found::or);
      return found.stream().mapToObj(position -> chunk[position]);
    }

    private Map<String, BitSet> read(Rule[] chunk) {
      Map<String, BitSet> byKey = new HashMap<>();
      for (int i = 0; i < chunk.length; i++) {
        for (String key : keys.apply(chunk[i])) {
          byKey.computeIfAbsent(key, _ -> new BitSet()).set(i);
        }
      }
      return byKey;
    }
  }
}
