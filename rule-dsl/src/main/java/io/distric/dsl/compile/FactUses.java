package io.distric.dsl.compile;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The windows and live tables of a catalog, and the places where its rules read windows.
 *
 * @param windows the declarations of the windows
 * @param reads the reads of the enabled rules, by the ids of the rules
 */
record FactUses(List<Configured> windows, FactReads facts, Map<String, List<WindowRead>> reads) {

  /** Takes all enabled rules of a model, with their macros expanded. */
  static FactUses of(Model model, List<Rule> rules) {
    return with(model, new HashMap<>(), rules);
  }

  /**
   * Returns the uses in the next version of the catalog, which has the same windows.
   *
   * @param replaced ids of removed and changed rules
   * @param rules new and changed rules that are enabled, with their macros expanded
   */
  FactUses after(Model model, Set<String> replaced, List<Rule> rules) {
    Map<String, List<WindowRead>> kept = new HashMap<>(reads);
    replaced.forEach(kept::remove);
    return with(model, kept, rules);
  }

  /** Returns the rules in the form that is compiled. */
  List<Rule> resolved(List<Rule> rules) {
    return rules.stream().map(facts::resolved).toList();
  }

  /** Returns each read once, in an order that does not depend on the order of changes. */
  List<WindowRead> differentReads() {
    Map<String, WindowRead> different = new TreeMap<>();
    reads.values().stream()
        .flatMap(List::stream)
        .forEach(read -> different.put(read.name() + "\n" + read.on(), read));
    // A read can be from an earlier catalog version, in which a macro had another meaning.
    Map<String, WindowDefinition> current = new HashMap<>();
    facts.windows().forEach(window -> current.put(window.name(), window));
    return different.values().stream()
        .map(read -> read.of(current.getOrDefault(read.window().name(), read.window())))
        .toList();
  }

  private static FactUses with(Model model, Map<String, List<WindowRead>> all, List<Rule> rules) {
    FactReads facts = new FactReads(model);
    for (Rule rule : rules) {
      List<WindowRead> reads = facts.of(rule);
      if (!reads.isEmpty()) {
        all.put(rule.id(), reads);
      }
    }
    return new FactUses(model.windows(), facts, all);
  }
}
