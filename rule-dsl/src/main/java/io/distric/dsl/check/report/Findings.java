package io.distric.dsl.check.report;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Collects the warnings and hints of the linter, each with the file that it concerns. */
public final class Findings {

  private final BiFunction<DeclarationKind, String, Optional<String>> files;
  private final boolean onlyInFiles;
  private final List<Diagnostic> found = new ArrayList<>();

  /**
   * Creates an empty collection.
   *
   * @param onlyInFiles whether to drop the findings about items that are already in the catalog
   */
  public Findings(
      BiFunction<DeclarationKind, String, Optional<String>> files, boolean onlyInFiles) {
    this.files = files;
    this.onlyInFiles = onlyInFiles;
  }

  /** Whether findings about an item are kept. */
  public boolean shows(DeclarationKind part, String id) {
    return !onlyInFiles || files.apply(part, id).isPresent();
  }

  /** Whether a change waits for the findings. */
  public boolean isOfChange() {
    return onlyInFiles;
  }

  public boolean shows(Rule rule) {
    return shows(DeclarationKind.RULE, rule.id());
  }

  /** Adds a warning about two rules. It is at the other one if only that is in a file. */
  public void addOfPair(Rule rule, Rule other, DiagnosticCode code, String message, String hint) {
    Rule shown = shows(rule) ? rule : other;
    add(shown, code, shown.span(), message, hint);
  }

  /** Adds a warning about a rule, unless its comments call it intended. */
  public void add(Rule rule, DiagnosticCode code, Span span, String message, String hint) {
    if (!rule.comments().intends(code.code())) {
      add(DeclarationKind.RULE, rule.id(), code, Severity.WARNING, span, message, hint);
    }
  }

  public void add(
      DeclarationKind part,
      String id,
      DiagnosticCode code,
      Severity severity,
      Span span,
      String message,
      String hint) {
    if (shows(part, id)) {
      String file = files.apply(part, id).orElse("catalog");
      found.add(new Diagnostic(code.code(), severity, message, file, span, "", hint));
    }
  }

  /** Adds a hint about the whole model. */
  public void hint(DiagnosticCode code, String message, String hint) {
    if (!onlyInFiles) {
      found.add(new Diagnostic(code.code(), Severity.WARNING, message, "", Span.NONE, "", hint));
    }
  }

  /** All warnings and hints, ordered by file, line and column. */
  public List<Diagnostic> list() {
    return found.stream()
        .sorted(
            Comparator.comparing(Diagnostic::file)
                .thenComparingInt(d -> d.span().line())
                .thenComparingInt(d -> d.span().column())
                .thenComparing(Diagnostic::code))
        .toList();
  }
}
