package io.distric.catalog.upgrade;

import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the values of windows that older releases do not know. A {@link Construct} cannot describe
 * them, because their meaning depends on other items: a schema, a macro or the window.
 */
final class NewWindowValues {

  private NewWindowValues() {}

  /** Returns a use for each item that has one. The model must have no errors. */
  static NavigableMap<ItemKey, String> in(Model model) {
    NavigableMap<ItemKey, String> uses = new TreeMap<>();
    if (model.windows().isEmpty()) {
      return uses;
    }
    FactReads facts = new FactReads(model);
    for (WindowDefinition window : facts.windows()) {
      if (window.inputs().stream().anyMatch(input -> input.aggregate().isOfTimes())) {
        uses.put(new ItemKey(ItemKind.WINDOW, window.name()), "'min' or 'max' of times");
      }
    }
    for (Rule rule : Expansion.of(model).rules()) {
      for (WindowRead read : facts.of(rule)) {
        ItemKey key = new ItemKey(ItemKind.RULE, rule.id());
        read.derived().ifPresent(label -> uses.putIfAbsent(key, read.name() + "." + label));
      }
    }
    return uses;
  }
}
