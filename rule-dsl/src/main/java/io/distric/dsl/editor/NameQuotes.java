package io.distric.dsl.editor;

import io.distric.dsl.ast.Clause;
import java.util.regex.Pattern;

/** Quotes names that contain special characters or are words of the rule language. */
public final class NameQuotes {

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}_][\\p{L}0-9_]*");

  private NameQuotes() {}

  /** Whether a name only has letters, digits and underscores. */
  public static boolean isPlain(String name) {
    return PLAIN.matcher(name).matches();
  }

  /** Writes the name of a field, constant, let or macro, in backticks if necessary. */
  public static String name(String name) {
    boolean taken = Vocabulary.isOperator(name) || Vocabulary.isValueWord(name);
    return isPlain(name) && !taken && Vocabulary.word(name).isEmpty()
        ? name
        : '`' + name.replace("`", "``") + '`';
  }

  /** Writes a name in an expression or after a dot, where most keywords need no backticks. */
  public static String operand(String name) {
    boolean taken = Vocabulary.isOperator(name) || Vocabulary.isValueWord(name);
    return isPlain(name) && !taken ? name : name(name);
  }

  /** Writes the id of a workflow or step so that a dot can follow, in backticks if necessary. */
  public static String declared(String id) {
    boolean isName = Clause.ALSO_NAMES.contains(id) || Vocabulary.contextualKeywords().contains(id);
    return isName || id(id).equals(id) ? id : '`' + id.replace("`", "``") + '`';
  }

  /** Writes a text in double quotes. */
  public static String text(String content) {
    return '"' + content.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Writes the id of a rule or workflow, in quotes if necessary. */
  public static String id(String id) {
    return isPlain(id) && !Vocabulary.keywords().contains(id) ? id : text(id);
  }
}
