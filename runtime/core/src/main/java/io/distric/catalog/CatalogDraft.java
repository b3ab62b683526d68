package io.distric.catalog;

import io.distric.api.Problem;
import io.distric.dsl.source.Diagnostic;
import java.util.List;

/** The result of compiling rules that are not stored. */
public sealed interface CatalogDraft {

  /**
   * The rules have no errors.
   *
   * @param catalog has the model and the matcher, but no definitions of workflows
   */
  record Compiled(ActiveCatalog catalog, List<Diagnostic> warnings) implements CatalogDraft {

    public Compiled {
      warnings = List.copyOf(warnings);
    }
  }

  /** The rules have errors, which the problem lists. */
  record Invalid(Problem problem) implements CatalogDraft {}
}
