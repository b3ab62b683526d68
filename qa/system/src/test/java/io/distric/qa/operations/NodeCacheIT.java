package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.NodeCache;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code distric train} loads the classes that the cache of a node needs. */
@Tag("long")
final class NodeCacheIT {

  private static final List<String> CLUSTER_CLASSES =
      List.of(
          "org.apache.ratis.grpc.server.GrpcLogAppender",
          "org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler",
          "io.distric.verticle.link.PeerServer",
          "io.distric.verticle.link.WorkerServer",
          "io.distric.workflow.state.snapshot.SnapshotReader");

  @TempDir private Path dir;

  @Test
  void shouldContainTheCodeOfACluster() throws Exception {
    // given
    String jar = System.getProperty("distric.jar");
    Path cache = dir.resolve("node.aot");

    // when
    NodeCache.create(jar, cache);

    // then
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-XX:AOTCache=" + cache, "-XX:+PrintSharedArchiveAndExit", "-jar", jar));
    Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
    String content = String.join("\n", java.inputReader().readAllLines());
    for (String name : CLUSTER_CLASSES) {
      assertTrue(content.contains(name + " "), name + " is not in the cache");
    }
  }
}
