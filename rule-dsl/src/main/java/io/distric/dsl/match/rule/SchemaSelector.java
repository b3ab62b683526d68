package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaCheck;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.match.message.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Determines the schemas of a message: the first one whose condition holds, and that of its
 * declared type. Then checks the message against them. The message also belongs to each declaration
 * {@code message} that selects it, and is refused if it violates one of these.
 *
 * @param names schemas with a condition, in the order of their declaration
 * @param marks their own slots. Empty below engine level 13, where a declared type replaces the
 *     schema whose condition holds
 * @param code the conditions, in the same order
 * @param needed whether the schema of a message has any effect
 * @param checks the checks by the names of their schemas; empty if messages are not checked
 * @param declared the declarations {@code message}, which are not among the names and checks
 */
public record SchemaSelector(
    List<String> names,
    List<SchemaMark> marks,
    RuleCode code,
    boolean needed,
    Map<String, SchemaCheck> checks,
    List<DeclaredMessage> declared) {

  public SchemaSelector {
    names = List.copyOf(names);
    marks = List.copyOf(marks);
    checks = Map.copyOf(checks);
    declared = List.copyOf(declared);
  }

  void select(SlotView view) {
    if (!needed) {
      return;
    }
    MessageSlots slots = view.slots();
    String type = view.type();
    String schema = type != null && marks.isEmpty() ? null : firstFitting(slots);
    view.setSchema(schema);
    String shared = type == null && marks.isEmpty() ? schema : type;
    int number = shared == null ? -1 : view.trie().schema(shared);
    if (number < 0) {
      slots.setKind(SlotTable.SCHEMA, MessageSlots.MISSING);
    } else {
      slots.setNumber(SlotTable.SCHEMA, number, 0);
    }
    for (int i = 0; i < marks.size(); i++) {
      marks.get(i).put(slots, names.get(i).equals(schema) || names.get(i).equals(type));
    }
    if (!checks.isEmpty() || !declared.isEmpty()) {
      SchemaCheck.begin(slots);
      for (int i = 0; i < declared.size(); i++) {
        declared.get(i).select(view, code);
      }
      check(schema, view);
      check(Objects.equals(type, schema) ? null : type, view);
    }
  }

  private void check(@Nullable String schema, SlotView view) {
    SchemaCheck check = schema == null ? null : checks.get(schema);
    if (schema != null && check != null) {
      view.addViolations(schema, check.check(view.slots()));
    }
  }

  private @Nullable String firstFitting(MessageSlots slots) {
    for (int i = 0; i < names.size(); i++) {
      slots.budget().next();
      if (code.test(i, slots)) {
        return names.get(i);
      }
    }
    return null;
  }
}
