package io.distric.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of the statements in a text. JDBC tells neither whether a statement that returns rows
 * has changed them, nor whether a text commits by itself.
 *
 * @param verbs for each statement its verb in lower case, such as {@code update}
 */
record SqlText(List<String> verbs) {

  private static final Set<String> CHANGING = Set.of("insert", "update", "delete", "merge");
  private static final Set<String> READING = Set.of("select", "values", "table");
  private static final Set<String> COMMITTING = Set.of("commit", "end");
  private static final Set<String> ENDING = Set.of("commit", "end", "rollback", "abort", "prepare");
  private static final Set<String> CONTROLLING =
      Set.of("begin", "start", "rollback", "abort", "prepare");

  /** Other statements that leave nothing in the session when their transaction has ended. */
  private static final Set<String> TRANSIENT =
      Set.of("begin", "start", "rollback", "savepoint", "release", "lock", "call", "set local");

  /** A comment to the end of the line, the beginning of a text in dollar quotes, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile("--[^\\r\\n]*+|\\$(?:[\\p{L}_][\\p{L}\\w]*+)?\\$|[\\p{L}_][\\p{L}\\w$]*+");

  SqlText {
    verbs = List.copyOf(verbs);
  }

  static SqlText of(String sql) {
    List<String> verbs = new ArrayList<>();
    List<String> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(sql);
    int depth = 0;
    int at = 0;
    while (at < sql.length()) {
      char first = sql.charAt(at);
      int end = endOfToken(sql, at, token);
      if (first == '(' || first == ')') {
        depth += first == '(' ? 1 : -1;
      } else if (first == ';' && depth == 0) {
        addVerb(words, verbs);
        words.clear();
      } else if (Character.isLetter(first) && (depth == 0 || words.isEmpty())) {
        words.add(sql.substring(at, end).toLowerCase(Locale.ROOT));
      }
      at = end;
    }
    addVerb(words, verbs);
    return new SqlText(verbs);
  }

  /** Whether the statement at an index is one that changes rows. */
  boolean changesRows(int index) {
    return index < verbs.size() && CHANGING.contains(verbs.get(index));
  }

  /** Whether the text has a {@code commit} of its own. */
  boolean commits() {
    return verbs.stream().anyMatch(COMMITTING::contains);
  }

  /** Whether the text begins or ends a transaction, or a part of it. */
  boolean controlsTransaction() {
    return commits() || verbs.stream().anyMatch(CONTROLLING::contains);
  }

  /** Whether a statement follows a {@code commit}, so that an error can leave changes behind. */
  boolean continuesAfterCommit() {
    return verbs.reversed().stream().skip(1).anyMatch(COMMITTING::contains);
  }

  /** Whether a statement follows the end of a transaction, and so is not a part of it. */
  boolean leavesTransaction() {
    return verbs.reversed().stream().skip(1).anyMatch(ENDING::contains);
  }

  /** Whether the text may leave settings, temporary tables or the like in its session. */
  boolean mayChangeSession() {
    return !verbs.stream()
        .allMatch(verb -> isQuery(verb) || COMMITTING.contains(verb) || TRANSIENT.contains(verb));
  }

  private static boolean isQuery(String verb) {
    return CHANGING.contains(verb) || READING.contains(verb);
  }

  private static void addVerb(List<String> words, List<String> verbs) {
    if (words.isEmpty()) {
      return;
    }
    String first = words.getFirst();
    verbs.add(
        switch (first) {
          case "with" -> words.stream().filter(SqlText::isQuery).findFirst().orElse("select");
          case "set" -> words.indexOf("local") == 1 ? "set local" : first;
          default -> first;
        });
  }

  private static int endOfToken(String sql, int at, Matcher token) {
    char first = sql.charAt(at);
    if (first == '\'' || first == '"' || first == '`') {
      return endOfQuotes(sql, at, false);
    }
    if (sql.regionMatches(true, at, "e'", 0, 2)) {
      return endOfQuotes(sql, at + 1, true);
    }
    if (sql.startsWith("/*", at)) {
      return endOfComment(sql, at);
    }
    if (!token.region(at, sql.length()).lookingAt()) {
      return at + 1;
    }
    if (first != '$') {
      return token.end();
    }
    int closing = sql.indexOf(token.group(), token.end());
    return closing < 0 ? sql.length() : closing + token.group().length();
  }

  private static int endOfQuotes(String sql, int opening, boolean backslashes) {
    char quote = sql.charAt(opening);
    int at = opening + 1;
    while (at < sql.length()) {
      char c = sql.charAt(at);
      boolean doubled = c == quote && at + 1 < sql.length() && sql.charAt(at + 1) == quote;
      if (c == quote && !doubled) {
        return at + 1;
      }
      at += doubled || (backslashes && c == '\\') ? 2 : 1;
    }
    return sql.length();
  }

  /** Comments in slashes and stars can be nested. */
  private static int endOfComment(String sql, int opening) {
    int depth = 1;
    int at = opening + 2;
    while (depth > 0 && at < sql.length()) {
      if (sql.startsWith("/*", at) || sql.startsWith("*/", at)) {
        depth += sql.charAt(at) == '/' ? 1 : -1;
        at++;
      }
      at++;
    }
    return at;
  }
}
