package io.distric.codec;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.regex.Pattern;

/** The names with which a client can greet a mail server, by RFC 5321, 4.1.2 and 4.1.3. */
public final class MailName {

  private static final int LENGTH_MAX = 255;
  private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  private static final Pattern FULL = Pattern.compile("(?:" + LABEL + "\\.)+(?!\\d+$)" + LABEL);
  private static final Pattern LITERAL =
      Pattern.compile(
          "\\[(\\d{1,3}(?:\\.\\d{1,3}){3})]|\\[IPv6:([\\p{XDigit}.]*:[\\p{XDigit}:.]+)]");

  private MailName() {}

  /** Returns whether a text is a host name with its domain, and not an address. */
  public static boolean isFull(String name) {
    return name.length() <= LENGTH_MAX && FULL.matcher(name).matches();
  }

  /** Returns whether a text is a full host name, or an address in brackets. */
  public static boolean isValid(String name) {
    var literal = LITERAL.matcher(name);
    if (!literal.matches()) {
      return isFull(name);
    }
    try {
      var _ = InetAddress.ofLiteral(literal.group(literal.group(1) == null ? 2 : 1));
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns the name of a host that has only an address. */
  public static String of(InetAddress address) {
    String text = address.getHostAddress().replaceFirst("%.*", "");
    return address instanceof Inet6Address ? "[IPv6:" + text + "]" : "[" + text + "]";
  }
}
