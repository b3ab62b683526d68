package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.protocol.Partner;
import io.distric.workflow.plan.text.JoinedUrl;
import io.distric.workflow.plan.text.JoinedUrl.Protection;
import io.distric.workflow.plan.text.TextPlan;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code url} of an HTTP task in a plan below engine level 13, with values inserted by <code>
 * ${…}</code>. Encodes the values, so that they cannot begin another part of the URL. Two values
 * are inserted as they are: one at the beginning, which can be a whole address, and one that is the
 * rest of the path or the query. No value can add an empty segment, {@code .} or {@code ..} to the
 * path.
 *
 * @param parameter {@code url}, or {@code path} for a task with a connection
 * @param parts literal texts and inserted values, in order
 * @param kinds one for each part
 */
public record UrlTemplate(String parameter, List<CompiledExpression> parts, List<Kind> kinds)
    implements TextPlan {

  private static final String PARAMETER = "url";
  private static final String REQUEST = "http.request";
  private static final List<String> TYPES =
      List.of(
          "http.get",
          "http.post",
          REQUEST,
          "notify.webhook",
          "http.put",
          "http.patch",
          "http.delete",
          "http.head",
          "http.options");

  /** How a part is inserted. */
  enum Kind {
    LITERAL,
    UNCHANGED,
    ENCODED
  }

  public static boolean isHttp(String type) {
    return TYPES.contains(type);
  }

  /** Returns the parameter with the server that the tasks of a type call, or an empty text. */
  public static String addressParameter(String type) {
    if (type.equals(TaskDescriptions.SMTP_SEND)) {
      return "server";
    }
    return isHttp(type) ? PARAMETER : "";
  }

  /** Returns the {@link ReferencePlan#partner} of a task. */
  static @Nullable String partner(String type, List<Expr.Entry> params) {
    String parameter = addressParameter(type);
    if (isHttp(type) && TaskConnection.of(type, params).isPresent()) {
      return null;
    }
    for (Expr.Entry param : params) {
      if (!parameter.isEmpty() && param.key().equals(parameter)) {
        return Partner.ofWritten(param);
      }
    }
    return "";
  }

  /** Adds the expressions of a task's url. Returns null if no values are inserted into it. */
  static @Nullable Supplier<TextPlan> add(
      String type, List<Expr.Entry> params, Expressions expressions) {
    boolean connected = TaskConnection.of(type, params).isPresent();
    String parameter = connected ? TaskConnection.PATH : PARAMETER;
    if (connected || isHttp(type)) {
      for (Expr.Entry param : params) {
        if (param.key().equals(parameter) && param.value() instanceof Expr.Template template) {
          List<Kind> kinds = kinds(template.parts());
          List<Supplier<CompiledExpression>> parts =
              template.parts().stream().map(expressions::add).toList();
          return () ->
              new UrlTemplate(parameter, parts.stream().map(Supplier::get).toList(), kinds);
        }
      }
    }
    return null;
  }

  private static List<Kind> kinds(List<Expr> parts) {
    Kind[] kinds = new Kind[parts.size()];
    StringBuilder before = new StringBuilder();
    for (int i = 0; i < kinds.length; i++) {
      if (parts.get(i) instanceof Expr.Literal(Value.Text(String text), var _)) {
        before.append(text);
        kinds[i] = Kind.LITERAL;
      } else {
        int query = before.indexOf("?");
        boolean rest = i == kinds.length - 1 && (query < 0 || query == before.length() - 1);
        kinds[i] = i > 0 && !rest ? Kind.ENCODED : Kind.UNCHANGED;
      }
    }
    return List.of(kinds);
  }

  /** Returns the feature from which on values are encoded in the URLs of a task type. */
  public static EngineFeature encoding(String type) {
    return type.equals(REQUEST)
        ? EngineFeature.URL_ENCODING_OF_REQUESTS
        : EngineFeature.URL_ENCODING;
  }

  @Override
  public @Nullable String fault(Scope scope, Protection protection) {
    JoinedUrl url = join(scope, true);
    return url == null ? null : url.fault(parameter, protection);
  }

  @Override
  public Value evaluate(Scope scope, Protection protection) {
    JoinedUrl url = join(scope, protection != Protection.NONE);
    // Tasks that were ready before the engine level was raised were not checked.
    return url == null || url.fault(parameter, protection) != null
        ? Value.Missing.MISSING
        : new Value.Text(url.text());
  }

  /** Inserts the values. Returns null if one of them is missing. */
  private @Nullable JoinedUrl join(Scope scope, boolean protects) {
    String[] texts = new String[parts.size()];
    for (int i = 0; i < texts.length; i++) {
      if (!(Functions.text(parts.get(i).evaluate(scope)) instanceof Value.Text(var text))) {
        return null;
      }
      texts[i] = kinds.get(i) == Kind.ENCODED ? encode(text) : text;
    }
    StringBuilder url = new StringBuilder();
    BitSet values = new BitSet();
    BitSet empty = new BitSet();
    for (int i = 0; i < texts.length; i++) {
      int start = url.length();
      String after = i + 1 < texts.length ? texts[i + 1] : "";
      if (protects && kinds.get(i) == Kind.ENCODED && isInsidePath(url.toString(), after)) {
        url.append(encodeSlashes(texts[i]));
      } else if (protects && isLastAfterPart(i) && continuesSegment(url.toString(), texts[i])) {
        url.append(encodeSlashes(encode(texts[i])));
      } else {
        url.append(texts[i]);
      }
      if (kinds.get(i) != Kind.LITERAL) {
        values.set(start, url.length() + 1);
        empty.set(start, texts[i].isEmpty());
      }
    }
    return new JoinedUrl(url.toString(), values, empty);
  }

  /** Returns whether a part is the value at the end, and does not follow a whole address. */
  private boolean isLastAfterPart(int part) {
    return part > 0 && kinds.get(part) == Kind.UNCHANGED && kinds.get(part - 1) != Kind.UNCHANGED;
  }

  /**
   * Returns whether a value belongs to the last segment before it, as in <code>"/id-${id}"</code>.
   * After a whole word, as in <code>"/api${path}"</code>, it can begin a segment or the query.
   */
  private static boolean continuesSegment(String before, String value) {
    if (!JoinedUrl.hasPath(before)
        || JoinedUrl.pathEnd(before) < before.length()
        || before.endsWith("/")) {
      return false;
    }
    boolean afterWord = Character.isLetterOrDigit(before.charAt(before.length() - 1));
    return !(afterWord && (value.startsWith("/") || value.startsWith("?")));
  }

  /**
   * Returns whether a slash in a value would move the text after it within the path, or into it. A
   * value at the end of the host can begin the path, as in <code>"${base}${path}?page=1"</code>.
   */
  private static boolean isInsidePath(String before, String after) {
    if (JoinedUrl.pathEnd(before) < before.length()) {
      return false;
    }
    return JoinedUrl.hasPath(before) || !(after.startsWith("/") || after.startsWith("?"));
  }

  private static String encodeSlashes(String value) {
    return value.replace("/", "%2F").replace("\\", "%5C");
  }

  /** Encodes separators. The HTTP task encodes the characters that a URL must not contain. */
  private static String encode(String value) {
    return value
        .replace("%", "%25")
        .replace("?", "%3F")
        .replace("#", "%23")
        .replace("&", "%26")
        .replace("+", "%2B");
  }
}
