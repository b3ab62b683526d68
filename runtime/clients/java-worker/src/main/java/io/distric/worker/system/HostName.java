package io.distric.worker.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the name of this machine, which coordinators show to operators. */
public final class HostName {

  private HostName() {}

  /** Returns the name; empty if it is unknown. */
  public static String local() {
    try {
      // The JDK also looks the name up, which is slow or fails without a name server.
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException notLinux) {
      return lookUp();
    }
  }

  private static String lookUp() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unknown) {
      return "";
    }
  }
}
