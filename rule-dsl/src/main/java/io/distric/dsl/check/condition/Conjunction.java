package io.distric.dsl.check.condition;

import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Conditions that are joined with {@code and}. */
public final class Conjunction {

  private final List<Atom> atoms;
  private final Map<String, Domain> domains = new HashMap<>();

  public Conjunction(List<Atom> atoms) {
    this.atoms = List.copyOf(atoms);
    for (Atom atom : atoms) {
      domains.computeIfAbsent(atom.subject(), _ -> new Domain()).add(atom.test());
    }
  }

  public List<Atom> atoms() {
    return atoms;
  }

  /** The first condition that cannot be true together with the conditions before it. */
  public Optional<Atom> contradiction() {
    Map<String, Domain> domainsSoFar = new HashMap<>();
    for (Atom atom : atoms) {
      Domain domain = domainsSoFar.computeIfAbsent(atom.subject(), _ -> new Domain());
      domain.add(atom.test());
      if (domain.isEmpty()) {
        return Optional.of(atom);
      }
    }
    return Optional.empty();
  }

  /** Describes a {@link #contradiction}. */
  public String whyNever(Atom atom) {
    List<String> conditions = on(atom);
    return String.join(" and ", conditions)
        + (conditions.size() == 1 ? " is never true" : " cannot be true together");
  }

  public String hintIfNever(Atom atom) {
    return on(atom).size() == 1
        ? "correct or remove it"
        : "remove one of them, or join them with 'or'";
  }

  /** The conditions that test the same subject as another one. */
  private List<String> on(Atom other) {
    return atoms.stream()
        .filter(atom -> atom.subject().equals(other.subject()))
        .map(atom -> ExpressionPrinter.shown(atom.expr()))
        .distinct()
        .toList();
  }

  /** Whether a condition is true whenever all of these are true. */
  public boolean implies(Atom atom) {
    Domain domain = domains.get(atom.subject());
    return domain != null && domain.implies(atom.test())
        || atoms.stream().anyMatch(own -> own.expr().equals(atom.expr()));
  }

  /** Whether another conjunction is true whenever this one is true. */
  public boolean implies(Conjunction other) {
    return other.atoms.stream().allMatch(this::implies);
  }

  /** Whether the two are never true together. */
  public boolean excludes(Conjunction other) {
    for (Map.Entry<String, Domain> own : domains.entrySet()) {
      Domain same = other.domains.get(own.getKey());
      if (same != null && same.excludes(own.getValue())) {
        return true;
      }
    }
    return isNever() || other.isNever();
  }

  private boolean isNever() {
    return domains.values().stream().anyMatch(Domain::isEmpty);
  }

  Map<String, Domain> domains() {
    return domains;
  }

  public Conjunction without(Atom atom) {
    List<Atom> rest = new ArrayList<>(atoms);
    rest.remove(atom);
    return new Conjunction(rest);
  }
}
