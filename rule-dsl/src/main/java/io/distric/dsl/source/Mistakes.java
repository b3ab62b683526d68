package io.distric.dsl.source;

import java.util.List;
import java.util.Set;

/**
 * Decides which findings are mistakes. A model with a mistake can be compiled, because a stored
 * catalog must always run. So the reader, the checker and the linter report it as a warning, and go
 * on. Whatever accepts files from an author turns it into an error here.
 */
public final class Mistakes {

  /** The findings that stay warnings. Each other one is a mistake. */
  private static final Set<DiagnosticCode> WARNINGS =
      Set.of(
          DiagnosticCode.TIME_WITHOUT_TYPE,
          DiagnosticCode.UNDESCRIBED_RESULT,
          DiagnosticCode.TABLE_NEEDS_LOAD,
          DiagnosticCode.NO_EFFECT,
          DiagnosticCode.SIGNAL_PER_PARTITION,
          DiagnosticCode.SIGNAL_NOT_KEPT,
          DiagnosticCode.WINDOW_EMPTIED,
          DiagnosticCode.NOT_AFTER,
          DiagnosticCode.UNKNOWN_ERROR,
          DiagnosticCode.SECRET_TO_ANY_HOST,
          DiagnosticCode.RESULT_CAN_BE_MISSING,
          DiagnosticCode.KEYS_UNKNOWN,
          DiagnosticCode.UNKNOWN_TASK_TYPE,
          DiagnosticCode.ROLLED_BACK,
          DiagnosticCode.EMPTY_FILE,
          DiagnosticCode.STRANDS_INSTANCES,
          DiagnosticCode.SCHEDULE_GAP,
          DiagnosticCode.NOTHING_DECLARED,
          DiagnosticCode.LIMIT_PER_PARTITION,
          DiagnosticCode.ISOLATION_UNAVAILABLE,
          DiagnosticCode.TEST_NOT_STORED,
          DiagnosticCode.ALWAYS_HOLDS,
          DiagnosticCode.SAID_ALREADY,
          DiagnosticCode.TWINS,
          DiagnosticCode.MIXED_TYPES,
          DiagnosticCode.UNUSED,
          DiagnosticCode.LINT_BUDGET,
          DiagnosticCode.DECISION_GAP,
          DiagnosticCode.ROWS_OVERLAP,
          DiagnosticCode.DECISION_LINT_LIMIT,
          DiagnosticCode.CARRY_SUGGESTED,
          DiagnosticCode.START_SUGGESTED,
          DiagnosticCode.EARLIER_MEANING,
          DiagnosticCode.OPTION_LOST,
          DiagnosticCode.UNDO_GIVES_UP,
          DiagnosticCode.KEY_IS_NO_LOCK,
          DiagnosticCode.LABEL_LIKE_FIELD,
          DiagnosticCode.REFUSAL_SUGGESTED,
          DiagnosticCode.REPEATED_BY_REPLACE,
          DiagnosticCode.WORKFLOW_NOT_APPLIED,
          DiagnosticCode.MORE_FAULTS);

  private Mistakes() {}

  /** Whether a finding with this code is only a warning. */
  public static boolean isWarning(DiagnosticCode code) {
    return WARNINGS.contains(code);
  }

  /** Whether a diagnostic is a mistake that has not been turned into an error. */
  public static boolean isMistake(Diagnostic found) {
    return found.severity() == Severity.WARNING
        && DiagnosticCode.ofCode(found.code()).filter(code -> !isWarning(code)).isPresent();
  }

  /** Returns the same diagnostics, with each mistake as an error. */
  public static List<Diagnostic> asErrors(List<Diagnostic> diagnostics) {
    return diagnostics.stream().map(Mistakes::asError).toList();
  }

  /** Returns an error for a mistake, and any other diagnostic as it is. */
  public static Diagnostic asError(Diagnostic found) {
    return isMistake(found)
        ? new Diagnostic(
            found.code(),
            Severity.ERROR,
            found.message(),
            found.file(),
            found.span(),
            found.pointer(),
            found.hint())
        : found;
  }
}
