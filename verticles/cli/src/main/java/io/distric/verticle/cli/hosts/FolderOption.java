package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import picocli.CommandLine.Option;

/** The folder of an existing cluster. */
final class FolderOption {

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Folder that 'distric cluster init' has written; default: cluster.")
  private Path dir = Path.of("cluster");

  ClusterFolder open() throws CliException, IOException, GeneralSecurityException {
    return ClusterFolder.open(dir, InstantSource.system().instant());
  }

  Path dir() {
    return dir;
  }
}
