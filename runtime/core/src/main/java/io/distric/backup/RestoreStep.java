package io.distric.backup;

import java.io.IOException;
import java.nio.file.Path;

/** Changes the restored data of each namespace, before its folder gets its final name. */
@FunctionalInterface
public interface RestoreStep {

  RestoreStep NONE = (_, _) -> {};

  /**
   * Changes a folder. If this fails, the restore changes nothing.
   *
   * @param namespace its name in the backup; empty for {@code default}
   */
  void run(String namespace, Path folder) throws IOException;
}
