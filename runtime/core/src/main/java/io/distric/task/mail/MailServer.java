package io.distric.task.mail;

import io.distric.config.HostPort;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a mail server, and the protection of its connections.
 *
 * @param host name or IP address, without brackets
 */
public record MailServer(String host, int port, Security security) {

  private static final Pattern URL =
      Pattern.compile("(smtps?)://([\\w.-]{1,253}|\\[[\\p{XDigit}:.]+])(?::([1-9]\\d{0,4}))?/?");
  private static final int PORT_MAX = 65_535;
  private static final int TLS_PORT = 465;
  private static final int SUBMISSION_PORT = 587;

  /** How a connection is protected. Both forms of TLS verify the certificate and its name. */
  public enum Security {
    TLS,
    STARTTLS,
    NONE
  }

  /** Its errors do not quote the address, which can contain a password. */
  static MailServer of(MailParameters given) {
    Matcher url = URL.matcher(given.text("server").strip());
    if (!url.matches() || (url.group(3) != null && Integer.parseInt(url.group(3)) > PORT_MAX)) {
      throw new IllegalArgumentException(
          "server must be an address such as smtps://mail.example.com or"
              + " smtp://mail.example.com:587, without a user or a path");
    }
    boolean direct = url.group(1).equals("smtps");
    int usualPort = direct ? TLS_PORT : SUBMISSION_PORT;
    return new MailServer(
        url.group(2).replaceAll("[\\[\\]]", ""),
        url.group(3) == null ? usualPort : Integer.parseInt(url.group(3)),
        security(given, direct));
  }

  private static Security security(MailParameters given, boolean direct) {
    Object tls = given.values().get("tls");
    if (tls == null || tls.equals(true)) {
      return direct ? Security.TLS : Security.STARTTLS;
    }
    if (!tls.equals(false)) {
      throw new IllegalArgumentException("tls must be true or false");
    }
    if (!given.text("user").isEmpty() || !given.text("password").isEmpty()) {
      throw new IllegalArgumentException(
          "a login needs TLS; remove tls: false, or remove user and password");
    }
    if (direct || !given.text("authorities").isEmpty()) {
      throw new IllegalArgumentException("smtps:// and authorities need TLS; remove tls: false");
    }
    return Security.NONE;
  }

  @Override
  public String toString() {
    return HostPort.join(host, port);
  }
}
