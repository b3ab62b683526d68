package io.distric.catalog.item;

import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.Collection;

/** Errors and warnings that occur only in the catalog of a node, with their severity. */
public enum CatalogFault {
  /** Two texts declare the same id. */
  DECLARED_TWICE(DiagnosticCode.DECLARED_TWICE, Severity.ERROR),
  /** The item belongs to another owner. */
  OWNED(DiagnosticCode.OWNED, Severity.ERROR),
  /** An item is too long. */
  TOO_LONG(DiagnosticCode.ITEM_TOO_LONG, Severity.ERROR),
  /** The id cannot be used in a path of the API. */
  UNREACHABLE(DiagnosticCode.UNREACHABLE_ID, Severity.ERROR),
  /** A file declares other content than a rollback restored. */
  ROLLED_BACK(DiagnosticCode.ROLLED_BACK, Severity.WARNING),
  /** An item keeps the results of an earlier release, or a change ends this. */
  EARLIER_MEANING(DiagnosticCode.EARLIER_MEANING, Severity.WARNING),
  /** An item has a form that the engine level of the catalog lacks. */
  NEEDS_UPGRADE(DiagnosticCode.NEEDS_UPGRADE, Severity.ERROR),
  /** A change empties or removes a window. */
  WINDOW_EMPTIED(DiagnosticCode.WINDOW_EMPTIED, Severity.WARNING),
  /** A change makes the stored keys of a live table unusable. */
  TABLE_NEEDS_LOAD(DiagnosticCode.TABLE_NEEDS_LOAD, Severity.WARNING),
  /** A change takes something away that open instances or dead letters need. */
  STRANDS_INSTANCES(DiagnosticCode.STRANDS_INSTANCES, Severity.WARNING),
  /** A schedule loses or repeats a run. */
  SCHEDULE_GAP(DiagnosticCode.SCHEDULE_GAP, Severity.WARNING),
  /** Files without items replace all items of their owner. */
  NOTHING_DECLARED(DiagnosticCode.NOTHING_DECLARED, Severity.WARNING),
  /** A change adds or removes {@code once}, or changes its key. */
  KEYS_UNKNOWN(DiagnosticCode.KEYS_UNKNOWN, Severity.WARNING),
  /** A change removes a window or live table that a rule reads. */
  STILL_READ(DiagnosticCode.STILL_READ, Severity.ERROR),
  /** A file of a watched folder is empty. */
  EMPTY_FILE(DiagnosticCode.EMPTY_FILE, Severity.WARNING),
  /** A text has tests, which are no items of a catalog. */
  TEST_NOT_STORED(DiagnosticCode.TEST_NOT_STORED, Severity.WARNING),
  /** A rule sends a signal in a cluster with several partitions. */
  SIGNAL_PER_PARTITION(DiagnosticCode.SIGNAL_PER_PARTITION, Severity.WARNING),
  /** A rule limits the instances of a business key in a cluster with several partitions. */
  LIMIT_PER_PARTITION(DiagnosticCode.LIMIT_PER_PARTITION, Severity.WARNING);

  private final DiagnosticCode code;
  private final Severity severity;

  CatalogFault(DiagnosticCode code, Severity severity) {
    this.code = code;
    this.severity = severity;
  }

  public Diagnostic at(String file, Span span, String message, String hint) {
    return new Diagnostic(code.code(), severity, message, file, span, "", hint);
  }

  public static boolean anyError(Collection<Diagnostic> diagnostics) {
    return diagnostics.stream().anyMatch(found -> found.severity() == Severity.ERROR);
  }

  /** Whether a diagnostic is about a model or DMN file that can give wrong results. */
  public static boolean isWrongResult(Diagnostic found) {
    return found.code().equals(DiagnosticCode.WRONG_RESULTS.code());
  }

  public static Diagnostic asWarning(Diagnostic found) {
    return with(Severity.WARNING, found);
  }

  public static Diagnostic with(Severity severity, Diagnostic found) {
    return new Diagnostic(
        found.code(),
        severity,
        found.message(),
        found.file(),
        found.span(),
        found.pointer(),
        found.hint());
  }
}
