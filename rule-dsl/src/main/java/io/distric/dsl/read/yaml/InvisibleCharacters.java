package io.distric.dsl.read.yaml;

import io.distric.dsl.source.Suggestion;
import java.util.Collection;

/** Finds no-break spaces and other characters that are invisible or look like a space. */
public final class InvisibleCharacters {

  private InvisibleCharacters() {}

  /** The index of the first such character in a text; -1 if there is none. */
  static int indexIn(String text) {
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      boolean hidden = Character.getType(c) == Character.FORMAT;
      if (hidden || (c != ' ' && Character.isSpaceChar(c))) {
        return at;
      }
    }
    return -1;
  }

  /** Advice for a text that contains such a character; empty if it contains none. */
  public static String hint(String text) {
    int at = indexIn(text);
    if (at < 0) {
      return "";
    }
    String shown = "the invisible character U+%04X".formatted((int) text.charAt(at));
    return Character.isSpaceChar(text.charAt(at))
        ? "replace " + shown + " by an ordinary space"
        : "remove " + shown;
  }

  /** Advice for an unknown key: an invisible character in it, or the most similar known key. */
  public static String hint(String key, Collection<String> known) {
    String hint = hint(key);
    return hint.isEmpty() ? Suggestion.hint(key, known) : hint;
  }
}
