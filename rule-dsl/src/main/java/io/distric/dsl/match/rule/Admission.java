package io.distric.dsl.match.rule;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.input.KeyPart;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.SetField;
import io.distric.dsl.match.message.FilledSlots;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
      new Admission(
          null,
          List.of(),
          Set.of(),
          new Fields(List.of(), List.of(), List.of(), Prechecks.NONE),
          false,
          new SlotTable());

  /** Two lists with more pairs of durations than this are suspect without a comparison. */
  private static final int PAIRS_MAX = 1_000;

  private final @Nullable Judge judge;
  private final Set<String> enforced;
  private final Reserved[] reserved;
  private final boolean checksActions;

  /** For each slot, the places in its value that need a certain type. */
  private final Place[][] numbers;

  private final Key[] keys;
  private final Prechecks prechecks;

  /** The first steps of the fields that rules set. */
  private final Set<Expr.Segment> changed;

  /**
   * The fields that a catalog has requirements for.
   *
   * @param keys the keys by which rules read windows
   * @param set the fields that rules set
   * @param prechecks tests the fields that decisions, models and options read
   */
  public record Fields(
      List<NumberField> numbers, List<KeyPart> keys, List<SetField> set, Prechecks prechecks) {

    public Fields {
      numbers = List.copyOf(numbers);
      keys = List.copyOf(keys);
      set = List.copyOf(set);
    }
  }

  /**
   * A field, and the number of steps of its path that lead to the slot.
   *
   * @param partner the other field of a pair
   */
  private record Place(NumberField field, int slot, int reach, @Nullable Place partner) {

    static Place of(NumberField field, SlotTable slots) {
      List<Object> steps = List.of(FieldPaths.steps(field.path()));
      int reach = SlotTable.reach(steps);
      Place partner = field.partner().isEmpty() ? null : of(field.other(), slots);
      return new Place(field, slots.slot(steps.subList(0, reach)), reach, partner);
    }

    boolean isSuspect(MessageSlots slots) {
      if (partner == null) {
        return field.hasSuspect(slots.value(slot), reach);
      }
      Set<Value> lower = durations(slots);
      return !lower.isEmpty() && changesOrder(lower, partner.durations(slots));
    }

    private Set<Value> durations(MessageSlots slots) {
      return field.suspects(slots.value(slot), reach);
    }

    private static boolean changesOrder(Set<Value> lower, Set<Value> upper) {
      if ((long) lower.size() * upper.size() > PAIRS_MAX) {
        return true;
      }
      for (Value one : lower) {
        for (Value other : upper) {
          if (NumberField.changesOrder(one, other, Functions::durationOrSame)) {
            return true;
          }
        }
      }
      return false;
    }
  }

  /**
   * A field in the key of a window.
   *
   * @param on the schema of the messages that have this key; null for all messages
   */
  private record Key(Place place, @Nullable String on) {

    boolean isNested(SlotView view) {
      // Most keys are texts, which would be copied for the last test.
      return view.slots().mayBeNested(place.slot)
          && (on == null || view.has(on))
          && place.isSuspect(view.slots());
    }
  }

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
      Fields fields,
      boolean checksActions,
      SlotTable slots) {
    this.judge = judge;
    this.enforced = Set.copyOf(enforced);
    this.checksActions = checksActions;
    this.reserved = reserved(fields.set(), schemas, slots);
    this.numbers = numbers(fields.numbers(), slots);
    this.keys = keys(fields.keys(), slots);
    this.changed = SetField.firstSteps(fields.set());
    this.prechecks = fields.prechecks();
  }

  private static Key[] keys(List<KeyPart> parts, SlotTable slots) {
    Set<Key> all = new LinkedHashSet<>();
    for (KeyPart part : parts) {
      part.fields().forEach(it -> all.add(new Key(Place.of(it, slots), part.on().orElse(null))));
    }
    return all.toArray(Key[]::new);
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

  private static Place[][] numbers(List<NumberField> fields, SlotTable slots) {
    Map<Integer, List<Place>> bySlot = new LinkedHashMap<>();
    for (NumberField field : fields) {
      Place place = Place.of(field, slots);
      bySlot.computeIfAbsent(place.slot, _ -> new ArrayList<>()).add(place);
      // A rule can set either field of a pair.
      if (place.partner != null) {
        bySlot.computeIfAbsent(place.partner.slot, _ -> new ArrayList<>()).add(place);
      }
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

  Prechecks prechecks() {
    return prechecks;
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
    if (judge != null && !view.isRefused() && hasNestedKey(view)) {
      judge.withWrongKey(view.received()).forEach(view::suspectWindow);
    }
  }

  private boolean hasNestedKey(SlotView view) {
    for (Key key : keys) {
      if (key.isNested(view)) {
        return true;
      }
    }
    return false;
  }

  /** Notes a slot whose value has a wrong type. */
  void inspect(SlotView view, int slot) {
    if (slot >= numbers.length) {
      return;
    }
    for (Place place : numbers[slot]) {
      if (place.isSuspect(view.slots())) {
        view.suspect(slot);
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

  /** Returns false only if none of these rules can refuse a message, whatever its windows hold. */
  boolean mayRefuse(SlotView view, List<Rule> rules) {
    return judge != null && !rules.isEmpty() && judge.mayApply(view.received(), rules, changed);
  }

  /** Refuses a message on whose wrong or missing value one of these rules depends. */
  void judge(SlotView view, List<Rule> rules, Set<String> matched, ChainMembers chains) {
    if (judge != null) {
      view.refuse(judge.ofRules(view.received(), rules, matched, new ChainProgress(chains)));
    }
  }
}
