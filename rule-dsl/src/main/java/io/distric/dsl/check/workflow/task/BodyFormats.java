package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.check.workflow.text.BodySyntax;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Confined to one thread. Finds bodies of HTTP tasks that are not sent as their authors expect. */
public final class BodyFormats {
  private static final String BINARY = "response_bytes";
  private static final List<String> PART_KEYS =
      List.of("body", "bytes", "filename", "content_type");

  private final List<Fault> faults = new ArrayList<>();

  private BodyFormats() {}

  /**
   * Checks the parameters of a task.
   *
   * @param connections returns the settings of the connection with a name
   */
  public static List<Fault> of(
      String type, List<Expr.Entry> params, Function<String, List<Expr.Entry>> connections) {
    if (!TaskConnection.isSupportedBy(type)) {
      return List.of();
    }
    BodyFormats formats = new BodyFormats();
    formats.checkType(params, BodySyntax.contentType(type, params, connections));
    TaskConnection.find(params, "multipart").ifPresent(parts -> formats.checkParts(params, parts));
    return formats.faults;
  }

  private void checkType(List<Expr.Entry> params, String header) {
    Optional<Expr> body = TaskConnection.find(params, "body");
    Optional<Expr> map = body.filter(it -> it instanceof Expr.MapOf given && !isBinary(given));
    if (header.startsWith("multipart/")) {
      TaskConnection.find(params, "form")
          .or(() -> map)
          .ifPresent(
              it ->
                  report(
                      it,
                      "the header Content-Type does not make parts of this map",
                      "pass the map as the parameter 'multipart'"));
    } else if (header.contains("xml") && map.isPresent()) {
      report(
          map.get(),
          "this map is sent as JSON, although the header Content-Type names XML",
          "write the XML as a text, with each value in escape_xml()");
    } else if (header.isEmpty() && body.isPresent() && BodySyntax.isXml(body.get())) {
      report(
          body.get(),
          "this XML text is sent as application/json",
          "add headers: { \"Content-Type\": \"application/xml\" }");
    }
  }

  private void checkParts(List<Expr.Entry> params, Expr parts) {
    for (Expr.Entry other : params) {
      if (List.of("body", "bytes", "form").contains(other.key())) {
        report(
            other.value(),
            "a request with multipart cannot have '%s' too".formatted(other.key()),
            "make it one of the parts");
      }
    }
    if (parts instanceof Expr.MapOf map) {
      map.entries().forEach(it -> checkPart(it.value()));
    }
  }

  private void checkPart(Expr part) {
    if (part instanceof Expr.ListOf list) {
      list.elements().forEach(this::checkPart);
    } else if (part instanceof Expr.MapOf map && !isBinary(map)) {
      for (Expr.Entry entry : map.entries()) {
        if (!PART_KEYS.contains(entry.key())) {
          report(
              entry.value(),
              "a part of multipart has no key '%s'".formatted(entry.key()),
              Suggestion.hint(entry.key(), PART_KEYS));
        }
      }
    }
  }

  private static boolean isBinary(Expr.MapOf map) {
    return map.entries().size() == 1 && map.entries().getFirst().key().equals(BINARY);
  }

  private void report(Expr at, String message, String hint) {
    faults.add(new Fault(DiagnosticCode.BODY_FORMAT, at.span(), message, hint));
  }
}
