package io.distric.verticle.refusal;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Encodes sentences for the headers of responses. */
public final class HeaderText {

  private static final HexFormat HEX = HexFormat.of().withUpperCase().withPrefix("%");

  private HeaderText() {}

  /**
   * Writes the percent sign and all bytes outside printable ASCII as {@code %XX}, as gRPC does.
   *
   * @param lengthMax a longer result is cut between two characters, and ends with three dots
   */
  public static String encode(String text, int lengthMax) {
    StringBuilder out = new StringBuilder();
    for (int point : text.strip().codePoints().toArray()) {
      if (out.length() >= lengthMax) {
        return out + "...";
      }
      if (point >= ' ' && point <= '~' && point != '%') {
        out.append((char) point);
      } else {
        HEX.formatHex(out, Character.toString(point).getBytes(StandardCharsets.UTF_8));
      }
    }
    return out.toString();
  }
}
