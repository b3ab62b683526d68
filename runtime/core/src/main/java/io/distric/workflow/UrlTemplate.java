package io.distric.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.protocol.EngineFeature;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code url} of an HTTP task, with values inserted by <code>${…}</code>. Encodes the values,
 * so that they cannot begin another part of the URL. Two values are inserted as they are: one at
 * the beginning, which can be a whole address, and one that is the rest of the path or the query.
 *
 * @param parts literal texts and inserted values, in order
 * @param encoded for each part, whether its value is encoded
 */
record UrlTemplate(List<CompiledExpression> parts, boolean[] encoded)
    implements CompiledExpression {

  static final String PARAMETER = "url";

  private static final String REQUEST = "http.request";
  private static final List<String> TYPES =
      List.of("http.get", "http.post", REQUEST, "notify.webhook");

  /** Returns whether the values in the url of a task are encoded at the current engine level. */
  static boolean applies(String type, EntryContext context) {
    return context.has(
        type.equals(REQUEST) ? EngineFeature.URL_ENCODING_OF_REQUESTS : EngineFeature.URL_ENCODING);
  }

  /** Adds the expressions of a task's url. Returns null if no values are inserted into it. */
  static @Nullable Supplier<CompiledExpression> add(
      String type, List<Expr.Entry> params, Expressions expressions) {
    if (TYPES.contains(type)) {
      for (Expr.Entry param : params) {
        if (param.key().equals(PARAMETER) && param.value() instanceof Expr.Template template) {
          boolean[] encoded = encoded(template.parts());
          List<Supplier<CompiledExpression>> parts =
              template.parts().stream().map(expressions::add).toList();
          return () -> new UrlTemplate(parts.stream().map(Supplier::get).toList(), encoded);
        }
      }
    }
    return null;
  }

  private static boolean[] encoded(List<Expr> parts) {
    boolean[] encoded = new boolean[parts.size()];
    StringBuilder before = new StringBuilder();
    for (int i = 0; i < encoded.length; i++) {
      if (parts.get(i) instanceof Expr.Literal(Value.Text(String text), var _)) {
        before.append(text);
      } else {
        int query = before.indexOf("?");
        boolean rest = i == encoded.length - 1 && (query < 0 || query == before.length() - 1);
        encoded[i] = i > 0 && !rest;
      }
    }
    return encoded;
  }

  @Override
  public Value evaluate(Scope scope) {
    Value[] texts = new Value[encoded.length];
    for (int i = 0; i < texts.length; i++) {
      Value text = Functions.text(parts.get(i).evaluate(scope));
      texts[i] = encoded[i] && text instanceof Value.Text(var value) ? encode(value) : text;
    }
    return Functions.template(texts);
  }

  /** Encodes separators. The HTTP task encodes the characters that a URL must not contain. */
  private static Value encode(String value) {
    return new Value.Text(
        value
            .replace("%", "%25")
            .replace("?", "%3F")
            .replace("#", "%23")
            .replace("&", "%26")
            .replace("+", "%2B"));
  }
}
