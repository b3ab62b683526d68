package io.distric.verticle.bulk;

/** Limits the texts in the stored progress of an action. */
public final class StoredText {

  private StoredText() {}

  /** Returns the first {@code lengthMax} code points, and an ellipsis if the text has more. */
  public static String shortened(String text, int lengthMax) {
    return text.codePointCount(0, text.length()) <= lengthMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, lengthMax)) + "…";
  }
}
