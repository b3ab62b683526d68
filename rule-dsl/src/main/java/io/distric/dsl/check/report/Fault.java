package io.distric.dsl.check.report;

import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;

/** An error in a declaration. The hint says how to correct it. */
public record Fault(DiagnosticCode code, Span span, String message, String hint) {}
