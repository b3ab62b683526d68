package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;

/** A wrong use of a business key. */
public record KeyFault(DiagnosticCode code, Span span, String message, String hint) {

  /** Names the item, which can be in the catalog while only its workflow is in a file. */
  KeyFault in(String kind, String id) {
    return new KeyFault(code, span, "in %s '%s': %s".formatted(kind, id, message), hint);
  }

  /** Returns false if it only deserves a warning, because earlier releases accept the file. */
  public boolean isError() {
    return code != DiagnosticCode.LATE_ANSWER;
  }
}
