package io.distric.dsl.match.rule;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.SetField;
import io.distric.dsl.match.message.FilledSlots;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a message against the requirements of rules and windows. It removes the fields that only
 * rules may set, and notices values of a wrong type. Only for such a value it asks the {@link
 * Judge}, which is slow. Immutable.
 */
public final class Admission {

  /** Demands nothing, as a catalog below engine level 13 does. */
  public static final Admission NONE =
      new Admission(null, List.of(), Set.of(), List.of(), List.of(), false, new SlotTable());

  private final @Nullable Judge judge;
  private final Set<String> enforced;
  private final Reserved[] reserved;
  private final boolean checksActions;

  /** For each slot, the places in its value that need a certain type. */
  private final Place[][] numbers;

  /** A field, and the number of steps of its path that lead to the slot. */
  private record Place(NumberField field, int reach) {}

  /**
   * A field that rules set.
   *
   * @param setters in {@link SetField#ORDER}
   * @param declaring the schemas that have the field
   */
  private record Reserved(
      int slot, List<String> names, List<SetField> setters, List<String> declaring) {}

  /**
   * Assigns slots to the fields.
   *
   * @param enforced the names of the schemas that refuse an invalid message
   * @param checksActions whether an action can lack a value, or read a decision or model
   */
  public Admission(
      @Nullable Judge judge,
      List<Schema> schemas,
      Set<String> enforced,
      Collection<NumberField> numberFields,
      List<SetField> setFields,
      boolean checksActions,
      SlotTable slots) {
    this.judge = judge;
    this.enforced = Set.copyOf(enforced);
    this.checksActions = checksActions;
    this.reserved = reserved(setFields, schemas, slots);
    this.numbers = numbers(numberFields, slots);
  }

  private static Reserved[] reserved(List<SetField> fields, List<Schema> schemas, SlotTable slots) {
    Map<List<Expr.Segment>, List<SetField>> byPath = new LinkedHashMap<>();
    fields.stream()
        .distinct()
        .sorted(SetField.ORDER)
        .forEach(it -> byPath.computeIfAbsent(it.path(), _ -> new ArrayList<>()).add(it));
    byPath.values().removeIf(setters -> setters.stream().allMatch(SetField::isRead));
    List<Reserved> all = new ArrayList<>();
    byPath.forEach(
        (path, setters) -> {
          List<Object> steps = List.of(FieldPaths.steps(path));
          List<String> names = steps.stream().map(String::valueOf).toList();
          List<String> declaring =
              schemas.stream().filter(setters.getFirst()::isIn).map(Schema::name).toList();
          all.add(new Reserved(slots.slot(steps), names, setters, declaring));
        });
    all.sort((one, other) -> one.names.toString().compareTo(other.names.toString()));
    return all.toArray(Reserved[]::new);
  }

  private static Place[][] numbers(Collection<NumberField> fields, SlotTable slots) {
    Map<Integer, List<Place>> bySlot = new LinkedHashMap<>();
    for (NumberField field : fields) {
      List<Object> steps = List.of(FieldPaths.steps(field.path()));
      int reach = SlotTable.reach(steps);
      bySlot
          .computeIfAbsent(slots.slot(steps.subList(0, reach)), _ -> new ArrayList<>())
          .add(new Place(field, reach));
    }
    Place[][] places = new Place[bySlot.keySet().stream().reduce(-1, Math::max) + 1][];
    Arrays.fill(places, new Place[0]);
    bySlot.forEach((slot, all) -> places[slot] = all.toArray(Place[]::new));
    return places;
  }

  /** Notes the failure of a DMN decision that has no result. Compiled rules call this method. */
  public static Value withoutResult(Value faults, MessageSlots slots) {
    if (DmnSource.fault(faults).isPresent()) {
      slots.doubt();
    }
    return Value.Missing.MISSING;
  }

  /** Whether the catalog has engine level 13. */
  public boolean isUpgraded() {
    return judge != null;
  }

  boolean enforces(String schema) {
    return enforced.contains(schema);
  }

  boolean checksActions() {
    return checksActions;
  }

  /** Notes the fields with a wrong type, and refuses a message that a window cannot count. */
  void inspect(SlotView view) {
    FilledSlots filled = view.slots().filled();
    for (int i = 0; numbers.length > 0 && i < filled.others(); i++) {
      inspect(view, filled.other(i));
    }
    if (judge != null && view.isSuspect() && !view.isRefused()) {
      view.refuse(judge.ofWindows(view.received()));
    }
  }

  /** Notes a slot whose value has a wrong type. */
  void inspect(SlotView view, int slot) {
    if (slot >= numbers.length) {
      return;
    }
    for (Place place : numbers[slot]) {
      boolean isKey = place.field.use() == NumberField.Use.KEY;
      // Most keys are texts, which would be copied for the test.
      if ((!isKey || view.slots().mayBeNested(slot))
          && place.field.hasSuspect(view.slots().value(slot), place.reach)) {
        view.suspect(slot);
        if (isKey) {
          // The rules that depend on a key do not read its slot.
          view.slots().doubt();
        }
      }
    }
  }

  /** Removes the fields that the sender must not supply. */
  void removeReserved(SlotView view) {
    for (Reserved field : reserved) {
      if (view.slots().kind(field.slot) != MessageSlots.MISSING && isReserved(field, view)) {
        view.removeReserved(field.names);
      }
    }
  }

  /** A schema that only the sender has added cannot allow a field. */
  private static boolean isReserved(Reserved field, SlotView view) {
    for (String schema : field.declaring) {
      if (view.has(schema) && !view.isAddedBySender(schema)) {
        return false;
      }
    }
    for (SetField setter : field.setters) {
      String on = setter.on().orElse(null);
      if (on == null || (view.has(on) && !(setter.isRead() && view.isAddedBySender(on)))) {
        return !setter.isRead();
      }
    }
    return false;
  }

  /** Refuses a message on whose wrong or missing value one of these rules depends. */
  void judge(SlotView view, List<Rule> rules, Set<String> matched, ChainMembers chains) {
    if (judge != null) {
      view.refuse(judge.ofRules(view.received(), rules, matched, new ChainProgress(chains)));
    }
  }
}
