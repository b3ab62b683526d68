package io.distric.dsl.hint;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kind of hint that describes one change of the text. {@code Diagnostic} is a public record, and
 * cannot get a component for the change. So each kind writes and reads its hint with the same
 * words.
 */
public enum FixHint {
  /** Replaces a name. Other advice can stand around this hint. */
  MEANT("did you mean ", "?", ".*?%s([^?]+)%s.*"),
  WITHOUT_QUOTES("write ", " without quotes", "%s(\\S+)%s"),
  WITH_QUOTES("write ", " with quotes", "%s(\".*\")%s"),
  /** Adds a quote or a bracket. */
  CLOSE("close it with ", "", "%s(.)%s"),
  /** Replaces an operator. */
  OPERATOR("write ", "", "%s(==|!=|<=|>=|<|>|and|or|not|in|matches|is present|[a-z]+_[a-z_]+)%s"),
  /** Replaces the marked text. Other advice can follow. */
  INSTEAD("write `", "` instead", "%s(.+?)%s.*"),
  /** Adds {@code name: value} to the options of the marked step or effect. Advice can follow. */
  OPTION("add the option `", "`", "%s(.+?)%s.*"),
  /** Adds a line to the declaration around the marked text. Other advice can follow. */
  CLAUSE("add the clause `", "`", "%s(.+?)%s.*"),
  /** Adds an empty undo to the marked task. Other advice stands around this hint. */
  EMPTY_UNDO("add `undo {}`", "", ".*%s()%s.*"),
  /** Adds a comment that confirms a code. Other advice stands around this hint. */
  INTENDED("the comment 'intended: ", "'", ".*%s(R\\d+)%s.*"),
  /** Removes the marked text. Its argument is further advice, and can be empty. */
  REMOVE("remove it", "", "%s(.*)%s");

  private final String before;
  private final String after;
  private final Pattern pattern;

  FixHint(String before, String after, String form) {
    this.before = before;
    this.after = after;
    this.pattern = Pattern.compile(form.formatted(Pattern.quote(before), Pattern.quote(after)));
  }

  /** Replaces the advice to add a comment, for input that cannot have one. */
  public static String replaceIntended(String hint, String advice) {
    int at = hint.indexOf("add " + INTENDED.before);
    return at < 0 ? hint : hint.substring(0, at) + advice;
  }

  /** Writes the hint. */
  public String of(String argument) {
    return before + argument + after;
  }

  /** Returns the argument of a hint; empty if the hint is of another kind. */
  public Optional<String> argumentIn(String hint) {
    Matcher matcher = pattern.matcher(hint);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
