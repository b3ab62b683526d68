package io.distric.dsl.read.mapping;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a condition from the notations of SQL, DMN and spreadsheets to that of {@link
 * CellParser}. The result is a guess, which only hints may use.
 */
record CellSpelling(Decision.Column column) {
  private static final Pattern ANY =
      Pattern.compile("[-\u2010-\u2015\u2212\uFF0D]+|else|otherwise", CASE_INSENSITIVE);
  private static final Pattern NOT =
      Pattern.compile(
          "(?:!=|<>|\u2260|not\\s+in(?=\\s)|not(?=[\\s(\\[{\"])|is\\s+not(?=\\s+(?:null|missing)$))"
              + "\\s*",
          CASE_INSENSITIVE);
  private static final Pattern GROUP =
      Pattern.compile(
          "(in\\s*)?(?:\\(([^()]*)\\)|\\{([^{}]*)}|\\[(.*)])", CASE_INSENSITIVE | Pattern.DOTALL);
  private static final Pattern OR =
      Pattern.compile("[\uFF0C\u3001\uFF1B]|\\sor\\s", CASE_INSENSITIVE);
  private static final Pattern MISSING =
      Pattern.compile("(?i:null|is (?:null|missing)|\\((?:null|blank|empty)\\))|NaN");
  private static final Pattern HYPHEN =
      Pattern.compile("([0-9.]+%?)\\s*(?:[-\u2010-\u2015~]|to)\\s*([0-9.]+%?)");

  /** Returns the condition that the author probably meant. */
  String meant(String text) throws BadCell {
    if (ANY.matcher(text).matches()) {
      return "any";
    }
    Matcher not = NOT.matcher(text);
    boolean negated = not.lookingAt();
    List<String> items = new ArrayList<>();
    for (String written :
        CellParser.items(list(text.substring(negated ? not.end() : 0), negated), false)) {
      // One negation applies to the whole list, but authors repeat it.
      Matcher again = NOT.matcher(written);
      String item = negated && again.lookingAt() ? written.substring(again.end()) : written;
      for (String part : item.contains("\"") ? new String[] {item} : OR.split(item, -1)) {
        items.add(item(part.strip()));
      }
    }
    return (negated ? "not [" : "[") + String.join(", ", items) + "]";
  }

  /** Removes the brackets of a list. Others are a part of a text, or the bounds of a range. */
  private String list(String text, boolean negated) {
    Matcher group = GROUP.matcher(text);
    if (!group.matches()) {
      return text;
    }
    boolean isList =
        negated
            || group.group(1) != null
            || text.startsWith("[")
            || (column.isText() && text.contains(","));
    int start = Math.max(0, group.end(1)) + 1;
    return isList ? text.substring(start, text.length() - 1) : text;
  }

  private String item(String item) {
    if (MISSING.matcher(item).matches()) {
      return "missing";
    }
    boolean numbers =
        column.type() == Schema.Type.Scalar.INT || column.type() == Schema.Type.Scalar.DECIMAL;
    Matcher range = HYPHEN.matcher(item);
    return numbers && range.matches() ? range.group(1) + ".." + range.group(2) : item;
  }
}
