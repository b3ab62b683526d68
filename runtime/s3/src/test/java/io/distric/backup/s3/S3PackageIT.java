package io.distric.backup.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.BackupInfo;
import io.distric.backup.store.BackupKey;
import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ClusterBackups;
import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.JavaCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the package as users do: into the jar, from the folder that the build has filled. */
@Tag("all")
final class S3PackageIT {

  private static final String TARGET = "s3://backups/prod";

  @Test
  void shouldVerifyABackupWithTheJarsOfThePackage(@TempDir Path dir) throws Exception {
    try (SeaweedServer server = new SeaweedServer(Files.createDirectory(dir.resolve("s3")), 10)) {
      // given
      Path key = dir.resolve("backup.key");
      BackupKey.create(key);
      Map<String, String> settings = new HashMap<>(server.settings());
      settings.put("backup.target", TARGET);
      settings.put("backup.keyFile", key.toString());
      writeBackup(settings);
      Path build = Path.of(System.getProperty("distric.jar")).getParent().getFileName();
      settings.put("backup.packageDir", build.resolve("s3").toAbsolutePath().toString());
      List<String> command = JavaCommand.forJar();
      command.addAll(List.of("backup", "verify", TARGET));
      settings.forEach((name, value) -> command.add("--set=" + name + "=" + value));

      // when
      Process verify = new ProcessBuilder(command).redirectErrorStream(true).start();

      // then
      String output = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, verify.waitFor(), output);
      assertTrue(output.contains("is complete"), output);
    }
  }

  private static void writeBackup(Map<String, String> settings) throws Exception {
    Instant now = Instant.now();
    BackupInfo info =
        new BackupInfo("2", now, "id", "n1", true, Map.of(), "", Map.of(), Optional.empty());
    try (BackupTarget target = BackupTarget.open(ConfigLoader.with(settings).backup())) {
      new ClusterBackups(target, "a")
          .write(now, () -> {}, upload -> upload.part(info).addLog("log", now, it -> it.write(1)));
    }
  }
}
