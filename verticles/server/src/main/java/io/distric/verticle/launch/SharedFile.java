package io.distric.verticle.launch;

import io.distric.config.LoadedConfig;
import io.distric.config.Origin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a port in the configuration of a worker belongs to a coordinator on the same
 * machine: both can have the same configuration file. If the worker opened the port first, the
 * coordinator could not start. Confined to one thread.
 */
final class SharedFile {

  /** Sections and keys that only coordinators use. */
  private static final Pattern OF_COORDINATORS =
      Pattern.compile(
          "(backup|catalog|evaluate|history|ingest|journal|kafka|mqtt|replica|stream|webhook)\\..*"
              + "|cluster\\.host|ports\\.(admin|grpc|tcp)");

  private final LoadedConfig loaded;

  /** Null until it is needed, because it can take seconds to find the addresses of host names. */
  private @Nullable Boolean shared;

  SharedFile(LoadedConfig loaded) {
    this.loaded = loaded;
  }

  /** Returns whether the port with this key belongs to a coordinator. */
  boolean isPortOfCoordinator(String key) {
    if (!isFromFile(key)) {
      return false;
    }
    if (shared == null) {
      shared = isShared();
    }
    return shared;
  }

  private boolean isShared() {
    return loaded.settings().keySet().stream()
            .anyMatch(key -> OF_COORDINATORS.matcher(key).matches() && isFromFile(key))
        && loaded.config().cluster().addresses().stream().anyMatch(SharedFile::isLocal);
  }

  private boolean isFromFile(String key) {
    return loaded.origin(key).kind() == Origin.Kind.FILE;
  }

  private static boolean isLocal(String address) {
    try {
      InetAddress host = InetAddress.getByName(address.substring(0, address.lastIndexOf(':')));
      return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
    } catch (IOException unknown) {
      return false;
    }
  }
}
