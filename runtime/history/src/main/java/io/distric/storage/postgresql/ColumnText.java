package io.distric.storage.postgresql;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Converts texts for the columns of a database. The column {@code record} keeps them unchanged.
 *
 * @param charset characters that the database can store
 */
record ColumnText(Charset charset) {

  /** Maximum number of characters. A text in an index can have about 2700 bytes. */
  private static final int TEXT_MAX = 500;

  /** Returns the conversion for a value of the setting {@code server_encoding}. */
  static ColumnText forEncoding(String encoding) {
    // SQL_ASCII stores all bytes as they come.
    if (encoding.equals("UTF8") || encoding.equals("SQL_ASCII")) {
      return new ColumnText(StandardCharsets.UTF_8);
    }
    // For other encodings, Java and PostgreSQL may disagree about some characters.
    return new ColumnText(
        encoding.matches("LATIN[1259]|WIN125[0-2]")
            ? Charset.forName(encoding.replace("WIN", "windows-"))
            : StandardCharsets.US_ASCII);
  }

  /** Returns whether the database can store the characters of all languages. */
  boolean isComplete() {
    return charset.equals(StandardCharsets.UTF_8);
  }

  /**
   * Replaces the character with the code 0, which PostgreSQL cannot store, and those that the
   * encoding lacks. The end of a long text is replaced by a hash, so that long texts can be
   * compared.
   */
  String of(String text) {
    String stored = escaped(text.replace('\0', '\uFFFD'));
    return stored.length() <= TEXT_MAX
        ? stored
        : stored.substring(0, TEXT_MAX)
            + escaped("… ")
            + UUID.nameUUIDFromBytes(stored.getBytes(StandardCharsets.UTF_8));
  }

  private String escaped(String text) {
    if (isComplete()) {
      return text;
    }
    CharsetEncoder encoder = charset.newEncoder();
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (encoder.canEncode(next)) {
        escaped.append(next);
      } else {
        escaped.append("\\u").append(HexFormat.of().toHexDigits(next));
      }
    }
    return escaped.toString();
  }
}
