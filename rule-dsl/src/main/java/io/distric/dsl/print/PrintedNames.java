package io.distric.dsl.print;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.FactNames;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints names in the rule language, with quotes if necessary. */
public final class PrintedNames {

  /** Keywords that need backticks as the first name of a path. */
  private static final Set<String> RESERVED =
      Set.of("and", "or", "not", "in", "is", "null", "true", "false");

  /** Keywords that need quotes as an id, and as the name of a field in a schema. */
  static final Set<String> OPERATORS =
      Set.of(
          ("and or not in is null true false between matches contains startsWith starts_with"
                  + " endsWith ends_with")
              .split(" "));

  /** All other keywords. They need quotes as an id, but not as the name of a field. */
  static final Set<String> WORDS =
      Stream.of(
              Arrays.stream(Clause.values()).map(Clause::keyword),
              Clause.INNER_KEYWORDS.stream(),
              Stream.of("missing", "present"))
          .flatMap(words -> words)
          .filter(word -> !Clause.ALSO_NAMES.contains(word))
          .collect(Collectors.toUnmodifiableSet());

  private PrintedNames() {}

  /** Prints the id of a declaration outside of expressions. */
  static String id(String name) {
    return isWord(name) && !isKeyword(name) ? name : TextLiterals.quoted(name);
  }

  /** Prints the name of a workflow, a package or a task type. It may contain dots. */
  public static String qualified(String name) {
    String[] parts = name.split("\\.", -1);
    boolean bare = !isKeyword(parts[0]) || name.startsWith("table.");
    for (String part : parts) {
      bare &= isWord(part);
    }
    return bare ? name : TextLiterals.quoted(name);
  }

  /** Prints a name at the beginning of a path. */
  static String head(String name) {
    if (FactNames.isFact(name)) {
      return FactNames.written(name);
    }
    return isWord(name) && !RESERVED.contains(name) ? name : backQuoted(name);
  }

  /**
   * Prints the access to a field, with a dot, or with square brackets if the name cannot be quoted.
   */
  static String member(String name) {
    if (isWord(name)) {
      return "." + name;
    }
    boolean quotable =
        !name.isEmpty() && name.indexOf('\n') < 0 && name.indexOf('\r') < 0 && isPlain(name);
    return quotable ? "." + backQuoted(name) : "[" + TextLiterals.quoted(name) + "]";
  }

  /** Prints a key of a map. */
  public static String key(String name) {
    return isWord(name) ? name : TextLiterals.quoted(name);
  }

  /** Prints the name of a field in a schema. */
  static String field(String name) {
    return isWord(name) && !OPERATORS.contains(name) ? name : TextLiterals.quoted(name);
  }

  /** Whether a name is a keyword, which needs quotes as an id. */
  static boolean isKeyword(String name) {
    return OPERATORS.contains(name) || WORDS.contains(name);
  }

  private static String backQuoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  static boolean isWord(String name) {
    if (name.isEmpty() || Character.isDigit(name.charAt(0))) {
      return false;
    }
    return name.chars().allMatch(c -> c == '_' || (c < 128 && Character.isLetterOrDigit(c)));
  }

  private static boolean isPlain(String name) {
    return name.chars()
        .noneMatch(c -> Character.isISOControl(c) || Character.isSurrogate((char) c));
  }
}
