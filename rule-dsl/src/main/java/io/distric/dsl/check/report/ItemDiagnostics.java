package io.distric.dsl.check.report;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;

/** Adds the diagnostics of one part of a model, such as a rule, to the list of all diagnostics. */
public final class ItemDiagnostics {

  /** Shown in place of a file name for items that are already in the catalog. */
  private static final String CATALOG = "catalog";

  private final Optional<String> file;
  private final List<Diagnostic> sink;
  private final boolean warns;
  private final boolean lenient;
  private final Comments comments;
  private int errors;

  public ItemDiagnostics(Optional<String> file, List<Diagnostic> sink) {
    this(file, sink, Comments.NONE);
  }

  /** Drops each {@link #doubt} that the comments of the part call intended. */
  public ItemDiagnostics(Optional<String> file, List<Diagnostic> sink, Comments comments) {
    this(file, sink, true, false, comments);
  }

  private ItemDiagnostics(
      Optional<String> file,
      List<Diagnostic> sink,
      boolean warns,
      boolean lenient,
      Comments comments) {
    this.file = file;
    this.sink = sink;
    this.warns = warns;
    this.lenient = lenient;
    this.comments = comments;
  }

  /** Returns an object for the same part that drops warnings. */
  public ItemDiagnostics errorsOnly() {
    return new ItemDiagnostics(file, sink, false, lenient, comments);
  }

  /** Returns an object for the same part that reports errors as warnings. */
  public ItemDiagnostics asWarnings() {
    return new ItemDiagnostics(file, sink, warns, true, comments);
  }

  /** The number of errors that were reported through this object. */
  public int errors() {
    return errors;
  }

  /** Whether warnings reach an author. */
  public boolean showsWarnings() {
    return warns && file.isPresent();
  }

  public void error(Fault fault) {
    error(fault.code(), fault.span(), fault.message(), fault.hint());
  }

  public void error(DiagnosticCode code, Span span, String message, String hint) {
    if (lenient) {
      warning(code, span, message, hint);
      return;
    }
    errors++;
    add(Severity.ERROR, code, span, message, hint);
  }

  /**
   * Adds a warning, except for items in the catalog: their author got it when they were applied.
   */
  public void warning(DiagnosticCode code, Span span, String message, String hint) {
    if (showsWarnings()) {
      add(Severity.WARNING, code, span, message, hint);
    }
  }

  /** Adds a warning about something that an author can mean, and says how to turn it off. */
  public void doubt(DiagnosticCode code, Span span, String message, String hint) {
    if (!comments.intends(code.code())) {
      warning(code, span, message, code.unlessIntended(hint));
    }
  }

  /** Like {@link #doubt}, but a hint that corrects a misspelt name stands alone. */
  public void unknownName(DiagnosticCode code, Span span, String message, String hint) {
    if (FixHint.MEANT.argumentIn(hint).isEmpty()) {
      doubt(code, span, message, hint.isEmpty() ? "declare it" : "declare it, or " + hint);
    } else if (!comments.intends(code.code())) {
      warning(code, span, message, hint);
    }
  }

  private void add(Severity severity, DiagnosticCode code, Span span, String message, String hint) {
    sink.add(new Diagnostic(code.code(), severity, message, file.orElse(CATALOG), span, "", hint));
  }
}
