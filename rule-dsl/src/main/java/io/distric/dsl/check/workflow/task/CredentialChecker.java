package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Checks how an HTTP task uses a connection, and where its credentials come from. */
public record CredentialChecker(DeclaredNames declared, ItemDiagnostics diagnostics) {

  private static final List<String> HEADERS = List.of("Authorization", "Proxy-Authorization");

  public void check(String type, List<Expr.Entry> params, Span at) {
    if (!TaskConnection.isSupportedBy(type) && !type.equals("notify.webhook")) {
      return;
    }
    TaskConnection.find(params, "headers").ifPresent(this::checkHeaders);
    Optional<Expr> url = TaskConnection.find(params, "url");
    Optional<Expr> connection = TaskConnection.of(type, params);
    if (connection.isPresent()) {
      TaskConnection.choices(connection.get()).forEach(choice -> checkName(type, choice));
      checkPath(type, TaskConnection.find(params, TaskConnection.PATH), at);
    } else if (TaskConnection.isSupportedBy(type)) {
      params.stream()
          .filter(it -> List.of(TaskConnection.PARAMETER, TaskConnection.PATH).contains(it.key()))
          .forEach(it -> reportUnused(it, url.isPresent()));
    }
  }

  /** Warns about credentials in headers that every reader of the catalog can see. */
  public void checkHeaders(Expr headers) {
    if (headers instanceof Expr.MapOf(List<Expr.Entry> entries, _)) {
      entries.stream()
          .filter(header -> HEADERS.stream().anyMatch(header.key()::equalsIgnoreCase))
          .forEach(header -> checkCredential("the header " + header.key(), header.value()));
    }
  }

  public void checkCredential(String subject, Expr value) {
    boolean empty =
        value instanceof Expr.Literal literal && !(literal.value() instanceof Value.Text);
    if (!empty
        && Calls.in(value).stream().noneMatch(it -> it.function().equals(SecretCalls.FUNCTION))
        && ReadPaths.of(value).stream().allMatch(this::isInCatalog)) {
      diagnostics.doubt(
          DiagnosticCode.LITERAL_CREDENTIAL,
          value.span(),
          subject + " is written in the catalog, where every viewer can read it",
          "use secret(\"name\") in place of the token or password");
    }
  }

  private boolean isInCatalog(Expr.Path path) {
    return path.head().equals("configuration") || declared.constant(path.head()).isPresent();
  }

  private void checkName(String type, Expr name) {
    if (!(name instanceof Expr.Literal(Value.Text(String text), _))) {
      report(
          type,
          DiagnosticCode.UNKNOWN_CONNECTION,
          name.span(),
          "the connection must be a name in quotes, because data must not choose credentials",
          "write connection: \"name\", or choose with: condition ? \"a\" : \"b\"");
    } else if (!declared.connectionNames().contains(text)) {
      report(
          type,
          DiagnosticCode.UNKNOWN_CONNECTION,
          name.span(),
          "there is no connection '" + text + "'",
          declared.connectionNames().isEmpty()
              ? "declare it: connection " + text + " { url \"https://…\" }"
              : Suggestion.hint(text, declared.connectionNames()));
    }
  }

  private void checkPath(String type, Optional<Expr> path, Span at) {
    if (path.isEmpty()) {
      report(
          type,
          DiagnosticCode.BAD_PATH,
          at,
          type + " with a connection needs the parameter 'path'",
          "write path: \"/orders\", or path: \"\" for the url of the connection itself");
      return;
    }
    Expr first =
        path.get() instanceof Expr.Template text && !text.parts().isEmpty()
            ? text.parts().getFirst()
            : path.get();
    if (first instanceof Expr.Literal(Value.Text(String text), _)
        && !text.matches("(?s)([/?].*|https?://.*)?")) {
      report(
          type,
          DiagnosticCode.BAD_PATH,
          first.span(),
          "the path must begin with /",
          "write / before it");
    }
  }

  private void reportUnused(Expr.Entry param, boolean hasUrl) {
    diagnostics.doubt(
        DiagnosticCode.BAD_PATH,
        param.value().span(),
        "the parameter '%s' has no effect, because the task has %s"
            .formatted(param.key(), hasUrl ? "a url" : "no connection"),
        "use either url, or connection and path");
  }

  /** A type that is not reserved can be a user's own, with other meanings of its parameters. */
  private void report(String type, DiagnosticCode code, Span at, String message, String hint) {
    if (TaskDescriptions.of(type).map(TaskDescription::origin).orElseThrow()
        == TaskDescription.Origin.RESERVED) {
      diagnostics.error(code, at, message, hint);
    } else {
      diagnostics.doubt(code, at, message, hint);
    }
  }
}
