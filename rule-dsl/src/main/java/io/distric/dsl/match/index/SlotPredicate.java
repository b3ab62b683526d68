package io.distric.dsl.match.index;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SlotTests;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.TextFactors;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;

/** Evaluates one test of a message field. Immutable. */
@FunctionalInterface
interface SlotPredicate {

  /** The {@link Truth} of the test for a message. */
  int truth(MessageSlots slots);

  static SlotPredicate of(Literal literal) {
    int slot = literal.slot();
    return switch (literal.test()) {
      case Test.Begins(var head) -> {
        byte[] utf8 = head.getBytes(StandardCharsets.UTF_8);
        yield slots -> SlotTests.startsWith(slots, slot, utf8);
      }
      case Test.Ends(var tail) -> {
        byte[] utf8 = tail.getBytes(StandardCharsets.UTF_8);
        yield slots -> SlotTests.endsWith(slots, slot, utf8);
      }
      case Test.Contains(var part) -> {
        byte[] utf8 = part.getBytes(StandardCharsets.UTF_8);
        Value.Text text = new Value.Text(part);
        yield slots -> SlotTests.contains(slots, slot, utf8, text);
      }
      case Test.Found(var pattern, _, _) -> slots -> SlotTests.matches(slots, slot, pattern);
      case Test.OneOf(var factors) -> slots -> hasOne(slots, slot, factors);
      case Test.Is(var state) ->
          switch (state) {
            case MISSING -> slots -> SlotTests.isMissing(slots, slot);
            case PRESENT -> slots -> SlotTests.isPresent(slots, slot);
            case NULL -> slots -> SlotTests.isNull(slots, slot);
          };
      case Test.Range range -> slots -> within(slots, slot, range);
      case Test.Equal(var constant) -> slots -> Comparison.equal(slots.value(slot), constant);
      case Test.In(var constants) -> {
        Value list = new Value.Items(constants);
        yield slots -> Comparison.in(slots.value(slot), list);
      }
    };
  }

  private static int hasOne(MessageSlots slots, int slot, TextFactors factors) {
    if (slots.isText(slot)) {
      return Truth.of(factors.isOneIn(slots.string(slot)));
    }
    return slots.kind(slot) <= MessageSlots.NULL ? Truth.UNKNOWN : Truth.FALSE;
  }

  private static int within(MessageSlots slots, int slot, Test.Range range) {
    byte kind = slots.kind(slot);
    if (kind != MessageSlots.NUMBER && kind != MessageSlots.VALUE
        || !(slots.value(slot) instanceof Value.Num(var number))) {
      return Truth.UNKNOWN;
    }
    int above = range.low() == null ? 1 : number.compareTo(range.low());
    int below = range.high() == null ? -1 : number.compareTo(range.high());
    return Truth.of(
        (above > 0 || above == 0 && !range.lowOpen())
            && (below < 0 || below == 0 && !range.highOpen()));
  }
}
