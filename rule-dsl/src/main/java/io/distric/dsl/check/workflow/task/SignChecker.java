package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.SecretChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the option {@code sign} of a task. */
record SignChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  private static final String EXAMPLE = "write sign: standard_webhooks(secret(\"name\"))";

  /** The options of {@code hmac_sha256}, with patterns for their values. */
  private static final Map<String, String> OPTIONS =
      Map.of("header", "[\\w!#$%&'*+.^`|~-]{1,128}", "prefix", "[ -~]*", "encoding", "hex|base64");

  void check(Expr value) {
    if (!(value instanceof Expr.Call call) || call.function().equals(SecretCalls.FUNCTION)) {
      error(value.span(), "needs a scheme and a secret", EXAMPLE);
      return;
    }
    Optional<Scheme> scheme = Scheme.find(call.function());
    if (scheme.isEmpty()) {
      List<String> known =
          Arrays.stream(Scheme.values())
              .filter(it -> !it.onlyVerifies())
              .map(Scheme::word)
              .toList();
      error(
          call.span(),
          "has the unknown scheme '" + call.function() + "'",
          Suggestion.hint(call.function(), known));
      return;
    }
    if (scheme.get().sendsSecret()) {
      error(
          call.span(),
          "cannot use " + call.function() + ", which signs nothing",
          "give the task a connection with auth " + call.function() + "(…)");
      return;
    }
    if (scheme.get().onlyVerifies()) {
      error(call.span(), "cannot use " + call.function() + ", which only endpoints have", EXAMPLE);
      return;
    }
    checkSecret(call);
    checkOptions(call, scheme.get());
  }

  private void checkSecret(Expr.Call call) {
    List<Expr> secrets =
        call.arguments().stream().filter(it -> !(it instanceof Expr.MapOf)).toList();
    if (secrets.size() != 1
        || !TaskConnection.choices(call.arguments().getFirst()).stream()
            .allMatch(
                it ->
                    it instanceof Expr.Call inner
                        && inner.function().equals(SecretCalls.FUNCTION))) {
      error(call.span(), "needs one secret, by its name", EXAMPLE);
      return;
    }
    var _ = new SecretChecker(expressions, diagnostics).value(secrets.getFirst());
  }

  private void checkOptions(Expr.Call call, Scheme scheme) {
    List<Expr.Entry> options = EndpointSettings.options(call);
    if (scheme != Scheme.HMAC_SHA256) {
      if (!options.isEmpty()) {
        error(
            call.span(),
            "gives options to " + scheme.word() + ", which has none",
            "use hmac_sha256");
      }
      return;
    }
    if (options.stream().noneMatch(option -> option.key().equals("header"))
        || !options.stream().allMatch(SignChecker::isValid)) {
      error(
          call.span(),
          "needs the name of a header, and can have a prefix and the encoding hex or base64",
          "write hmac_sha256(secret(\"name\"), header: \"X-Signature\", prefix: \"sha256=\","
              + " encoding: \"base64\")");
    }
  }

  private static boolean isValid(Expr.Entry option) {
    String pattern = OPTIONS.get(option.key());
    return pattern != null
        && EndpointSettings.text(option.value()).filter(text -> text.matches(pattern)).isPresent();
  }

  private void error(Span span, String predicate, String hint) {
    diagnostics.error(DiagnosticCode.BAD_SIGN, span, "the option 'sign' " + predicate, hint);
  }
}
