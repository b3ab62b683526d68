package io.distric.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The three lines of the file {@code identity} in a data folder. A missing line is empty.
 *
 * @param membership how the node became a member of the cluster
 */
public record IdentityFile(String nodeId, String clusterId, String membership) {

  /** Name of the file. */
  public static final String NAME = "identity";

  /** Returns the identity of the first member of a cluster. */
  public static IdentityFile founder(String nodeId, String clusterId) {
    return new IdentityFile(nodeId, clusterId, "FOUNDER");
  }

  /** Reads the file of a data folder. */
  public static IdentityFile read(Path folder) throws IOException {
    String[] lines = (Files.readString(folder.resolve(NAME)) + "\n\n").split("\r?\n", -1);
    return new IdentityFile(lines[0], lines[1], lines[2]);
  }

  /** Whether both ids are present. */
  public boolean hasIds() {
    return !nodeId.isBlank() && !clusterId.isBlank();
  }

  /** Returns the content of the file. */
  public String text() {
    return nodeId + "\n" + clusterId + "\n" + membership + "\n";
  }
}
