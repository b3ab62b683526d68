package io.distric.verticle.repair;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The effects of an action that its sender accepts. An action whose dry run has others that {@link
 * Kind#needsAcceptance} is refused. Immutable.
 */
public record Acceptance(Set<Kind> kinds) {

  /** The parameter that accepts all effects. */
  public static final String ALL = "accept_effects";

  /** The parameter that accepts only {@link Kind#DOUBT}. */
  public static final String UNRECORDED = "accept_unrecorded_effects";

  public Acceptance {
    kinds = Set.copyOf(kinds);
  }

  /** Reads the flags of a request. */
  public static Acceptance of(Predicate<String> isSet) {
    Set<Kind> some = isSet.test(UNRECORDED) ? Set.of(Kind.DOUBT) : Set.of();
    return new Acceptance(isSet.test(ALL) ? EnumSet.allOf(Kind.class) : some);
  }

  /** Returns a copy that also accepts a kind. */
  public Acceptance with(Kind kind) {
    Set<Kind> more = EnumSet.of(kind);
    more.addAll(kinds);
    return new Acceptance(more);
  }

  /** Returns the effects that need an acceptance, and lack it. */
  public List<MoveEffect> lacking(List<MoveEffect> effects) {
    return effects.stream()
        .filter(it -> it.kind().needsAcceptance() && !kinds.contains(it.kind()))
        .toList();
  }

  /**
   * Returns the refusal of an action with some effects, if it has one.
   *
   * @param isUpgraded false while the cluster can return to 2.2.0, which only warns of most effects
   */
  public Optional<Problem> refusal(UUID instance, List<MoveEffect> effects, boolean isUpgraded) {
    List<MoveEffect> open =
        lacking(effects).stream()
            .filter(it -> isUpgraded || it.kind() == Kind.DOUBT || it.kind() == Kind.OUTDATED)
            .toList();
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ProblemCode.EFFECTS_NOT_ACCEPTED.problem(
                "instance %s was not changed without --accept-effects (%s), because %s"
                    .formatted(instance, ALL, String.join("; ", Losses.risks(open)))));
  }

  /** Returns the words for an audit record. */
  public String forAudit() {
    if (kinds.contains(Kind.REPEAT)) {
      return ", accepting its effects";
    }
    return kinds.contains(Kind.DOUBT) ? ", accepting unrecorded effects" : "";
  }
}
