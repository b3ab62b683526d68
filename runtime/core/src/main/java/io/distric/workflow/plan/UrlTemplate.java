package io.distric.workflow.plan;

import io.distric.codec.DotSegment;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.protocol.Partner;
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
 * No value can add an empty segment, {@code .} or {@code ..} to the path.
 *
 * @param parameter {@code url}, or {@code path} for a task with a connection
 * @param parts literal texts and inserted values, in order
 * @param kinds one for each part
 */
public record UrlTemplate(String parameter, List<CompiledExpression> parts, List<Kind> kinds) {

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

  /** Servers also resolve encoded dots, and some ignore parameters after a semicolon. */
  private static final Pattern DOT_SEGMENT =
      Pattern.compile("(?<=[/\\\\])(?:\\.|%2[eE]){1,2}(?=[/\\\\;]|$)");

  /** How far the segments of the path are protected from values. It depends on the engine level. */
  public enum Protection {
    NONE,
    /** In the path as it is sent. */
    AS_SENT,
    /** Also in the path as servers decode it. */
    DECODED
  }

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
   * @param empty positions of empty values
   */
  private record Url(String text, BitSet values, BitSet empty) {

    /** Returns how a value changes the path in a way that is not allowed, or null. */
    @Nullable String fault(Protection protection) {
      if (protection == Protection.NONE) {
        return null;
      }
      String dots = dotSegment();
      if (dots == null && protection == Protection.DECODED) {
        dots = decodedDotSegment();
      }
      if (dots != null) {
        return "adds the segment '" + dots + "' to the path";
      }
      return empty.stream().anyMatch(this::isEmptySegment)
          ? "is empty, and leaves an empty segment in the path"
          : null;
    }

    private boolean isEmptySegment(int at) {
      int end = pathEnd(text);
      return at <= end
          && text.startsWith("/", at - 1)
          && (at == end || text.charAt(at) == '/')
          && hasPath(text.substring(0, at));
    }

    /** Returns a segment {@code .} or {@code ..} to which a value has contributed, or null. */
    private @Nullable String dotSegment() {
      Matcher dots = DOT_SEGMENT.matcher(text).region(0, pathEnd(text));
      while (dots.find()) {
        if (!values.get(dots.start(), dots.end() + 1).isEmpty()) {
          return dots.group();
        }
      }
      return null;
    }

    private @Nullable String decodedDotSegment() {
      for (DotSegment dots : DotSegment.in(text.substring(0, pathEnd(text)))) {
        if (!values.get(dots.start(), dots.end() + 1).isEmpty()) {
          return text.substring(dots.start(), dots.end());
        }
      }
      return null;
    }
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
  static @Nullable Supplier<UrlTemplate> add(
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

  /** Returns an input in which this template computes the URL. */
  public Binding encodeIn(Binding input, Protection protection) {
    return input.with(parameter, scope -> evaluate(scope, protection));
  }

  /** Returns how a value adds a dot segment or an empty one to the path, or null. */
  public @Nullable String fault(Scope scope, Protection protection) {
    Url url = join(scope, true);
    return url == null ? null : url.fault(protection);
  }

  private Value evaluate(Scope scope, Protection protection) {
    Url url = join(scope, protection != Protection.NONE);
    // Tasks that were ready before the engine level was raised were not checked.
    return url == null || url.fault(protection) != null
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
    return new Url(url.toString(), values, empty);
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
    if (!hasPath(before) || pathEnd(before) < before.length() || before.endsWith("/")) {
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
    if (pathEnd(before) < before.length()) {
      return false;
    }
    return hasPath(before) || !(after.startsWith("/") || after.startsWith("?"));
  }

  private static boolean hasPath(String url) {
    int host = url.indexOf("//");
    return url.indexOf('/', host < 0 ? 0 : host + 2) >= 0;
  }

  private static String encodeSlashes(String value) {
    return value.replace("/", "%2F").replace("\\", "%5C");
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
