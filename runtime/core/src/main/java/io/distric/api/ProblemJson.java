package io.distric.api;

import io.distric.cause.Cause;
import io.distric.codec.JsonText;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Writes problems and diagnostics as {@code application/problem+json}. */
public final class ProblemJson {

  public static final String MEDIA_TYPE = "application/problem+json";

  /**
   * Maximum number of diagnostics in one response. A single change can cause an error in every rule
   * of a large catalog.
   */
  static final int DIAGNOSTICS_MAX = 1000;

  private ProblemJson() {}

  /**
   * Writes a problem.
   *
   * @param instance usually the path of the request
   */
  public static void write(JsonText out, Problem problem, String instance) {
    out.object();
    out.name("type").text("urn:distric:problem:" + problem.code());
    out.name("title").text(problem.title());
    out.name("status").number(problem.status());
    out.name("detail").text(problem.detail());
    out.name("code").text(problem.code());
    out.name("instance").text(instance);
    if (!problem.pointer().isEmpty()) {
      out.name("pointer").text(problem.pointer());
    }
    if (problem.retryAfterSeconds() > 0) {
      out.name("retry_after").number(problem.retryAfterSeconds());
    }
    if (problem.outcomeUnknown()) {
      out.name("outcome").text("unknown");
    }
    if (problem.cause() == Cause.UNRECORDED_EFFECTS) {
      out.name("confirm_with").text("accept_unrecorded_effects");
    }
    if (problem.code().equals(ProblemCode.EFFECTS_NOT_ACCEPTED.code())) {
      out.name("confirm_with").text("accept_effects");
    }
    if (!problem.diagnostics().isEmpty()) {
      diagnostics(out, problem.diagnostics());
    }
    out.endObject();
  }

  private static void diagnostics(JsonText out, List<Diagnostic> all) {
    List<Diagnostic> shown = all;
    if (all.size() > DIAGNOSTICS_MAX) {
      // Errors come first. Otherwise, the order of the files stays the same.
      shown =
          all.stream()
              .sorted(Comparator.comparing(it -> it.severity() != Severity.ERROR))
              .limit(DIAGNOSTICS_MAX)
              .toList();
    }
    out.name("diagnostics").list();
    shown.forEach(diagnostic -> write(out, diagnostic));
    out.endList();
    if (shown.size() < all.size()) {
      out.name("diagnostics_left_out").number(all.size() - shown.size());
    }
  }

  /** Returns a problem as the body of a response. */
  public static byte[] bytes(Problem problem, String instance) {
    JsonText out = new JsonText(512);
    write(out, problem, instance);
    return out.toBytes();
  }

  public static void write(JsonText out, Diagnostic diagnostic) {
    out.object();
    out.name("code").text(diagnostic.code());
    out.name("severity").text(diagnostic.severity().name().toLowerCase(Locale.ROOT));
    out.name("message").text(diagnostic.message());
    out.name("file").text(diagnostic.file());
    out.name("line").number(diagnostic.span().line());
    out.name("column").number(diagnostic.span().column());
    out.name("pointer").text(diagnostic.pointer());
    out.name("hint").text(diagnostic.hint());
    out.endObject();
  }
}
