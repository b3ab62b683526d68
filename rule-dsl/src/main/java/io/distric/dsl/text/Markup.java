package io.distric.dsl.text;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds places in HTML and XML. A comment counts as markup, because mail programs read some. */
final class Markup {
  private static final String CDATA = "<![CDATA[";

  /** A tag up to its end, or up to an attribute whose quote is not closed. */
  private static final String TAG = "<(?:[^>=]|=\\s*+(?:\"[^\"]*+\"|'[^']*+'|(?![\"'])))*+";

  private static final String COMPLETE =
      "[^<]++|<(?=[^\\p{L}_/!?])|<!--|<!\\[CDATA\\[.*?]]>|(?!<!\\[CDATA\\[)";
  private static final Pattern IN_XML = Pattern.compile("(?s)" + COMPLETE + TAG + ">");
  private static final Pattern IN_HTML =
      Pattern.compile(
          "(?si)<(script|style)\\b.*?</\\1\\s*>|"
              + COMPLETE
              + "(?!<(?:script|style)\\b)"
              + TAG
              + ">");
  private static final Pattern ATTRIBUTE = Pattern.compile("(?s)(" + TAG + ")=\\s*[\"'](.*)");
  private static final Pattern BEFORE_NAME = Pattern.compile("(?s).*[\\s\"'/:]");

  private static final Set<String> LINKS =
      Set.of("href", "src", "srcset", "action", "formaction", "background", "poster", "cite");

  private Markup() {}

  /** Returns the tag, script, style or CDATA section that a text leaves open; else nothing. */
  static String open(String text, boolean isHtml) {
    Matcher complete = (isHtml ? IN_HTML : IN_XML).matcher(text);
    int at = 0;
    while (complete.region(at, text.length()).lookingAt()) {
      at = complete.end();
    }
    return text.substring(at);
  }

  static Place place(String open, boolean isHtml) {
    if (open.startsWith(CDATA)) {
      return Place.CDATA;
    }
    Matcher attribute = ATTRIBUTE.matcher(open);
    if (!attribute.matches()) {
      return Place.CODE;
    }
    if (!isHtml) {
      return Place.TEXT;
    }
    String name =
        BEFORE_NAME.matcher(attribute.group(1).strip()).replaceFirst("").toLowerCase(Locale.ROOT);
    String value = attribute.group(2);
    if (LINKS.contains(name)) {
      return value.strip().toLowerCase(Locale.ROOT).startsWith("javascript:")
          ? Place.CODE
          : TextFormat.URL.place(TextFormat.URL.open(value));
    }
    return name.startsWith("on") || name.equals("style") || name.equals("srcdoc")
        ? Place.CODE
        : Place.TEXT;
  }
}
