package io.distric.dsl.value;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A pattern in RE2 syntax. It can match anywhere in a text unless it is anchored. Patterns without
 * special characters are compared as plain texts.
 */
public final class TextPattern {

  /** Maximum depth of groups. The library overflows the stack with some thousands. */
  private static final int DEPTH_MAX = 1_000;

  private static final String META = "\\.+*?()|[]{}^$";

  private final String source;
  private final @Nullable Pattern machine;
  private final String literal;
  private final boolean fromStart;
  private final boolean toEnd;
  private final byte[] utf8;

  /** Created on first use. Null before that, or if the pattern is not supported. */
  private volatile @Nullable PatternAutomaton automaton;

  private volatile boolean isAutomatonBuilt;

  private TextPattern(String source, Pattern machine) {
    this.source = source;
    this.fromStart = source.startsWith("^");
    this.toEnd = source.length() > (fromStart ? 1 : 0) && source.endsWith("$");
    String middle = source.substring(fromStart ? 1 : 0, source.length() - (toEnd ? 1 : 0));
    boolean plain = middle.chars().noneMatch(c -> META.indexOf(c) >= 0);
    this.literal = plain ? middle : "";
    this.machine = plain ? null : machine;
    this.utf8 = literal.getBytes(StandardCharsets.UTF_8);
  }

  /** Compiles a pattern; empty if its syntax is invalid. */
  public static Optional<TextPattern> compile(String source) {
    if (isTooDeep(source)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new TextPattern(source, Pattern.compile(source)));
    } catch (PatternSyntaxException e) {
      return Optional.empty();
    }
  }

  /** Returns why RE2 cannot read a pattern; empty if the pattern is valid. */
  public static Optional<String> fault(String source) {
    if (isTooDeep(source)) {
      return Optional.of("groups are nested deeper than " + DEPTH_MAX);
    }
    try {
      Pattern.compile(source);
      return Optional.empty();
    } catch (PatternSyntaxException e) {
      return Optional.of(e.getDescription());
    }
  }

  private static boolean isTooDeep(String source) {
    int depth = 0;
    boolean inClass = false;
    for (int at = 0; at < source.length() && depth <= DEPTH_MAX; at++) {
      switch (source.charAt(at)) {
        case '\\' -> at++;
        case '[' -> inClass = true;
        case ']' -> inClass = false;
        case '(' -> depth += inClass ? 0 : 1;
        case ')' -> depth = inClass ? depth : Math.max(0, depth - 1);
        default -> {}
      }
    }
    return depth > DEPTH_MAX;
  }

  public String source() {
    return source;
  }

  public boolean isFoundIn(String text) {
    if (machine != null) {
      return machine.matcher(text).find();
    }
    if (fromStart) {
      return toEnd ? text.equals(literal) : text.startsWith(literal);
    }
    return toEnd ? text.endsWith(literal) : text.contains(literal);
  }

  /** Returns the text that a pattern without special characters finds; empty for other patterns. */
  public String literal() {
    return literal;
  }

  /** Whether the pattern starts with {@code ^}. */
  public boolean isFromStart() {
    return fromStart;
  }

  /** Whether the pattern ends with {@code $}. */
  public boolean isToEnd() {
    return toEnd;
  }

  /** Whether the pattern is a plain text, except for anchors. */
  public boolean isLiteral() {
    return machine == null;
  }

  /** Whether the pattern is found in a UTF-8 text. */
  public boolean isFoundIn(byte[] bytes, int from, int to) {
    if (machine == null) {
      return isLiteralIn(bytes, from, to);
    }
    if (!isAutomatonBuilt) {
      // Two threads may create it at the same time, with the same result.
      automaton = PatternAutomaton.of(source).orElse(null);
      isAutomatonBuilt = true;
    }
    PatternAutomaton made = automaton;
    return made == null
        ? isFoundIn(new String(bytes, from, to - from, StandardCharsets.UTF_8))
        : made.isFoundIn(bytes, from, to);
  }

  private boolean isLiteralIn(byte[] bytes, int from, int to) {
    if (fromStart) {
      return (!toEnd || to - from == utf8.length) && Utf8.startsWith(bytes, from, to, utf8);
    }
    return toEnd ? Utf8.endsWith(bytes, from, to, utf8) : Utf8.contains(bytes, from, to, utf8);
  }

  /** Returns a prefix of all matching texts; empty if none is known. */
  String head() {
    if (source.contains("(?") || source.contains("\\Q")) {
      // In "ab(?i)*" and "ab\Q\E*", the star applies to "b", which can then be missing.
      return "";
    }
    int depth = 0;
    boolean isPlainSoFar = true;
    for (int i = 0; i < source.length(); i++) {
      char c = source.charAt(i);
      // After these, a bracket can be an ordinary character.
      isPlainSoFar &= c != '\\' && c != '[';
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      if (c == '|' && (depth == 0 || !isPlainSoFar)) {
        return "";
      }
    }
    int to = 1;
    while (fromStart && to < source.length() && isPlain(source.charAt(to))) {
      to++;
    }
    if (!fromStart || to == 1) {
      return "";
    }
    // If one of these follows, the last character can be missing.
    boolean counted = to < source.length() && "*?{".indexOf(source.charAt(to)) >= 0;
    return source.substring(1, counted ? to - 1 : to);
  }

  /** Computes the prefilter of the pattern; empty if none is known. */
  public Optional<TextFactors> factors() {
    return PatternParser.parseLoosely(source).flatMap(PatternFactors::of).or(this::factorsOfHead);
  }

  private Optional<TextFactors> factorsOfHead() {
    String head = head();
    return head.isEmpty()
        ? Optional.empty()
        : Optional.of(new TextFactors(TextFactors.Where.START, List.of(head)));
  }

  private static boolean isPlain(char c) {
    return c > ' ' && c < 127 && META.indexOf(c) < 0;
  }

  @Override
  public String toString() {
    return source;
  }
}
