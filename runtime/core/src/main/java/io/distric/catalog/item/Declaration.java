package io.distric.catalog.item;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.Span;
import io.distric.dsl.stored.Meanings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** An item that a model declares. */
public sealed interface Declaration {

  /** Position in the source. */
  default Span span() {
    return switch (this) {
      case OfValue it -> it.entry.value().span();
      case OfItem it -> it.item.span();
    };
  }

  /** The syntax tree. */
  default Object tree() {
    return switch (this) {
      case OfValue it -> it.entry;
      case OfItem it -> it.item;
    };
  }

  /** Returns the item with the results of a meaning. The reader gives it today's. */
  default Declaration with(Meaning meaning) {
    if (meaning == Meaning.CURRENT) {
      return this;
    }
    return switch (this) {
      case OfValue it -> new OfValue(it.kind, Meanings.give(it.entry, meaning));
      case OfItem it -> new OfItem(Meanings.give(it.item, meaning));
    };
  }

  /** Returns the item with other comments. */
  default Declaration withComments(UnaryOperator<Comments> change) {
    return this instanceof OfItem(var item)
        ? new OfItem(item.withComments(change.apply(item.comments())))
        : this;
  }

  /** Returns the item without its comments, and a rule as disabled. */
  default Declaration bare() {
    Declaration off = this instanceof OfItem(Rule rule) ? new OfItem(rule.disabled()) : this;
    return off.withComments(_ -> Comments.NONE);
  }

  /** A constant or a list. */
  record OfValue(ItemKind kind, Expr.Entry entry) implements Declaration {}

  /** Any other item. */
  record OfItem(Commented<?> item) implements Declaration {}

  /** Passes each item of a model to a consumer. Tests do not belong to a catalog. */
  static void each(Model model, BiConsumer<ItemKey, Declaration> taker) {
    for (ItemKind kind : ItemKind.values()) {
      for (Declared declared : kind.declaration().map(model::declarations).orElse(List.of())) {
        taker.accept(
            new ItemKey(kind, declared.name()),
            switch (declared) {
              case Declared.Entry it -> new OfValue(kind, it.entry());
              case Declared.Item it -> new OfItem(it.item());
            });
      }
    }
  }

  /**
   * Returns a model with some changed items. The cost of changing one rule does not depend on the
   * number of rules, and the lists of other kinds are reused.
   *
   * @param changed new and changed items
   * @param removed keys of deleted items
   */
  static Model patched(Model model, Map<ItemKey, Declaration> changed, Set<ItemKey> removed) {
    List<Rule> rules = new ArrayList<>();
    Map<ItemKey, Declaration> others = new LinkedHashMap<>();
    changed.forEach(
        (key, declaration) -> {
          if (declaration instanceof OfItem(Rule rule)) {
            rules.add(rule);
          } else {
            others.put(key, declaration);
          }
        });
    List<String> goneRules = new ArrayList<>();
    Set<ItemKey> gone = new HashSet<>();
    for (ItemKey key : removed) {
      if (key.kind() == ItemKind.RULE) {
        goneRules.add(key.id());
      } else {
        gone.add(key);
      }
    }
    RulesById patched = RulesById.of(model.rules()).with(rules, goneRules);
    return others.isEmpty() && gone.isEmpty()
        ? model.withRules(patched)
        : withOthers(model, others, gone).withRules(patched);
  }

  private static Model withOthers(
      Model model, Map<ItemKey, Declaration> changed, Set<ItemKey> removed) {
    // The order must not depend on that of the changes: a message gets the first schema that fits.
    Map<ItemKey, Declaration> all = new TreeMap<>();
    each(model.withRules(List.of()), all::put);
    all.putAll(changed);
    all.keySet().removeAll(removed);
    return model(all.values());
  }

  /** Creates a model from items. */
  static Model model(Collection<Declaration> declarations) {
    List<Commented<?>> items = new ArrayList<>();
    for (Declaration declaration : declarations) {
      if (declaration instanceof OfItem(var item)) {
        items.add(item);
      }
    }
    Model model = Model.of(Header.NONE, List.of(), List.of(), items);
    return model
        .withConstants(values(declarations, ItemKind.CONSTANT, model.macros()))
        .withLists(values(declarations, ItemKind.LIST, model.macros()))
        .withRules(RulesById.of(model.rules()));
  }

  private static List<Expr.Entry> values(
      Collection<Declaration> declarations, ItemKind wanted, List<Macro> macros) {
    List<Expr.Entry> entries = new ArrayList<>();
    for (Declaration declaration : declarations) {
      if (declaration instanceof OfValue(var kind, var entry) && kind == wanted) {
        entries.add(entry);
      }
    }
    return new ValueOrder(entries, macros).sorted();
  }
}
