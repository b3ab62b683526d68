package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.backup.LineageFiles;
import io.distric.config.NodeConfig;
import io.distric.replica.IdentityFile;
import io.distric.verticle.lineage.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderLineageTest {

  @TempDir private Path dir;

  @Test
  void shouldKnowThePredecessorsBeforeTheLogsOpen() throws IOException {
    // when
    Lineage lineage = openRecovered(DataFolder.Membership.FOUNDER);

    // then
    assertEquals(List.of("first"), lineage.predecessors());
  }

  @Test
  void shouldLetARemovedMemberChooseAnyCluster() throws IOException {
    // when
    Lineage lineage = openRecovered(DataFolder.Membership.REMOVED);

    // then
    assertEquals("", lineage.cluster());
  }

  private Lineage openRecovered(DataFolder.Membership membership) throws IOException {
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      String identity = new IdentityFile("n0", "second", membership.name()).text();
      Files.writeString(dir.resolve(IdentityFile.NAME), identity);
      Files.createFile(Files.createDirectories(folder.raft()).resolve("groups"));
      new LineageFiles(dir).setPredecessors("second", List.of("first"));
      folder.identity(new NodeConfig.Identity("n0", "", dir.toString(), "", 0));
      return folder.lineage();
    }
  }
}
