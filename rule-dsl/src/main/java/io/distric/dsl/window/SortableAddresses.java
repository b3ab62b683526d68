package io.distric.dsl.window;

import io.distric.dsl.value.Network;
import java.util.HexFormat;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Writes IP addresses as texts that have the order of the addresses. */
final class SortableAddresses {

  static final int BITS = 128;

  /** The form of the texts. IPv4 addresses have the short one. */
  static final String PATTERN = "(?:a[0-9a-f]{12}|b[0-9a-f]{32})";

  private static final HexFormat HEX = HexFormat.of();

  private SortableAddresses() {}

  /** Reads a single address; null for other texts. */
  static @Nullable Network parse(String text) {
    return text.indexOf('/') < 0 ? Network.parse(text) : null;
  }

  static String text(Network address) {
    return address.high() == 0 && address.low() >>> 48 == 0
        ? "a" + HEX.toHexDigits(address.low(), 12)
        : "b" + HEX.toHexDigits(address.high()) + HEX.toHexDigits(address.low());
  }

  /** Reads the result of {@link #text} at a position, as a network with a prefix. */
  static Network read(String text, int at, int prefix) {
    return text.charAt(at) == 'a'
        ? new Network(0, HexFormat.fromHexDigitsToLong(text, at + 1, at + 13), prefix)
        : new Network(
            HexFormat.fromHexDigitsToLong(text, at + 1, at + 17),
            HexFormat.fromHexDigitsToLong(text, at + 17, at + 33),
            prefix);
  }

  /** Writes the first address of a network in its usual form. */
  static String written(Network network) {
    boolean version4 = network.isVersion4();
    StringJoiner parts = new StringJoiner(version4 ? "." : ":");
    int width = version4 ? 8 : 16;
    for (int shift = (version4 ? 32 : BITS) - width; shift >= 0; shift -= width) {
      long half = shift < Long.SIZE ? network.low() >>> shift : network.high() >>> shift - 64;
      parts.add(Long.toString(half & (1L << width) - 1, version4 ? 10 : 16));
    }
    return version4 ? parts.toString() : shortened(parts.toString());
  }

  /** Replaces the longest run of groups that are zero by two colons. */
  private static String shortened(String groups) {
    String all = ":" + groups + ":";
    for (int zeros = 8; zeros > 1; zeros--) {
      String run = ":" + "0:".repeat(zeros);
      int at = all.indexOf(run);
      if (at >= 0) {
        int end = at + run.length();
        return groups.substring(0, Math.max(0, at - 1))
            + "::"
            + groups.substring(Math.min(groups.length(), end - 1));
      }
    }
    return groups;
  }
}
