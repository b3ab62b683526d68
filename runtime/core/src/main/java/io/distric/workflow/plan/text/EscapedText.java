package io.distric.workflow.plan.text;

import io.distric.dsl.text.Place;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Joins the pieces of one text, and escapes each value for its place. */
final class EscapedText {

  private static final HexFormat HEX = HexFormat.of().withUpperCase().withPrefix("%");
  private static final Pattern IN_HOST = Pattern.compile("[\\p{L}\\w.:\\[\\]-]*");
  private static final Pattern IN_CODE = Pattern.compile("[\\w.:+-]+");

  /** A link with one of these schemes, or with none, runs no script. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?is)\\s*(?:https?|mailto|tel|sms|cid):.*|data:image/.*|[^:/?#]*(?:[/?#].*)?");

  /** The origin of a piece. */
  enum Kind {
    WRITTEN,
    VALUE,
    /** A value in {@code escape_xml}. */
    ESCAPED,
    /** A value in {@code raw}, or one that is the whole text. */
    RAW
  }

  /**
   * A part of the text.
   *
   * @param unescaped the text before {@code escape_xml}
   */
  record Piece(Kind kind, String text, String unescaped) {}

  private final EscapingPlan plan;
  private final StringBuilder text = new StringBuilder();
  private @Nullable String fault;

  EscapedText(EscapingPlan plan, List<Piece> pieces) {
    this.plan = plan;
    TextFormat format = plan.format();
    BitSet values = new BitSet();
    BitSet empty = new BitSet();
    String open = "";
    for (int i = 0; i < pieces.size(); i++) {
      Piece piece = pieces.get(i);
      String next = i + 1 < pieces.size() ? pieces.get(i + 1).text() : "";
      boolean isValue = piece.kind() == Kind.VALUE || piece.kind() == Kind.ESCAPED;
      String added = isValue ? escape(piece, format.place(open), next) : piece.text();
      int start = text.length();
      text.append(added);
      open = format.open(open + added);
      if (piece.kind() != Kind.WRITTEN) {
        values.set(start, text.length() + 1);
        empty.set(start, added.isEmpty());
      }
    }
    if (format == TextFormat.URL && fault == null) {
      fault = new JoinedUrl(text(), values, empty).fault(plan.name(), JoinedUrl.Protection.DECODED);
    }
  }

  String text() {
    return text.toString();
  }

  /** Returns the message for the first value that cannot be inserted, or null. */
  @Nullable String fault() {
    return fault;
  }

  void refuse(String predicate) {
    if (fault == null) {
      fault = "nothing was sent, because a value in '" + plan.name() + "' " + predicate;
    }
  }

  private String escape(Piece piece, Place place, String next) {
    String value = piece.text();
    return switch (plan.format()) {
      case URL -> inUrl(value, place, next);
      case HTML -> inHtml(piece, place, next);
      case MQTT_TOPIC -> inTopic(value, "/+#");
      case KAFKA_TOPIC -> inTopic(value, plan.hasDots() ? "." : "");
      case HEADER ->
          place == Place.TEXT ? value : without(value, place == Place.QUOTED ? "\"\\" : "\";,");
      case XML, JSON, FORM, GRAPHQL, SQL, OTHER ->
          throw new IllegalStateException("no plan escapes values in " + plan.format());
    };
  }

  /** Only a stored workflow can have a value before the end of the host. It is not escaped. */
  private String inUrl(String value, Place place, String next) {
    if (place == Place.HOST) {
      boolean endsHost = endsHost(value) && (next.isEmpty() || endsHost(next));
      if (!endsHost && !IN_HOST.matcher(value).matches()) {
        refuse("is no part of a host name. Correct the value");
      }
    }
    String separators = plan.hasCommas() ? "%?#&+;," : "%?#&+;";
    return switch (place) {
      case PATH -> encode(value, separators + "/\\");
      case NAME -> encode(value, separators + "=[]");
      case PARAMETER -> encode(value, separators);
      case START, HOST, QUOTED, CODE, CDATA, TEXT -> value;
    };
  }

  private static boolean endsHost(String text) {
    return text.startsWith("/") || text.startsWith("?");
  }

  /** The HTTP task encodes other characters that a URL must not contain, but strips white space. */
  private static String encode(String value, String separators) {
    StringBuilder encoded = new StringBuilder();
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (separators.indexOf(c) >= 0 || c <= ' ' || Character.isWhitespace(c)) {
        encoded.append(HEX.formatHex(String.valueOf(c).getBytes(StandardCharsets.UTF_8)));
      } else {
        encoded.append(c);
      }
    }
    return encoded.toString();
  }

  private String inHtml(Piece piece, Place place, String next) {
    String value = piece.unescaped();
    if (place == Place.START && !LINK.matcher(value + next).matches()) {
      refuse("begins a link with a scheme that can run a script. Correct the value");
    } else if (place == Place.CODE && !IN_CODE.matcher(value).matches()) {
      refuse("stands in a tag, script or style, and is not one word. Correct the value");
    }
    if (piece.kind() == Kind.ESCAPED && !place.isInUrl()) {
      return piece.text();
    }
    Value[] arguments = {new Value.Text(inUrl(value, place, next))};
    if (Builtin.ESCAPE_XML.apply(Value.Missing.MISSING, arguments)
        instanceof Value.Text(var safe)) {
      return safe;
    }
    refuse("is too long to be escaped. Shorten the value");
    return "";
  }

  private String inTopic(String value, String separators) {
    if (value.isEmpty()) {
      refuse("is empty, which would lead to another topic. Correct the value");
    }
    return without(value, separators);
  }

  private String without(String value, String separators) {
    for (int i = 0; i < separators.length(); i++) {
      if (value.indexOf(separators.charAt(i)) >= 0) {
        refuse(
            "contains the separator '"
                + separators.charAt(i)
                + "'. Correct the value, or put it into raw(…) to allow this");
      }
    }
    return value;
  }
}
