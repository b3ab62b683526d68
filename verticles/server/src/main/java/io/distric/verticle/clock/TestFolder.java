package io.distric.verticle.clock;

import io.distric.config.NodeConfig;
import io.distric.time.NodeClock;
import io.distric.verticle.data.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps skipped time out of lasting data: the folder of a test node serves for only one start. */
public final class TestFolder {

  private static final String MARK = "test-clock";

  private TestFolder() {}

  /**
   * Checks that a node may use a folder, and marks the folder of a test node.
   *
   * @throws IOException if the node must not start; the message is for the operator
   */
  public static void claim(DataFolder folder, NodeConfig config) throws IOException {
    Path mark = folder.dir().resolve(MARK);
    if (Files.exists(mark)) {
      throw new IOException(
          ("the data folder %s was used with --test-clock, so its times can be in the future;"
                  + " choose another folder with --data")
              .formatted(folder.dir()));
    }
    if (config.scope().clock() instanceof NodeClock.Wall) {
      return;
    }
    if (config.cluster().enabled()) {
      throw new IOException("--test-clock needs a single node; remove cluster.coordinators");
    }
    if (folder.hasLogs()) {
      throw new IOException(
          "--test-clock needs a temporary folder, but %s has data; choose a new one with --data"
              .formatted(folder.dir()));
    }
    Files.createFile(mark);
  }
}
