package io.distric.dsl.source;

import java.io.IOException;

/** Decodes text files: UTF-8 with or without a byte-order mark, and UTF-16 with one. */
public final class TextFiles {

  private TextFiles() {}

  /**
   * Decodes a file without its byte-order mark.
   *
   * @param name name of the file for the error message
   * @throws IOException if a byte cannot be decoded; the message has its position
   */
  public static String decode(byte[] bytes, String name) throws IOException {
    return TextDecoder.file(bytes, name);
  }
}
