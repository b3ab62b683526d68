package io.distric.dsl.source;

import java.util.Map;

/**
 * The text of a rule file, with the name that diagnostics use.
 *
 * @param name file name or another label, never empty
 * @param beside contents of the CSV files that the rule file uses, by their names in it; for an
 *     xlsx or ubj file, its bytes in Base64
 */
public record SourceText(String name, String text, Map<String, String> beside) {

  /** Some editors write this character at the beginning of a file. It is not part of the text. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Copies the map and removes the byte-order mark. */
  public SourceText {
    text = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    beside = Map.copyOf(beside);
  }

  /** Creates a source that uses no CSV files. */
  public SourceText(String name, String text) {
    this(name, text, Map.of());
  }
}
