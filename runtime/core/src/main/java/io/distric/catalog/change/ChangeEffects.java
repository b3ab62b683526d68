package io.distric.catalog.change;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.running.Comparison;
import io.distric.catalog.change.running.RunningWork;
import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.CatalogItems;
import io.distric.dsl.ast.Model;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a change would strand, lose or double, and refuses it unless that is accepted.
 *
 * @param base the items of the active catalog
 * @param now the time of schedules, in milliseconds since the epoch
 */
public record ChangeEffects(CatalogItems base, Model baseModel, RunningWork work, long now) {

  /**
   * Returns the effects as warnings.
   *
   * @param version the active version of the catalog
   * @param accepted whether the author accepts them
   */
  public List<Diagnostic> check(
      CatalogChange change, ChangePlan plan, long version, boolean accepted)
      throws RefusedException {
    if (plan.edits().isEmpty() || disables(change)) {
      return List.of();
    }
    List<Diagnostic> effects = new ArrayList<>(emptied(change, plan).stream().toList());
    boolean isAccepted =
        accepted || (change instanceof CatalogChange.Folder folder && folder.accepts(version));
    try {
      effects.addAll(
          new Comparison(baseModel, plan.model(), base, plan.edits().keySet(), plan.files())
              .effects(work, now));
    } catch (RefusedException unknown) {
      // A log that cannot be read must not prevent a correction of the catalog.
      if (!isAccepted) {
        throw unknown;
      }
    }
    if (!effects.isEmpty() && !isAccepted) {
      throw new RefusedException(refusal(change, version, effects));
    }
    return effects;
  }

  private static boolean disables(CatalogChange change) {
    return change instanceof CatalogChange.Disable
        || (change instanceof CatalogChange.Emergency emergency && disables(emergency.change()));
  }

  /** Files without items usually come from a wrong path, or from a volume that is not mounted. */
  private static Optional<Diagnostic> emptied(CatalogChange change, ChangePlan plan) {
    if (!(change instanceof CatalogChange.Bundle || change instanceof CatalogChange.Folder)
        || !plan.files().isEmpty()) {
      return Optional.empty();
    }
    int items = plan.edits().size();
    return Optional.of(
        CatalogFault.NOTHING_DECLARED.at(
            Comparison.CATALOG,
            Span.NONE,
            "the files declare nothing, so the change deletes %s"
                .formatted(items == 1 ? "1 item" : items + " items"),
            "check the path of the files"));
  }

  private static Problem refusal(CatalogChange change, long version, List<Diagnostic> effects) {
    String acceptance =
        change instanceof CatalogChange.Folder
            ? "the comment '# %s%d' in one of its files"
                .formatted(CatalogChange.Folder.ACCEPTANCE, version)
            : "--accept-effects (accept_effects)";
    String detail =
        "the catalog was not changed without %s, because %s%s"
            .formatted(
                acceptance,
                effects.getFirst().message(),
                effects.size() == 1 ? "" : " (and %d more)".formatted(effects.size() - 1));
    List<Diagnostic> errors =
        effects.stream().map(it -> CatalogFault.with(Severity.ERROR, it)).toList();
    ProblemCode code = ProblemCode.EFFECTS_NOT_ACCEPTED;
    return new Problem(code.status(), code.code(), code.title(), detail, "", 0, false, errors);
  }
}
