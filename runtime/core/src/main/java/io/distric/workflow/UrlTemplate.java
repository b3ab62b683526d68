package io.distric.workflow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code url} of an HTTP task, with values inserted by <code>${…}</code>. Encodes the values,
 * so that they cannot begin another part of the URL. Two values are inserted as they are: one at
 * the beginning, which can be a whole address, and one that is the rest of the path or the query.
 * No value can add a segment {@code .} or {@code ..} to the path.
 *
 * @param parts literal texts and inserted values, in order
 * @param kinds one for each part
 */
record UrlTemplate(List<CompiledExpression> parts, List<Kind> kinds) {

  private static final String PARAMETER = "url";
  private static final String REQUEST = "http.request";
  private static final List<String> TYPES =
      List.of("http.get", "http.post", REQUEST, "notify.webhook");

  /** Servers also resolve encoded dots, and some ignore parameters after a semicolon. */
  private static final Pattern DOT_SEGMENT =
      Pattern.compile("(?<=[/\\\\])(?:\\.|%2[eE]){1,2}(?=[/\\\\;]|$)");

  /** How a part is inserted. */
  enum Kind {
    LITERAL,
    UNCHANGED,
    ENCODED
  }

  /**
   * A complete URL.
   *
   * @param values positions of the characters that come from values, or that follow a value
   */
  private record Url(String text, BitSet values) {

    /** Returns a segment {@code .} or {@code ..} to which a value has contributed, or null. */
    @Nullable String dotSegment() {
      Matcher dots = DOT_SEGMENT.matcher(text).region(0, pathEnd(text));
      while (dots.find()) {
        if (!values.get(dots.start(), dots.end() + 1).isEmpty()) {
          return dots.group();
        }
      }
      return null;
    }
  }

  static boolean isHttp(String type) {
    return TYPES.contains(type);
  }

  /** Adds the expressions of a task's url. Returns null if no values are inserted into it. */
  static @Nullable Supplier<UrlTemplate> add(
      String type, List<Expr.Entry> params, Expressions expressions) {
    if (isHttp(type)) {
      for (Expr.Entry param : params) {
        if (param.key().equals(PARAMETER) && param.value() instanceof Expr.Template template) {
          List<Kind> kinds = kinds(template.parts());
          List<Supplier<CompiledExpression>> parts =
              template.parts().stream().map(expressions::add).toList();
          return () -> new UrlTemplate(parts.stream().map(Supplier::get).toList(), kinds);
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

  /** Returns the input of a task, with the encoding of the current engine level in its URL. */
  static Binding input(PlanNode.RunTask task, EntryContext context) {
    UrlTemplate template = task.url();
    EngineFeature encoding =
        task.type().equals(REQUEST)
            ? EngineFeature.URL_ENCODING_OF_REQUESTS
            : EngineFeature.URL_ENCODING;
    if (template == null || !context.has(encoding)) {
      return task.input();
    }
    boolean protects = context.has(EngineFeature.URL_PATH_PROTECTION);
    return task.input().with(PARAMETER, scope -> template.evaluate(scope, protects));
  }

  /** Fails a task that has become ready if a value adds a dot segment to its URL. */
  static void check(InstanceDraft instance, int ordinal) {
    UrlTemplate template = instance.plan.node(ordinal).task().url();
    if (template == null || !instance.context.has(EngineFeature.URL_PATH_PROTECTION)) {
      return;
    }
    Url url = template.join(instance.scope(), true);
    String dots = url == null ? null : url.dotSegment();
    if (dots != null) {
      String message =
          "a value in 'url' adds the segment '"
              + dots
              + "' to the path, which would lead to another"
              + " address; the request was not sent. Correct the value";
      Event.Failure cause = new Event.Failure(TaskError.BAD_INPUT.code(), message);
      instance.decision.followUps.add(new FollowUp.Fail(instance.id(), ordinal, cause));
    }
  }

  private Value evaluate(Scope scope, boolean protects) {
    Url url = join(scope, protects);
    // Tasks that were ready before the engine level was raised have not passed check().
    return url == null || (protects && url.dotSegment() != null)
        ? Value.Missing.MISSING
        : new Value.Text(url.text());
  }

  /** Inserts the values. Returns null if one of them is missing. */
  private @Nullable Url join(Scope scope, boolean protects) {
    String[] texts = new String[parts.size()];
    for (int i = 0; i < texts.length; i++) {
      if (!(Functions.text(parts.get(i).evaluate(scope)) instanceof Value.Text(var text))) {
        return null;
      }
      texts[i] = kinds.get(i) == Kind.ENCODED ? encode(text) : text;
    }
    StringBuilder url = new StringBuilder();
    BitSet values = new BitSet();
    for (int i = 0; i < texts.length; i++) {
      int start = url.length();
      String after = i + 1 < texts.length ? texts[i + 1] : "";
      boolean oneSegment =
          protects && kinds.get(i) == Kind.ENCODED && isInsidePath(url.toString(), after);
      url.append(oneSegment ? texts[i].replace("/", "%2F").replace("\\", "%5C") : texts[i]);
      if (kinds.get(i) != Kind.LITERAL) {
        values.set(start, url.length() + 1);
      }
    }
    return new Url(url.toString(), values);
  }

  /**
   * Returns whether a slash in a value would move the text after it within the path, or into it. A
   * value at the end of the host can begin the path, as in <code>"${base}${path}?page=1"</code>.
   */
  private static boolean isInsidePath(String before, String after) {
    if (pathEnd(before) < before.length()) {
      return false;
    }
    int host = before.indexOf("//");
    boolean inPath = before.indexOf('/', host < 0 ? 0 : host + 2) >= 0;
    return inPath || !(after.startsWith("/") || after.startsWith("?"));
  }

  private static int pathEnd(String url) {
    int end = 0;
    while (end < url.length() && url.charAt(end) != '?' && url.charAt(end) != '#') {
      end++;
    }
    return end;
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
