package io.distric.dsl.expand;

import io.distric.dsl.expand.Inspection.Fault;
import io.distric.dsl.expand.Inspection.Use;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state of one evaluation of an {@link Inspection}. Confined to one thread. */
final class InspectionRun {

  private static final int FAULTS_MAX = 32;

  final Scope scope;

  /** The elements and remaining steps of the list function that is being evaluated, or null. */
  @Nullable ListRun loop;

  private final List<Fault> faults = new ArrayList<>(0);
  private final @Nullable Value[] invariants;
  private final @Nullable ElementSet[] sets;

  /** The use of the current part. */
  private Use use;

  InspectionRun(Scope scope, int invariants, Use use) {
    this.scope = scope;
    this.use = use;
    this.invariants = new Value[invariants];
    this.sets = new ElementSet[invariants];
  }

  List<Fault> faults() {
    return faults;
  }

  void report(Fault fault) {
    if (use != Use.INNER_CONDITIONS && faults.size() < FAULTS_MAX && !faults.contains(fault)) {
      faults.add(fault);
    }
  }

  /** Returns whether the current part must not have this value. */
  boolean lacks(Value value) {
    return use == Use.PARAMETERS ? value == Value.Missing.MISSING : Comparison.isAbsent(value);
  }

  /** Evaluates the condition of a {@code ? :} or a list function, whose faults always count. */
  Value condition(InspectionCode.Part part) {
    return as(Use.CONDITION, part);
  }

  /** Evaluates an element of a sum or the like, which would leave out null. */
  Value term(InspectionCode.Part part) {
    return as(use == Use.PARAMETERS ? Use.VALUE : use, part);
  }

  private Value as(Use inner, InspectionCode.Part part) {
    Use around = use;
    use = inner;
    try {
      return part.value(this);
    } finally {
      use = around;
    }
  }

  /** Drops some of the faults that were reported since there were {@code from} of them. */
  void handle(int from, Predicate<Fault> handled) {
    if (faults.size() > from) {
      faults.subList(from, faults.size()).removeIf(handled);
    }
  }

  ListRun requireLoop() {
    return Objects.requireNonNull(loop, "only a list function has elements");
  }

  /** Spends the steps for an operand inside a list function. Returns the operand. */
  Value paid(Value value) {
    return loop == null ? value : loop.paid(value);
  }

  void spend(long steps) {
    if (loop != null) {
      loop.spend(steps);
    }
  }

  /** Evaluates a part of a list function that is the same for all elements, at most once. */
  Value invariant(int position, InspectionCode.Part part) {
    Value value = invariants[position];
    if (value == null) {
      ListRun around = loop;
      loop = null;
      value = part.value(this);
      loop = around;
      invariants[position] = value;
    }
    return value;
  }

  /** Prepares such a part for {@code in}, at most once. */
  ElementSet set(int position, Value.Items list) {
    ElementSet set = sets[position];
    if (set == null) {
      set = new ElementSet(list);
      sets[position] = set;
    }
    return set;
  }
}
