package io.distric.dsl.keys;

import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;

/** A wrong use of a business key. */
public record KeyFault(DiagnosticCode code, Span span, String message, String hint) {

  /** Returns false if it only deserves a warning, because earlier releases accept the file. */
  public boolean isError() {
    return !DiagnosticCode.isPedantic(code.code());
  }
}
