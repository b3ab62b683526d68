package io.distric.access;

import java.util.regex.Pattern;

/** Makes texts of clients safe for lists and logs that people read. */
public final class VisibleText {

  /** Control characters, line separators, and characters that change the direction of text. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069]");

  private VisibleText() {}

  /** Replaces each character that could hide or reorder text by a backslash, u and its number. */
  public static String of(String text) {
    return INVISIBLE
        .matcher(text)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }
}
