package io.distric.dsl.print;

import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Prints values as YAML in block style, with an indent of two spaces. */
public final class YamlText {

  /** The keys below which a plain text is a constant, and a field needs {@code ref}. */
  public static final Set<String> KEYS_OF_VALUES =
      Set.of(
          "params",
          "output",
          "state",
          "labels",
          "show",
          "payload",
          "start",
          "key",
          "idempotency_key");

  private static final Pattern PATH_IN_WORKFLOW =
      Pattern.compile("(input|message)\\.[\\w.]+|\\w+\\.result(\\.[\\w.]+)?");

  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z_]([A-Za-z0-9_ ./()-]*[A-Za-z0-9_)])?");

  /** Texts that need quotes, because parsers of YAML 1.1 or 1.2 read them as null or a boolean. */
  private static final Set<String> NO_TEXTS =
      Set.of("null", "true", "false", "yes", "no", "on", "off", "y", "n");

  private final StringBuilder out = new StringBuilder();
  private final CommentsByPath places;

  private YamlText(CommentsByPath places) {
    this.places = places;
  }

  /** Prints a value that consists of texts, numbers, booleans, nulls, lists and maps. */
  public static String of(Value value) {
    return of(value, CommentsByPath.NONE);
  }

  static String of(Value value, CommentsByPath places) {
    YamlText text = new YamlText(places);
    if (JsonText.isBlock(value)) {
      text.block(value, "", 0, false);
    } else {
      text.out.append(inline(value)).append('\n');
    }
    text.comment(places.before("end"), 0);
    return text.out.toString();
  }

  private void comment(List<String> lines, int indent) {
    for (String line : lines) {
      out.repeat(" ", indent).append(line.isEmpty() ? "#" : "# ").append(line).append('\n');
    }
  }

  /** Prints a map or a list. Its first line can follow a dash. */
  private void block(Value value, String path, int indent, boolean begun) {
    boolean behindDash = begun;
    if (value instanceof Value.Items(List<Value> elements)) {
      for (int i = 0; i < elements.size(); i++) {
        entry("-", elements.get(i), path + "/" + i, indent, behindDash);
        behindDash = false;
      }
    } else if (value instanceof Value.Fields map) {
      for (Map.Entry<String, Value> entry : map.fields().entrySet()) {
        String below = CommentsByPath.below(path, entry.getKey());
        entry(key(entry.getKey()) + ":", entry.getValue(), below, indent, behindDash);
        behindDash = false;
      }
    }
  }

  /** Prints a dash or a key, and its value. */
  private void entry(String head, Value value, String path, int indent, boolean begun) {
    if (!begun) {
      comment(places.before(path), indent);
      out.repeat(" ", indent);
    }
    out.append(head);
    boolean dash = head.equals("-");
    if (JsonText.isBlock(value)) {
      out.append(dash ? ' ' : '\n');
      block(value, path, indent + 2, dash);
    } else {
      out.append(' ').append(inline(value, path)).append('\n');
    }
  }

  /** Quotes tell the reader that a constant which looks like a field is meant as a text. */
  private static String inline(Value value, String path) {
    String printed = inline(value);
    List<String> keys = List.of(path.split("/", -1));
    boolean looksLikeField =
        value instanceof Value.Text(String text)
            && printed.equals(text)
            && (text.equals(keys.getLast()) || PATH_IN_WORKFLOW.matcher(text).matches())
            && !List.of("ref", "expr").contains(keys.getLast())
            && keys.stream().anyMatch(KEYS_OF_VALUES::contains);
    return looksLikeField ? "'" + printed + "'" : printed;
  }

  private static String inline(Value value) {
    return switch (value) {
      case Value.Null _ -> "null";
      case Value.Bool bool -> Boolean.toString(bool.value());
      case Value.Num number -> ExpressionPrinter.number(number.value());
      case Value.Text text -> scalar(text.value());
      case Value.Items _ -> "[]";
      case Value.Fields _ -> "{}";
      case Value.Missing _, Value.Time _, Value.Length _ ->
          throw new IllegalArgumentException(
              "internal error: YAML cannot contain the value " + value);
    };
  }

  /** Prints a key. The key {@code on} of rules has no quotes. */
  public static String key(String text) {
    return text.equals("on") ? text : scalar(text);
  }

  /** Prints a text on one line, in quotes if YAML would not read it as a text. */
  public static String scalar(String text) {
    if (PLAIN.matcher(text).matches() && !NO_TEXTS.contains(text.toLowerCase(Locale.ROOT))) {
      return text;
    }
    boolean single = text.chars().allMatch(c -> c >= ' ' && c < 0x7f && c != '\'');
    return single ? "'" + text + "'" : quoted(text);
  }

  private static String quoted(String text) {
    StringBuilder out = new StringBuilder("\"");
    text.codePoints().forEach(c -> character(c, out));
    return out.append('"').toString();
  }

  private static void character(int c, StringBuilder out) {
    boolean printable =
        (c >= ' ' && c < 0x7f) || (c >= 0xa0 && c < 0x2028) || (c > 0x2029 && c < 0xd800);
    switch (c) {
      case '"' -> out.append("\\\"");
      case '\\' -> out.append("\\\\");
      case '\n' -> out.append("\\n");
      case '\t' -> out.append("\\t");
      case '\r' -> out.append("\\r");
      default -> {
        if (printable) {
          out.appendCodePoint(c);
        } else {
          out.append(c > 0xffff ? "\\U%08x".formatted(c) : "\\u%04x".formatted(c));
        }
      }
    }
  }
}
