package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import java.util.HashMap;
import java.util.Map;

/** The comments of the declarations that are checked, which can turn warnings off. Immutable. */
public final class ItemComments {

  private final Map<Item, Comments> comments = new HashMap<>();

  private record Item(DeclarationKind part, String id) {}

  public ItemComments(Model model, ChangedRules fresh) {
    fresh.rules().forEach(it -> add(DeclarationKind.RULE, it.id(), it));
    fresh.readers().forEach(it -> add(DeclarationKind.RULE, it.id(), it));
    model.workflows().forEach(it -> add(DeclarationKind.WORKFLOW, it.id(), it));
    model.schedules().forEach(it -> add(DeclarationKind.SCHEDULE, it.id(), it));
    model.configured().forEach(it -> add(it.kind().declaration(), it.name(), it));
  }

  private void add(DeclarationKind part, String id, Commented<?> item) {
    if (!item.comments().isEmpty()) {
      comments.put(new Item(part, id), item.comments());
    }
  }

  public Comments of(DeclarationKind part, String id) {
    return comments.isEmpty()
        ? Comments.NONE
        : comments.getOrDefault(new Item(part, id), Comments.NONE);
  }
}
