package io.distric.backup.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.BackupKey;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the package as users do: into the jar, from the folder that the build has filled. */
@Tag("all")
final class S3PackageIT {

  private static final String RULES = "workflow work { task note: core.noop }";

  private static SeaweedServer server;

  @TempDir Path dir;

  @BeforeAll
  static void startServer(@TempDir Path objects) throws Exception {
    server = new SeaweedServer(objects, 10);
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @Test
  void shouldWriteAndVerifyABackup() throws Exception {
    // given
    Map<String, String> settings = settings(ShippedPackage.named("s3"), "s3://backups/prod");
    try (ShippedNode node = new ShippedNode(dir, RULES, settings)) {
      node.await("a backup", () -> node.log().contains("was written to"));
      node.assertNothingBroken();
    }
    List<String> command = JavaCommand.forJar();
    command.addAll(List.of("backup", "verify", "s3://backups/prod"));
    settings.forEach((name, value) -> command.add("--set=" + name + "=" + value));

    // when
    Process verify = new ProcessBuilder(command).redirectErrorStream(true).start();

    // then
    String output = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, verify.waitFor(), output);
    assertTrue(output.contains("is complete"), output);
  }

  @Test
  void shouldReportAClassThatOnlyRequestsNeed() throws Exception {
    // given
    ShippedPackage broken =
        ShippedPackage.named("s3").without("checksums-2", dir.resolve("broken"));

    // when
    try (ShippedNode node = new ShippedNode(dir, RULES, settings(broken, "s3://backups/broken"))) {

      // then
      node.assertBroken("s3", broken, "software/amazon/awssdk/checksums");
    }
  }

  private Map<String, String> settings(ShippedPackage shipped, String target) throws IOException {
    Path key = dir.resolve("backup.key");
    BackupKey.create(key);
    Map<String, String> settings = new HashMap<>(server.settings());
    settings.put("backup.target", target);
    settings.put("backup.keyFile", key.toString());
    settings.put("backup.packageDir", shipped.folder().toString());
    return settings;
  }
}
