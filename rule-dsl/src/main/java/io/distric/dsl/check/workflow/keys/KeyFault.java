package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;

/** A wrong use of a business key. */
public record KeyFault(DiagnosticCode code, Span span, String message, String hint, Weight weight) {

  /** How it is reported. Stored catalogs can have all but an error, and must still open. */
  public enum Weight {
    ERROR,
    MISTAKE,
    /** An author can confirm the finding with a comment. */
    DOUBT
  }

  KeyFault(DiagnosticCode code, Span span, String message, String hint) {
    this(code, span, message, hint, Weight.ERROR);
  }

  /** Names the item, which can be in the catalog while only its workflow is in a file. */
  KeyFault in(String kind, String id) {
    return new KeyFault(code, span, "in %s '%s': %s".formatted(kind, id, message), hint, weight);
  }
}
