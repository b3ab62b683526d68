package io.distric.dsl.source;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the errors and warnings of one source, in the order of their detection. Confined to one
 * thread.
 */
public final class Diagnostics {

  private final String file;
  private final int shownMax;
  private final List<Diagnostic> found = new ArrayList<>();
  private int dropped;
  private boolean errors;

  /**
   * Creates an empty collection.
   *
   * @param file name of the source
   * @param shownMax maximum number of diagnostics to store; further ones are only counted
   */
  public Diagnostics(String file, int shownMax) {
    this.file = file;
    this.shownMax = shownMax;
  }

  public void error(DiagnosticCode code, Span span, String pointer, String message, String hint) {
    add(Severity.ERROR, code, span, pointer, message, hint);
  }

  public void warning(DiagnosticCode code, Span span, String pointer, String message, String hint) {
    add(Severity.WARNING, code, span, pointer, message, hint);
  }

  /** The name of the source. */
  public String file() {
    return file;
  }

  /** Whether there is an error. Sources with errors are not used. */
  public boolean hasErrors() {
    return errors;
  }

  /**
   * Whether an invalid literal was reported at this position. Further errors there would only
   * repeat it.
   */
  public boolean isBrokenAt(Span span) {
    for (Diagnostic one : found) {
      if (one.code().equals(DiagnosticCode.BAD_LITERAL.code())
          && one.span().line() == span.line()
          && one.span().column() == span.column()) {
        return true;
      }
    }
    return false;
  }

  /** The stored diagnostics. If others were dropped, the last one tells how many. */
  public List<Diagnostic> list() {
    if (dropped == 0) {
      return List.copyOf(found);
    }
    List<Diagnostic> all = new ArrayList<>(found);
    Severity severity = errors ? Severity.ERROR : Severity.WARNING;
    String message = dropped + " more errors and warnings are not shown";
    String code = DiagnosticCode.MORE_FAULTS.code();
    all.add(new Diagnostic(code, severity, message, file, Span.NONE, "", ""));
    return List.copyOf(all);
  }

  private void add(
      Severity severity,
      DiagnosticCode code,
      Span span,
      String pointer,
      String message,
      String hint) {
    errors |= severity == Severity.ERROR;
    if (found.size() >= shownMax) {
      dropped++;
      int warning = severity == Severity.ERROR ? lastWarning() : -1;
      if (warning < 0) {
        return;
      }
      found.remove(warning);
    }
    found.add(new Diagnostic(code.code(), severity, message, file, span, pointer, hint));
  }

  /** Index of the last warning, or -1. An error replaces it, so that warnings never hide errors. */
  private int lastWarning() {
    int at = found.size() - 1;
    while (at >= 0 && found.get(at).severity() == Severity.ERROR) {
      at--;
    }
    return at;
  }
}
