package io.distric.dsl.check.declaration;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.expression.SecretChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.task.CredentialChecker;
import io.distric.dsl.check.workflow.task.OptionsChecker;
import io.distric.dsl.expand.ConnectionLimit;
import io.distric.dsl.expand.Connections;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Checks the settings of one connection. */
public final class ConnectionChecker {

  private static final List<String> OAUTH2_REQUIRED =
      List.of("token_url", "client_id", "client_secret");
  private static final List<String> OAUTH2_ALL =
      List.of(
          "token_url",
          "client_id",
          "client_secret",
          "scope",
          "audience",
          "credentials_in",
          Connections.OAUTH2_PARAMETERS);
  private static final List<String> OAUTH2_FIELDS =
      List.of("client_id", "client_secret", "scope", "audience");
  private static final List<String> CREDENTIALS = List.of("token", "value", "client_secret");
  private static final String HEADER_NAME = "[\\w!#$%&'*+.^`|~-]+";

  /** Each partition stores the text in a value of at most 64 KiB. */
  private static final int FAIL_IF_CHARS_MAX = 8192;

  private final Configured connection;
  private final DeclaredNames declared;
  private final Connections connections;
  private final CredentialChecker credentials;
  private final ItemDiagnostics diagnostics;

  public ConnectionChecker(
      Configured connection,
      Connections connections,
      DeclaredNames declared,
      ItemDiagnostics diagnostics) {
    this.connection = connection;
    this.declared = declared;
    this.connections = connections;
    this.credentials = new CredentialChecker(declared, diagnostics);
    this.diagnostics = diagnostics;
  }

  public void check() {
    setting(SettingWord.URL)
        .ifPresentOrElse(
            url -> checkUrl("url", url),
            () -> error(connection.span(), "url is missing", "add url \"https://…\""));
    setting(SettingWord.AUTH).ifPresent(this::checkAuth);
    setting(SettingWord.HEADERS).ifPresent(this::checkHeaders);
    setting(SettingWord.TIMEOUT).ifPresent(this::checkTimeout);
    checkLimits();
    connections.failIf(connection).ifPresent(this::checkFailIf);
    setting(SettingWord.AUTHORITIES).ifPresent(pem -> checkPem("authorities", pem));
    Optional<Expr> certificate = setting(SettingWord.CERTIFICATE);
    Optional<Expr> key = setting(SettingWord.PRIVATE_KEY);
    certificate.ifPresent(pem -> checkPem("certificate", pem));
    key.filter(pem -> checkPem("private_key", pem))
        .ifPresent(pem -> credentials.checkCredential("the private key", pem));
    if (certificate.isPresent() != key.isPresent()) {
      error(connection.span(), "certificate and private_key belong together", "set both");
    }
  }

  private Optional<Expr> setting(SettingWord word) {
    return connection.find(word).map(connections::withConstants);
  }

  /** Returns the text of a value, with asterisks for secrets. Reports a value that is no text. */
  private Optional<String> text(String subject, Expr value) {
    Expr hidden = SecretChecker.withoutSecrets(value, true, diagnostics);
    StringBuilder text = new StringBuilder();
    for (Expr part :
        hidden instanceof Expr.Template template ? template.parts() : List.of(hidden)) {
      if (part instanceof Expr.Literal(Value.Text(String piece), _)) {
        text.append(piece);
      } else if (hidden instanceof Expr.Template
          && part instanceof Expr.Literal(Value.Num number, _)) {
        text.append(number.value().toPlainString());
      } else {
        error(
            part.span(),
            subject + " must be a text",
            "write it in quotes, or use secret(\"name\") or a constant whose value is a text");
        return Optional.empty();
      }
    }
    return Optional.of(text.toString());
  }

  private void checkUrl(String subject, Expr url) {
    String text = text(subject, url).orElse(SecretCalls.HIDDEN);
    if (!text.matches("(?i)(https?://[^/?#\\s]|\\*\\*\\*)[^#]*")) {
      error(
          url.span(),
          subject + " must begin with http:// or https:// and a host, and have no #",
          "");
    } else if (text.matches("\\w+://[^/?]*@.*")) {
      error(url.span(), subject + " contains a user", "use auth basic(\"user\", secret(\"name\"))");
    }
  }

  private void checkHeaders(Expr headers) {
    if (!(headers instanceof Expr.MapOf(List<Expr.Entry> entries, _))) {
      error(headers.span(), "headers must be a map", "write headers { \"X-Shop\": \"berlin\" }");
      return;
    }
    for (Expr.Entry header : entries) {
      checkHeaderName(header.key(), header.value().span());
      if (!(header.value() instanceof Expr.Literal(Value.Num _, _))) {
        var _ = text("the header " + header.key(), header.value());
      }
    }
    credentials.checkHeaders(headers);
  }

  private void checkHeaderName(String name, Span at) {
    if (!name.matches(HEADER_NAME)) {
      error(at, "'" + name + "' is not the name of a header", "");
    }
  }

  private void checkTimeout(Expr timeout) {
    if (!(timeout instanceof Expr.Literal(Value.Length(var length), _))
        || length.toDays() > 365
        || length.toMillis() < 1) {
      error(timeout.span(), "timeout must be a duration from 1ms to 365d", "write timeout 10s");
    }
  }

  private void checkFailIf(Expr value) {
    String hint = "in a connection, it reads only result, and constants whose value is a literal";
    OptionsChecker.checkFailIf(
        value, new RuleScope(declared, Optional.empty()), _ -> false, hint, diagnostics);
    for (Expr.Path path : ReadPaths.of(value)) {
      // A plan does not know the settings of connections, so its task cannot wait for a worker.
      if (path.segments().equals(FailIf.LOCATION)) {
        error(
            path.span(),
            "a connection cannot read result.location, because older workers do not report it",
            "read result.headers.location, or move this case to the task");
      }
    }
    if (ExpressionPrinter.print(value).length() > FAIL_IF_CHARS_MAX) {
      error(
          value.span(),
          "fail_if has more than " + FAIL_IF_CHARS_MAX + " characters with its constants",
          "shorten it, or move cases to the tasks");
    }
  }

  private void checkLimits() {
    ConnectionLimit limit = ConnectionLimit.of(connection, connections);
    String number = "a whole number from 1 to " + ConnectionLimit.TASKS_MAX;
    setting(SettingWord.RATE)
        .filter(_ -> limit.starts() == 0)
        .ifPresent(
            rate ->
                error(
                    rate.span(),
                    "rate must be " + number + ", a slash, and a period from 1s to 24h",
                    "write rate 10/1s"));
    setting(SettingWord.RUNNING)
        .filter(_ -> limit.running() == 0)
        .ifPresent(
            running -> error(running.span(), "running must be " + number, "write running 5"));
  }

  private boolean checkPem(String subject, Expr pem) {
    Optional<String> text = text(subject, pem);
    if (text.isPresent()
        && SecretCalls.names(pem).isEmpty()
        && !text.get().contains("-----BEGIN")) {
      error(
          pem.span(),
          subject + " must be a text in the format PEM, and not the name of a file",
          "put the file into secrets.dir, and write secret(\"name of the file\")");
      return false;
    }
    return text.isPresent();
  }

  private void checkAuth(Expr auth) {
    Optional<List<Expr.Entry>> arguments =
        auth instanceof Expr.Call call ? Connections.arguments(call) : Optional.empty();
    if (arguments.isEmpty()) {
      error(
          auth.span(),
          "auth has an unknown form",
          "write bearer(TOKEN), basic(USER, PASSWORD), header(NAME, VALUE), or oauth2(token_url:"
              + " URL, client_id: ID, client_secret: SECRET)");
      return;
    }
    arguments.get().forEach(this::checkArgument);
    if (auth instanceof Expr.Call call && call.function().equals(Connections.OAUTH2)) {
      checkOauth2(arguments.get(), auth.span());
    } else if (auth instanceof Expr.Call call && call.function().equals("basic")) {
      // Some services take the key as user, with an empty password.
      if (SecretCalls.names(auth).isEmpty()) {
        credentials.checkCredential("the password", call.arguments().getLast());
      }
    }
  }

  private void checkArgument(Expr.Entry argument) {
    Expr value = argument.value();
    if (argument.key().equals("token_url")) {
      checkUrl("token_url", value);
      return;
    }
    if (argument.key().equals(Connections.OAUTH2_PARAMETERS)) {
      checkTokenParameters(value);
      return;
    }
    Optional<String> text = text(argument.key(), value);
    if (text.isEmpty()) {
      return;
    }
    if (CREDENTIALS.contains(argument.key())) {
      credentials.checkCredential("the " + argument.key() + " of auth", value);
    } else if (argument.key().equals("name")) {
      checkHeaderName(text.get(), value.span());
    } else if (argument.key().equals("credentials_in") && !text.get().matches("header|body")) {
      error(value.span(), "credentials_in must be \"header\" or \"body\"", "");
    }
  }

  private void checkTokenParameters(Expr parameters) {
    if (!(parameters instanceof Expr.MapOf(List<Expr.Entry> entries, _))) {
      error(parameters.span(), "parameters must be a map", "write parameters: { resource: \"…\" }");
      return;
    }
    for (Expr.Entry entry : entries) {
      var _ = text("the parameter " + entry.key(), entry.value());
      if (OAUTH2_FIELDS.contains(entry.key())) {
        error(
            entry.value().span(),
            "'" + entry.key() + "' is an argument of oauth2",
            "move it out of parameters");
      }
    }
  }

  private void checkOauth2(List<Expr.Entry> arguments, Span at) {
    for (Expr.Entry argument : arguments) {
      if (!OAUTH2_ALL.contains(argument.key())) {
        error(
            argument.value().span(),
            "oauth2 has no argument '" + argument.key() + "'",
            Suggestion.hint(argument.key(), OAUTH2_ALL));
      }
    }
    for (String name : OAUTH2_REQUIRED) {
      if (arguments.stream().noneMatch(argument -> argument.key().equals(name))) {
        error(at, "oauth2 needs the argument '" + name + "'", "");
      }
    }
  }

  private void error(Span at, String message, String hint) {
    diagnostics.error(
        DiagnosticCode.BAD_CONNECTION,
        at,
        "connection '" + connection.name() + "': " + message,
        hint);
  }
}
