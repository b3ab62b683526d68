package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaCheck;
import io.distric.dsl.match.message.SlotTable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines the schema of a message: the schema of its declared type, else the first one whose
 * condition holds. Then checks the message against this schema. The message also belongs to each
 * declaration {@code message} that selects it, and is refused if it violates one of these.
 *
 * @param names schemas with a condition, in the order of their declaration
 * @param code the conditions, in the same order
 * @param needed whether the schema of a message has any effect
 * @param checks the checks by the names of their schemas; empty if messages are not checked
 * @param declared the declarations {@code message}, which are not among the names and checks
 */
public record SchemaSelector(
    List<String> names,
    RuleCode code,
    boolean needed,
    Map<String, SchemaCheck> checks,
    List<DeclaredMessage> declared) {

  public SchemaSelector {
    names = List.copyOf(names);
    checks = Map.copyOf(checks);
    declared = List.copyOf(declared);
  }

  void select(SlotView view) {
    if (!needed) {
      return;
    }
    String schema = schema(view);
    view.setSchema(schema);
    int number = schema == null ? -1 : view.trie().schema(schema);
    if (number < 0) {
      view.slots().setKind(SlotTable.SCHEMA, MessageSlots.MISSING);
    } else {
      view.slots().setNumber(SlotTable.SCHEMA, number, 0);
    }
    if (!checks.isEmpty() || !declared.isEmpty()) {
      SchemaCheck check = schema == null ? null : checks.get(schema);
      MessageSlots slots = view.slots();
      view.setViolations(check == null ? SchemaCheck.skip(slots) : check.check(slots));
      enforce(view);
    }
  }

  private void enforce(SlotView view) {
    for (int i = 0; i < declared.size(); i++) {
      declared.get(i).select(view, code);
    }
  }

  private @Nullable String schema(SlotView view) {
    String type = view.type();
    if (type != null) {
      return type;
    }
    for (int i = 0; i < names.size(); i++) {
      view.slots().budget().next();
      if (code.test(i, view.slots())) {
        return names.get(i);
      }
    }
    return null;
  }
}
