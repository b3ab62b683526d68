package io.distric.architecture;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds Java, TypeScript and Python code that searches a message, or compares a text with a phrase.
 * It goes by names and literals, and so misses a phrase that is passed through a variable.
 */
final class WordingUses {

  private static final String PHRASE =
      "(?:\"[^\"\\n]*?|'[^'\\n]*?|`[^`\\n]*?)(?:[a-z]{2}:? | [a-z]{2})";
  private static final String TWO_WORDS = "\"[^\"\\n]*[a-z]{2} [a-z]{2}";
  private static final String MESSAGE =
      "\\b(?:get\\w*Message|message|details?|reason|refusal|problem|why|what|hint|advice)[()?]*";
  private static final String SEARCH =
      "contains|includes|starts[wW]ith|ends[wW]ith|indexOf|lastIndexOf|matches|match";

  private static final Pattern CALL =
      Pattern.compile(
          "\\.(?:(?<search>"
              + SEARCH
              + ")|(?<pattern>matcher|test|exec|search)|equals|replace\\w*)\\(\\s*");
  private static final Pattern ON_MESSAGE = Pattern.compile(MESSAGE + "\\s*$");
  private static final Pattern WITH_MESSAGE = Pattern.compile("[\\w.()]*" + MESSAGE + "\\)");
  private static final Pattern WITH_PHRASE =
      Pattern.compile(PHRASE + "|/[^/\\n]*[a-z]{2} [a-z]{2}");
  private static final Pattern WITH_CONSTANT = Pattern.compile("(\\w+\\.)?[A-Z_]+\\b");
  private static final Pattern CONSTANT =
      Pattern.compile(
          "static final (?:String (\\w+) =\\s*(?:\\w+ \\+ )?" + TWO_WORDS + "|Problem (\\w+) =)");
  private static final Pattern OPERATOR =
      Pattern.compile("[!=]= " + PHRASE + "|[a-z] [a-z]+\" (?:not )?in |\" (?:not )?in str\\(");
  private static final int RECEIVER_CHARS_MAX = 60;

  /** The constants with a phrase or a whole problem, as {@code Class.NAME}. */
  private final Set<String> phrases = new HashSet<>();

  private WordingUses() {}

  static List<Finding> in(Map<String, String> textByPath) {
    WordingUses uses = new WordingUses();
    textByPath.forEach(uses::addPhrases);
    return textByPath.entrySet().stream()
        .flatMap(file -> uses.find(file.getKey(), file.getValue()))
        .toList();
  }

  private void addPhrases(String path, String text) {
    CONSTANT
        .matcher(text)
        .results()
        .forEach(it -> phrases.add(qualifier(path) + it.group(it.start(1) < 0 ? 2 : 1)));
  }

  private Stream<Finding> find(String path, String text) {
    return Stream.concat(
            CALL.matcher(text).results().filter(call -> readsWording(path, text, call)),
            path.endsWith(".java") ? Stream.empty() : OPERATOR.matcher(text).results())
        .map(use -> text.substring(0, use.start() + 1).lines().count())
        .map(line -> new Finding(path, line, "decide by a type, such as Cause, not by wording"));
  }

  private boolean readsWording(String path, String text, MatchResult call) {
    if (call.group("pattern") != null) {
      // In Java, this is the method of a predicate.
      boolean isPredicate = path.endsWith(".java") && call.group("pattern").equals("test");
      return !isPredicate && argument(WITH_MESSAGE, text, call).lookingAt();
    }
    Matcher constant = argument(WITH_CONSTANT, text, call);
    if (constant.lookingAt()
        && phrases.contains(
            (constant.group(1) == null ? qualifier(path) : "") + constant.group())) {
      return true;
    }
    String receiver = text.substring(Math.max(0, call.start() - RECEIVER_CHARS_MAX), call.start());
    return argument(WITH_PHRASE, text, call).lookingAt()
        || (call.group("search") != null && ON_MESSAGE.matcher(receiver).find());
  }

  private static Matcher argument(Pattern pattern, String text, MatchResult call) {
    return pattern.matcher(text).region(call.end(), text.length());
  }

  private static String qualifier(String path) {
    return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.') + 1);
  }
}
