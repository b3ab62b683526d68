package io.distric.storage;

import io.distric.qa.fixtures.PackageJars;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The folders that a release packs. These tests need no server. */
final class PackageJarsIT {

  @Test
  void shouldShipEachLibrary() throws IOException {
    PackageJars.assertComplete("postgresql", "rocksdb", "sql");
  }

  @Test
  void shouldLeaveOutOnlyLibrariesOfTheNode() throws IOException {
    PackageJars.assertProvidedByNode();
  }
}
