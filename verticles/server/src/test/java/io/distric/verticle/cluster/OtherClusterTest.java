package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.NodeConfig;
import io.distric.grpc.v1.Status;
import io.distric.verticle.data.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OtherClusterTest {

  @TempDir private Path dir;

  @Test
  void shouldRefuseMessagesOnlyOnASingleNodeThatAnUnrelatedClusterLists() throws IOException {
    // given
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      folder.identity(new NodeConfig.Identity("n0", "", dir.toString(), "own", 0));
      folder.lineage().belongTo("own");
      OtherCluster single = new OtherCluster(folder, true);
      folder
          .lineage()
          .heard(Status.newBuilder().setNode("n1").setCluster("drill").addReplaces("own").build());
      assertEquals("", single.conflict());

      // when
      folder.lineage().heard(Status.newBuilder().setNode("n2").setCluster("other").build());

      // then
      assertTrue(single.conflict().contains("'n2' of cluster other lists this node"));
      assertTrue(new OtherCluster(folder, false).health().up());
    }
  }
}
