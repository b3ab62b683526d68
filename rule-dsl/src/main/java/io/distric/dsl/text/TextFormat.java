package io.distric.dsl.text;

import java.util.regex.Pattern;

/**
 * The syntax of a text with values. A reader goes through the text with {@link #open}, and asks for
 * the {@link #place} before each value.
 */
public enum TextFormat {
  URL,
  HTML,
  XML,
  JSON,
  FORM,
  GRAPHQL,
  SQL,
  HEADER,
  MQTT_TOPIC,
  KAFKA_TOPIC,
  /** Another structured content type, such as CSV. */
  OTHER;

  /** Stands for a value whose text is unknown, or has no influence on later places. */
  public static final String VALUE = "0";

  private static final String IN_PATH = "/x";
  private static final String QUOTE = "\"";
  private static final Pattern HAS_PATH =
      Pattern.compile(
          "(?i)(?:mailto|tel|sms|cid|data):|(?:[^/]*:)?//[^/]*/|(?!(?:[^/]*:)?//|[^/]*:/$)[^/]*/");
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\.");

  /** Shortens the beginning of a text to one that gives the same places to all that follows. */
  public String open(String text) {
    return switch (this) {
      case URL -> openUrl(text);
      case HTML, XML -> Markup.open(text, this == HTML);
      case JSON -> isQuoted(text) ? QUOTE : "";
      case HEADER -> (text.contains("=") ? "=" : "") + (isQuoted(text) ? QUOTE : "");
      // The sign of a number would complete the beginning of a comment.
      case SQL -> text.endsWith("-") ? "-" : "";
      case FORM, GRAPHQL, MQTT_TOPIC, KAFKA_TOPIC, OTHER -> "";
    };
  }

  /** Returns the place behind a result of {@link #open}. */
  public Place place(String open) {
    if (open.isEmpty()) {
      return this == URL ? Place.START : Place.TEXT;
    }
    return switch (this) {
      case URL ->
          switch (open) {
            case IN_PATH -> Place.PATH;
            case "?" -> Place.NAME;
            case "?=" -> Place.PARAMETER;
            default -> Place.HOST;
          };
      case HTML, XML -> Markup.place(open, this == HTML);
      case JSON, HEADER -> open.endsWith(QUOTE) ? Place.QUOTED : Place.PARAMETER;
      case SQL, FORM, GRAPHQL, MQTT_TOPIC, KAFKA_TOPIC, OTHER -> Place.CODE;
    };
  }

  private static String openUrl(String text) {
    if (text.contains("?") || text.contains("#")) {
      int parameter = Math.max(text.indexOf('?'), text.lastIndexOf('&'));
      return text.lastIndexOf('=') > Math.max(parameter, text.indexOf('#')) ? "?=" : "?";
    }
    return HAS_PATH.matcher(text).lookingAt() ? IN_PATH : text.stripLeading();
  }

  private static boolean isQuoted(String text) {
    return ESCAPE.matcher(text).replaceAll("").chars().filter(c -> c == '"').count() % 2 == 1;
  }
}
