package io.distric.dsl.editor;

/** Replaces a part of a text. */
public record Edit(TextRange place, String text) {

  static Edit insert(int offset, String text) {
    return new Edit(new TextRange(offset, offset), text);
  }

  /** Inserts a line before the word at an offset, with the indent of this word. */
  static Edit lineAbove(TextLines lines, int offset, String line) {
    return insert(offset, line + "\n" + " ".repeat(lines.character(offset)));
  }

  /** Returns the changed text. */
  public String applyTo(String whole) {
    return whole.substring(0, place.start()) + text + whole.substring(place.end());
  }
}
