package io.distric.verticle.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The names by which operators know machines. They are only shown, and decide nothing. */
public final class HostName {

  /** The limit of DNS. */
  private static final int CHARS_MAX = 253;

  private static final Pattern UNUSUAL = Pattern.compile("[^\\p{L}\\p{N}._:-]");

  private HostName() {}

  /** Returns the name of this machine; empty if it is unknown. Blocks. */
  public static String local() {
    try {
      // The JDK also looks the name up, which is slow or fails without a name server.
      return limit(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
    } catch (IOException notLinux) {
      return lookUp();
    }
  }

  private static String lookUp() {
    try {
      return limit(InetAddress.getLocalHost().getHostName());
    } catch (UnknownHostException unknown) {
      return "";
    }
  }

  /** Shortens a name that another node has sent, and replaces unusual characters by {@code ?}. */
  public static String limit(String sent) {
    return UNUSUAL.matcher(sent.substring(0, Math.min(sent.length(), CHARS_MAX))).replaceAll("?");
  }
}
