package io.distric.dsl.ast;

import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds rules by names that depend only on the rule, such as the functions that it calls. It reads
 * each chunk of a {@link RulesById} once, so a search after an edit is fast. Keep it in a constant.
 * Can be called on any thread.
 */
public final class RuleLookup {

  private static final Set<String> PASSED = Set.of("passed");

  private final Function<Rule, Collection<String>> names;

  /** For each chunk that is still in use: the positions of the rules with each name. */
  private final Map<Rule[], Map<String, BitSet>> positions =
      Collections.synchronizedMap(new WeakHashMap<>());

  public RuleLookup(Function<Rule, Collection<String>> names) {
    this.names = names;
  }

  /** Returns a search for the rules that pass a test. Keep it in a constant. */
  public static Function<Model, Stream<Rule>> passing(Predicate<Rule> test) {
    RuleLookup lookup = new RuleLookup(rule -> test.test(rule) ? PASSED : Set.of());
    return model -> lookup.find(model.rules(), PASSED);
  }

  /** Returns the rules that have one of the wanted names, in the order of the list. */
  public Stream<Rule> find(List<Rule> rules, Set<String> wanted) {
    return rules instanceof RulesById chunked
        ? chunked.chunks().stream().flatMap(chunk -> find(chunk, wanted))
        : rules.stream().filter(rule -> names.apply(rule).stream().anyMatch(wanted::contains));
  }

  private Stream<Rule> find(Rule[] chunk, Set<String> wanted) {
    Map<String, BitSet> byName = positions.computeIfAbsent(chunk, this::read);
    BitSet found = new BitSet();
    wanted.stream().filter(byName::containsKey).map(byName::get).forEach(found::or);
    return found.stream().mapToObj(position -> chunk[position]);
  }

  private Map<String, BitSet> read(Rule[] chunk) {
    Map<String, BitSet> byName = new HashMap<>();
    for (int i = 0; i < chunk.length; i++) {
      for (String name : names.apply(chunk[i])) {
        byName.computeIfAbsent(name, _ -> new BitSet()).set(i);
      }
    }
    return byName;
  }
}
