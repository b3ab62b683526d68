package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.value.ValueTooLargeException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tests the values that rules give to decisions, models and options, before windows count a
 * message. A failed test refuses nothing: it only causes a trial of the rules. Immutable.
 */
public final class Prechecks {

  /** Tests nothing. */
  public static final Prechecks NONE = new Prechecks(List.of(), null, false);

  /** Causes a trial of each message. */
  public static final Prechecks ALWAYS_FAIL = new Prechecks(List.of(), null, true);

  private final boolean alwaysFail;
  private final Check[] checks;
  private final @Nullable RuleCode code;

  /** The test of one value, for all rules that have this need. */
  public static final class Check {
    private final SchemaMark schema;
    private final Need need;
    private final int slot;
    private final int value;
    private final int[] conditions;
    private final byte[][] texts;

    /**
     * Creates a test.
     *
     * @param slot the slot that has the value; negative if it is computed
     * @param value the number of the expression that computes it
     * @param conditions the rules can apply only if one of these holds; empty: they always can
     */
    public Check(SchemaMark schema, Need need, int slot, int value, List<Integer> conditions) {
      this.schema = schema;
      this.need = need;
      this.slot = slot;
      this.value = value;
      this.conditions = conditions.stream().mapToInt(it -> it).toArray();
      this.texts =
          need.texts().stream()
              .map(it -> it.getBytes(StandardCharsets.UTF_8))
              .toArray(byte[][]::new);
    }

    /** A slot is tested faster than the conditions, and a computed value more slowly. */
    private boolean fails(MessageSlots slots, RuleCode code) {
      if (!schema.isIn(slots)) {
        return false;
      }
      return slot >= 0
          ? !fits(slots, code) && applies(slots, code)
          : applies(slots, code) && !fits(slots, code);
    }

    private boolean fits(MessageSlots slots, RuleCode code) {
      if (slot < 0) {
        return need.accepts(code.value(value, slots));
      }
      for (int i = 0; i < texts.length && slots.isText(slot); i++) {
        if (slots.textEquals(slot, texts[i])) {
          return true;
        }
      }
      return need.accepts(slots, slot);
    }

    private boolean applies(MessageSlots slots, RuleCode code) {
      for (int condition : conditions) {
        if (code.test(condition, slots)) {
          return true;
        }
      }
      return conditions.length == 0;
    }
  }

  /** Takes tests, and the code of their values and conditions. */
  public Prechecks(List<Check> checks, RuleCode code) {
    this(checks, code, false);
  }

  private Prechecks(List<Check> checks, @Nullable RuleCode code, boolean alwaysFail) {
    this.alwaysFail = alwaysFail;
    this.checks = checks.toArray(Check[]::new);
    this.code = code;
  }

  /** Whether a rule that can apply to a message would get a value that it cannot use. */
  boolean fail(MessageSlots slots) {
    if (code == null || checks.length == 0) {
      return alwaysFail;
    }
    boolean begun = slots.budget().begin();
    try {
      for (Check check : checks) {
        slots.budget().next();
        if (check.fails(slots, code)) {
          return true;
        }
      }
      return false;
    } catch (ValueTooLargeException _) {
      return true;
    } finally {
      slots.budget().end(begun);
    }
  }
}
