package io.distric.dsl.value;

import io.distric.dsl.value.PatternNode.Chars;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses patterns that RE2/J accepts. It supports the usual syntax, but not Unicode classes,
 * classes with characters beyond ASCII, word boundaries, or flags other than {@code (?i)}.
 */
final class PatternParser {

  private static final Chars DIGITS = Chars.range('0', '9');
  private static final Chars WORDS =
      DIGITS.or(Chars.range('a', 'z')).or(Chars.range('A', 'Z')).or(Chars.of('_'));
  private static final Chars SPACES =
      Chars.of(' ').or(Chars.of('\t')).or(Chars.of('\n')).or(Chars.of('\f')).or(Chars.of('\r'));
  private static final PatternNode NOTHING = new PatternNode.Sequence(List.of());
  private static final int DEPTH_MAX = 50;
  private static final int TIMES_MAX = 200;

  private final String source;

  /** Whether the tree may match more texts than the pattern. */
  private final boolean loose;

  private int at;
  private int depth;

  /** Whether upper and lower case are equal, which {@code (?i)} sets until the end of its group. */
  private boolean folds;

  private PatternParser(String source, boolean loose) {
    this.loose = loose;
    this.source = source;
  }

  /** Thrown for syntax that is not supported. */
  private static final class Unsupported extends Exception {
    private static final long serialVersionUID = 1;

    Unsupported() {
      super(null, null, false, false);
    }
  }

  /** Returns the syntax tree of a pattern; empty if the syntax is not supported. */
  static Optional<PatternNode> parse(String source) {
    return parse(source, false);
  }

  /** Returns a tree that matches at least the texts of a pattern, for more kinds of patterns. */
  static Optional<PatternNode> parseLoosely(String source) {
    return parse(source, true);
  }

  private static Optional<PatternNode> parse(String source, boolean loose) {
    PatternParser parser = new PatternParser(source, loose);
    try {
      PatternNode tree = parser.choice();
      return parser.at == source.length() ? Optional.of(tree) : Optional.empty();
    } catch (Unsupported e) {
      return Optional.empty();
    }
  }

  private boolean isNext(char wanted) {
    return at < source.length() && source.charAt(at) == wanted;
  }

  private char next() throws Unsupported {
    if (at == source.length() || source.charAt(at) > 126) {
      throw new Unsupported();
    }
    return source.charAt(at++);
  }

  private PatternNode choice() throws Unsupported {
    if (++depth > DEPTH_MAX) {
      throw new Unsupported();
    }
    List<PatternNode> parts = new ArrayList<>(List.of(sequence()));
    while (isNext('|')) {
      at++;
      parts.add(sequence());
    }
    depth--;
    return parts.size() == 1 ? parts.getFirst() : new PatternNode.Choice(parts);
  }

  private PatternNode sequence() throws Unsupported {
    List<PatternNode> parts = new ArrayList<>();
    while (at < source.length() && !isNext('|') && !isNext(')')) {
      PatternNode part = repeated(isNonAsciiNext() ? nonAscii() : atom());
      if (!part.equals(NOTHING)) {
        parts.add(part);
      }
    }
    return new PatternNode.Sequence(parts);
  }

  private PatternNode atom() throws Unsupported {
    char c = next();
    return switch (c) {
      case '^' -> new PatternNode.Start();
      case '$' -> new PatternNode.End();
      case '.' -> Chars.of('\n').not();
      case '[' -> charClass();
      case '(' -> group();
      case '\\' ->
          loose && (isNext('b') || isNext('B') || isNext('p') || isNext('P'))
              ? loosely()
              : inCase(escaped());
      case '*', '+', '?', '{' -> throw new Unsupported();
      default -> inCase(Chars.of(c));
    };
  }

  private boolean isNonAsciiNext() {
    return at < source.length() && source.charAt(at) > 127;
  }

  private PatternNode nonAscii() throws Unsupported {
    int c = source.codePointAt(at);
    if (c <= Character.MAX_VALUE && Character.isSurrogate((char) c)) {
      throw new Unsupported();
    }
    at += Character.charCount(c);
    if (!folds) {
      return new PatternNode.NonAscii(Character.toString(c));
    }
    List<String> variants = CaseVariants.of(c);
    if (variants.isEmpty()) {
      throw new Unsupported();
    }
    return new PatternNode.Choice(
        variants.stream()
            .<PatternNode>map(
                one ->
                    one.charAt(0) < 128 ? Chars.of(one.charAt(0)) : new PatternNode.NonAscii(one))
            .toList());
  }

  /** Reads a word boundary or a Unicode class as something that matches more texts. */
  private PatternNode loosely() throws Unsupported {
    char kind = next();
    if (kind == 'b' || kind == 'B') {
      return NOTHING;
    }
    if (next() == '{') {
      at = source.indexOf('}', at) + 1;
    }
    return new Chars(0, 0, false).not();
  }

  /** Adds the other case if case is ignored. "k" then includes the Kelvin sign, "s" the long s. */
  private PatternNode inCase(Chars chars) {
    Chars both = folds ? chars.folded() : chars;
    if (!folds || both.beyond()) {
      return both;
    }
    List<PatternNode> all = new ArrayList<>(List.of(both));
    if (both.has('k')) {
      all.add(new PatternNode.NonAscii("\u212a"));
    }
    if (both.has('s')) {
      all.add(new PatternNode.NonAscii("\u017f"));
    }
    return all.size() == 1 ? both : new PatternNode.Choice(all);
  }

  private PatternNode group() throws Unsupported {
    boolean before = folds;
    if (isNext('?')) {
      at++;
      char c = next();
      if (c == 'i') {
        folds = true;
        c = next();
        if (c == ')') {
          // RE2 would repeat the expression before the flag.
          if (isRepeatNext()) {
            throw new Unsupported();
          }
          return NOTHING;
        }
      }
      if (c != ':') {
        throw new Unsupported();
      }
    }
    PatternNode inner = choice();
    if (next() != ')') {
      throw new Unsupported();
    }
    folds = before;
    return inner;
  }

  private Chars escaped() throws Unsupported {
    char c = next();
    return switch (c) {
      case 'd' -> DIGITS;
      case 'D' -> DIGITS.not();
      case 'w' -> WORDS;
      case 'W' -> otherThan(WORDS);
      case 's' -> SPACES;
      case 'S' -> SPACES.not();
      default -> {
        if (c <= ' ' || WORDS.has(c)) {
          throw new Unsupported();
        }
        yield Chars.of(c);
      }
    };
  }

  /**
   * Negates a class. Classes with "k" or "s" are refused if case is ignored, because these letters
   * have variants beyond ASCII.
   */
  private Chars otherThan(Chars chars) throws Unsupported {
    Chars both = folds ? chars.folded() : chars;
    if (folds && (both.has('k') || both.has('s'))) {
      throw new Unsupported();
    }
    return both.not();
  }

  private PatternNode charClass() throws Unsupported {
    boolean negated = isNext('^');
    at += negated ? 1 : 0;
    Chars all = new Chars(0, 0, false);
    boolean first = true;
    while (first || !isNext(']')) {
      first = false;
      all = all.or(member());
    }
    at++;
    return negated ? otherThan(all) : inCase(all);
  }

  private Chars member() throws Unsupported {
    char c = next();
    if (c == '[' || c == ']') {
      throw new Unsupported();
    }
    if (c == '\\') {
      Chars escaped = escaped();
      if (isNext('-')) {
        throw new Unsupported();
      }
      return escaped;
    }
    if (!isNext('-')) {
      return Chars.of(c);
    }
    at++;
    if (isNext(']')) {
      return Chars.of(c).or(Chars.of('-'));
    }
    char last = next();
    if (last == '\\' || last == '[' || last < c) {
      throw new Unsupported();
    }
    return Chars.range(c, last);
  }

  private boolean isRepeatNext() {
    return isNext('*') || isNext('+') || isNext('?') || isNext('{');
  }

  private PatternNode repeated(PatternNode part) throws Unsupported {
    PatternNode repeat = part;
    if (isRepeatNext()) {
      repeat =
          switch (next()) {
            case '*' -> new PatternNode.Repeat(part, 0, PatternNode.ENDLESS);
            case '+' -> new PatternNode.Repeat(part, 1, PatternNode.ENDLESS);
            case '?' -> new PatternNode.Repeat(part, 0, 1);
            default -> counted(part);
          };
      // Lazy repetition changes which match is found, but not whether there is one.
      at += isNext('?') ? 1 : 0;
      if (isRepeatNext()) {
        throw new Unsupported();
      }
    }
    return repeat;
  }

  private PatternNode counted(PatternNode part) throws Unsupported {
    int least = number();
    int most = least;
    if (isNext(',')) {
      at++;
      most = isNext('}') ? PatternNode.ENDLESS : number();
    }
    if (next() != '}' || most < least) {
      throw new Unsupported();
    }
    return new PatternNode.Repeat(part, least, most);
  }

  private int number() throws Unsupported {
    int from = at;
    int sum = 0;
    while (at < source.length() && source.charAt(at) >= '0' && source.charAt(at) <= '9') {
      sum = Math.min(TIMES_MAX + 1, sum * 10 + source.charAt(at++) - '0');
    }
    // RE2 reads numbers with a leading zero as text.
    if (at == from || sum > TIMES_MAX || at > from + 1 && source.charAt(from) == '0') {
      throw new Unsupported();
    }
    return sum;
  }
}
