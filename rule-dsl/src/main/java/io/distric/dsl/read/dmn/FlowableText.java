package io.distric.dsl.read.dmn;

import java.util.regex.Pattern;

/** Flowable's tables are written in JUEL. This class accepts the forms that FEEL has too. */
final class FlowableText {
  private static final String CONSTANT = "(-?[0-9]+(?:\\.[0-9]+)?|\"[^\"\\\\$#]*\"|true|false)";
  private static final Pattern INPUT = Pattern.compile("[\\p{L}_][\\p{L}0-9_.]*");
  private static final Pattern TEST =
      Pattern.compile("-?|(==|!=|<=|>=|<|>)?\\s*" + CONSTANT + "|(==|!=)\\s*null");
  private static final Pattern OUTPUT = Pattern.compile(CONSTANT + "?");

  private FlowableText() {}

  static void checkInput(String text) throws DmnRefusal {
    match(INPUT, text, "write the name of a variable");
  }

  /** Returns the same test in FEEL. */
  static String test(String text) throws DmnRefusal {
    match(TEST, text, "compare with a constant, as in == \"gold\" or < 18");
    return text.startsWith("==") ? text.substring(2) : text;
  }

  static void checkOutput(String text) throws DmnRefusal {
    match(OUTPUT, text, "write a number, a string, true or false");
  }

  private static void match(Pattern form, String text, String hint) throws DmnRefusal {
    if (!form.matcher(text).matches()) {
      throw DmnRefusal.unsupported("this expression in a file of Flowable", hint);
    }
  }
}
