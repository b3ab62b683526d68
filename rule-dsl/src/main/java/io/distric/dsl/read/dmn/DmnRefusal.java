package io.distric.dsl.read.dmn;

import io.distric.dsl.source.DiagnosticCode;
import org.jspecify.annotations.Nullable;

/** A part of a DMN file that is wrong or cannot be translated. */
final class DmnRefusal extends Exception {
  private static final long serialVersionUID = 1;

  private final DiagnosticCode code;
  private final int line;
  private final String hint;

  /** The label of the decision that the message names as its place. */
  private final @Nullable String owner;

  DmnRefusal(DiagnosticCode code, int line, String message, String hint) {
    this(code, line, message, hint, null);
  }

  private DmnRefusal(
      DiagnosticCode code, int line, String message, String hint, @Nullable String owner) {
    super(message, null, false, false);
    this.code = code;
    this.line = line;
    this.hint = hint;
    this.owner = owner;
  }

  /** For valid DMN that has no translation. */
  static DmnRefusal unsupported(String what, String hint) {
    return new DmnRefusal(DiagnosticCode.DMN_UNSUPPORTED, 0, what + " is not supported", hint);
  }

  static DmnRefusal invalid(String problem, String hint) {
    return new DmnRefusal(DiagnosticCode.BAD_DMN, 0, problem, hint);
  }

  /** Adds the place, unless the refusal has a more exact one. */
  DmnRefusal at(XmlElement element, String place) {
    return line > 0
        ? this
        : new DmnRefusal(code, element.line(), place + ": " + getMessage(), hint);
  }

  /** Does the same for a place that begins with the label of a decision. */
  DmnRefusal in(XmlElement decision, XmlElement element, String place) {
    return line > 0
        ? this
        : new DmnRefusal(code, element.line(), place + ": " + getMessage(), hint, decision.label());
  }

  boolean isIn(String decision) {
    return decision.equals(owner);
  }

  /** The message, after the name of the file and the line. */
  String placedIn(String file) {
    return file + (line > 0 ? ", line " + line : "") + ": " + getMessage();
  }

  DiagnosticCode code() {
    return code;
  }

  /** The line in the file; 0 for the file as a whole. */
  int line() {
    return line;
  }

  String hint() {
    return hint;
  }
}
