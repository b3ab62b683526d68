package io.distric.dsl.read.dmn;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/** A position in a FEEL text. Names can contain spaces, so the parser asks for each token. */
final class FeelText {
  private static final Pattern NUMBER =
      Pattern.compile("([0-9]{1,100}(\\.[0-9]{1,100})?|\\.[0-9]{1,100})([eE][+-]?[0-9]{1,3})?");
  private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{4}");
  private static final int SHOWN_MAX = 30;

  private final String text;
  private int at;
  private boolean hasComments;

  FeelText(String text) {
    this.text = text;
  }

  int position() {
    return at;
  }

  void reset(int position) {
    at = position;
  }

  boolean atEnd() {
    do {
      at = afterSpaces(at);
    } while (skipComment());
    return at == text.length();
  }

  /** Skips a comment, if one is next. */
  private boolean skipComment() {
    String close = text.startsWith("//", at) ? "\n" : "*/";
    if (!text.startsWith("//", at) && !text.startsWith("/*", at)) {
      return false;
    }
    int end = text.indexOf(close, at + 2);
    if (end < 0 && close.equals("*/")) {
      return false;
    }
    at = end < 0 ? text.length() : end + close.length();
    hasComments = true;
    return true;
  }

  boolean hasComments() {
    return hasComments;
  }

  private int afterSpaces(int from) {
    int end = from;
    while (end < text.length() && isSpace(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isSpace(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  boolean sees(String token) {
    return !atEnd() && end(token) >= 0;
  }

  /** Whether an interval is next, and not a list or an expression in parentheses. */
  boolean seesInterval() {
    if (!sees("(") && !sees("[")) {
      return sees("]");
    }
    int depth = 0;
    boolean inString = false;
    for (int i = at + 1; i < text.length() && depth >= 0; i++) {
      char next = text.charAt(i);
      if (inString) {
        inString = next != '"';
        i += next == '\\' ? 1 : 0;
      } else if (depth == 0 && (next == ',' || text.startsWith("..", i))) {
        return next != ',';
      } else {
        inString = next == '"';
        depth += ("([{".indexOf(next) >= 0 ? 1 : 0) - (")]}".indexOf(next) >= 0 ? 1 : 0);
      }
    }
    return false;
  }

  /** Takes a symbol, a keyword or a name, if it is next. */
  boolean take(String token) {
    if (!sees(token)) {
      return false;
    }
    at = end(token);
    return true;
  }

  /** Returns the position after a token, or -1. Any spaces match the spaces in a name. */
  private int end(String token) {
    int end = at;
    for (int i = 0; i < token.length(); i++) {
      if (isSpace(token.charAt(i))) {
        end = afterSpaces(end);
        if (end == 0 || !isSpace(text.charAt(end - 1))) {
          return -1;
        }
      } else if (end == text.length() || text.charAt(end++) != token.charAt(i)) {
        return -1;
      }
    }
    boolean splitsWord = end > at && isNamePart(end - 1) && isNamePart(end);
    return end == at || splitsWord ? -1 : end;
  }

  private boolean isNamePart(int position) {
    return position < text.length()
        && (Character.isLetterOrDigit(text.charAt(position)) || text.charAt(position) == '_');
  }

  void expect(String token) throws DmnRefusal {
    if (!take(token)) {
      throw unexpected();
    }
  }

  /** Takes the longest of some names. */
  Optional<String> name(Collection<String> known) {
    Optional<String> longest =
        known.stream().filter(this::sees).max(Comparator.comparingInt(this::end));
    longest.ifPresent(this::take);
    return longest;
  }

  /** Takes a name without spaces. */
  String word() throws DmnRefusal {
    if (atEnd() || !isNamePart(at) || Character.isDigit(text.charAt(at))) {
      throw unexpected();
    }
    int start = at;
    while (isNamePart(at)) {
      at++;
    }
    return text.substring(start, at);
  }

  /** Takes all characters before a symbol, and the symbol. */
  String until(char symbol) throws DmnRefusal {
    int end = text.indexOf(symbol, at);
    if (end < 0) {
      throw unexpected();
    }
    String taken = text.substring(at, end).strip();
    at = end + 1;
    return taken;
  }

  /** Takes a number or a string. */
  Optional<Value> literal() throws DmnRefusal {
    if (take("\"")) {
      return Optional.of(new Value.Text(string()));
    }
    var digits = NUMBER.matcher(text).region(at, text.length());
    if (!digits.lookingAt()) {
      return Optional.empty();
    }
    Value number = Arithmetic.number(new BigDecimal(digits.group(), MathContext.DECIMAL128));
    if (!(number instanceof Value.Num)) {
      throw unexpected();
    }
    at = digits.end();
    return Optional.of(number);
  }

  private String string() throws DmnRefusal {
    StringBuilder value = new StringBuilder();
    while (at < text.length() && text.charAt(at) != '"') {
      char next = text.charAt(at++);
      value.append(next == '\\' ? escaped() : next);
    }
    if (value.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE)) {
      throw DmnRefusal.invalid("a string has half of a surrogate pair", "write the character");
    }
    expect("\"");
    return value.toString();
  }

  private char escaped() throws DmnRefusal {
    if (text.startsWith("u", at) && HEX.matcher(text).region(at + 1, text.length()).lookingAt()) {
      at += 5;
      return (char) HexFormat.fromHexDigits(text, at - 4, at);
    }
    int known = at < text.length() ? "\"'\\nrt".indexOf(text.charAt(at)) : -1;
    if (known < 0) {
      at--;
      throw unexpected();
    }
    at++;
    return "\"'\\\n\r\t".charAt(known);
  }

  DmnRefusal unexpected() {
    String hint = "docs/reference/dmn.md lists the FEEL that can be used";
    if (atEnd()) {
      return DmnRefusal.invalid("the expression is incomplete", hint);
    }
    String rest = text.substring(at, Math.min(text.length(), at + SHOWN_MAX));
    return DmnRefusal.unsupported("'" + rest + "' at character " + (at + 1), hint);
  }
}
