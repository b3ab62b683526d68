package io.distric.dsl.order;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The parts of a workflow that have no name, and that {@link GraphForm} turns into a switch with
 * the single case {@code true}. The id of the switch is the written text, so messages can quote it.
 */
public enum Unnamed {
  /** An {@code if} or {@code else if}. */
  IF,
  /** A block {@code on timeout}. The switch follows only its wait. */
  TIMEOUT,
  /** A block {@code on refusal}. The switch follows only its task. */
  REFUSAL,
  /** A {@code commit}. The switch has no steps. */
  COMMIT;

  /** An author can give a switch any id. So the identity of its case value marks it instead. */
  private static final Map<Unnamed, Expr> MARKS = new EnumMap<>(Unnamed.class);

  static {
    for (Unnamed kind : values()) {
      MARKS.put(kind, new Expr.Literal(Value.Bool.TRUE, Span.NONE));
    }
  }

  /** Returns the kind of an added switch; empty if the author has written the step. */
  @SuppressWarnings("ReferenceEquality") // see MARKS
  public static Optional<Unnamed> of(Step step) {
    if (!(step instanceof Step.Switch choice) || choice.cases().size() != 1) {
      return Optional.empty();
    }
    List<Expr> values = choice.cases().getFirst().is();
    return MARKS.entrySet().stream()
        .filter(mark -> values.size() == 1 && values.getFirst() == mark.getValue())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether {@link GraphForm} has added a step. */
  public static boolean is(Step step) {
    return of(step).isPresent();
  }

  /** Returns whether a step is an added switch of this kind. */
  public boolean marks(Step step) {
    return of(step).orElse(null) == this;
  }

  List<Step.Case> cases(List<Step> steps) {
    return List.of(new Step.Case(List.of(Objects.requireNonNull(MARKS.get(this))), steps));
  }
}
