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

  /** Copies the map and removes the byte-order mark. */
  public SourceText {
    text = TextDecoder.withoutMark(text);
    beside = Map.copyOf(beside);
  }

  /** Creates a source that uses no CSV files. */
  public SourceText(String name, String text) {
    this(name, text, Map.of());
  }
}
