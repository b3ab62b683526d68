package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rule with its code. Immutable. Matchers of later catalog versions reuse it until the rule
 * changes.
 */
public final class CompiledRule implements Comparable<CompiledRule> {

  private final Rule source;
  private final String id;
  private final @Nullable String schema;
  private final int priority;
  private final boolean shadow;
  private final RuleCode code;
  private final int position;
  private final int[] lets;
  private final List<RuleEffect> effects;
  private final int[] slots;
  private final boolean edits;
  private final boolean stop;
  private final boolean startsOrEmits;

  /** Position of a rule whose condition needs no code, because the index checks all of it. */
  public static final int EXACT = -1;

  /**
   * Creates a compiled rule.
   *
   * @param code the class with the rule's code
   * @param position number of the condition in that class, or {@link #EXACT}
   * @param lets expression numbers of the {@code let} variables
   * @param slots the slots that the rule reads
   */
  public CompiledRule(
      Rule rule,
      RuleCode code,
      int position,
      List<Integer> lets,
      List<RuleEffect> effects,
      int[] slots) {
    this.source = rule;
    this.id = rule.id();
    this.schema = rule.on().orElse(null);
    this.priority = rule.priority();
    this.shadow = rule.shadow();
    this.code = code;
    this.position = position;
    this.lets = lets.stream().mapToInt(i -> i).toArray();
    this.effects = List.copyOf(effects);
    this.slots = slots;
    this.edits =
        effects.stream()
            .anyMatch(
                e ->
                    e instanceof RuleEffect.Set
                        || e instanceof RuleEffect.Remove
                        || e instanceof RuleEffect.Add);
    this.stop = effects.contains(RuleEffect.Stop.STOP);
    this.startsOrEmits =
        effects.stream()
            .anyMatch(
                e ->
                    e instanceof RuleEffect.Run
                        || e instanceof RuleEffect.Emit
                        || e instanceof RuleEffect.Signal
                        || e instanceof RuleEffect.Cancel
                        || e instanceof RuleEffect.Uncount
                        || e instanceof RuleEffect.Reply);
  }

  /** The rule's id, which is unique in a catalog. */
  public String id() {
    return id;
  }

  /** Whether the rule changes nothing about the evaluation of later rules and is no shadow rule. */
  boolean isPlain() {
    return !shadow && !edits && !stop;
  }

  boolean isShadow() {
    return shadow;
  }

  boolean hasEdits() {
    return edits;
  }

  boolean hasStop() {
    return stop;
  }

  boolean startsOrEmits() {
    return startsOrEmits;
  }

  @Nullable String schema() {
    return schema;
  }

  int priority() {
    return priority;
  }

  Rule source() {
    return source;
  }

  boolean readsAny(BitSet some) {
    for (int slot : slots) {
      if (some.get(slot)) {
        return true;
      }
    }
    return false;
  }

  void collectSlots(SlotReaders readers) {
    for (int slot : slots) {
      readers.add(slot, priority);
    }
  }

  /** Computes all {@code let} variables before the rule changes the message. */
  void bindLets(MessageSlots message) {
    message.budget().next();
    if (lets.length > 0) {
      message.beginLets(lets.length);
      for (int let : lets) {
        // The generated code stores the value in the message.
        value(let, message);
      }
    }
  }

  Value value(int expression, MessageSlots slots) {
    try {
      return code.value(expression, slots);
    } catch (ValueTooLargeException tooLarge) {
      throw named(tooLarge);
    }
  }

  /** Returns a value that stays until the end of the message. */
  Value kept(int expression, MessageSlots slots) {
    return slots.budget().keep(value(expression, slots));
  }

  ValueTooLargeException named(ValueTooLargeException tooLarge) {
    return tooLarge.in("rule '" + id + "'");
  }

  List<RuleEffect> effects() {
    return effects;
  }

  boolean matches(MessageSlots slots) {
    slots.budget().next();
    try {
      return code.test(position, slots);
    } catch (ValueTooLargeException tooLarge) {
      throw named(tooLarge);
    }
  }

  /** The total order: higher priority first, then ids by code points. */
  @Override
  public int compareTo(CompiledRule other) {
    int byPriority = Integer.compare(other.priority, priority);
    return byPriority != 0 ? byPriority : Comparison.codePointOrder(id, other.id);
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }
}
