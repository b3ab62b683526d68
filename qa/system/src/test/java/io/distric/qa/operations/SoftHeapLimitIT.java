package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the soft limit of the heap on a node with ZGC. */
final class SoftHeapLimitIT {

  private static final long MIB = 1 << 20;

  @TempDir private Path dir;

  @Test
  void shouldLowerTheSoftLimitButNotTheHeap() throws Exception {
    // when
    try (NodeProcess node = start()) {

      // then
      await("the soft limit falls", () -> option(node, "SoftMaxHeapSize") < 512 * MIB);
      assertEquals(2048 * MIB, option(node, "MaxHeapSize"));
    }
  }

  @Test
  void shouldKeepTheSoftLimitOfTheUser() throws Exception {
    // when
    try (NodeProcess node = start("-XX:SoftMaxHeapSize=1500m")) {

      // then
      assertEquals(1500 * MIB, option(node, "SoftMaxHeapSize"));
    }
  }

  private NodeProcess start(String... options) throws Exception {
    List<String> java = JavaCommand.forNode();
    java.addAll(List.of("-XX:+UseZGC", "-Xmx2g"));
    java.addAll(List.of(options));
    java.addAll(List.of("-jar", System.getProperty("distric.jar"), "dev"));
    java.addAll(List.of("--http-port=0", "--grpc-port=0", "--data=" + dir));
    return NodeProcess.start(java, dir);
  }

  private static long option(NodeProcess node, String name) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      Process asked = new ProcessBuilder(jcmd, Long.toString(node.pid()), "VM.flags").start();
      String flags = String.join("\n", asked.inputReader().readAllLines());
      Matcher value = Pattern.compile("-XX:" + name + "=(\\d+)").matcher(flags);
      assertTrue(value.find(), flags);
      return Long.parseLong(value.group(1));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
