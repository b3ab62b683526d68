package io.distric.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.SecretsConfig;
import io.distric.task.api.SecretStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretsTest {

  @TempDir Path dir;

  @Test
  void shouldAskTheFolderThenTheEnvironmentThenPlugins() throws Exception {
    // given
    Files.writeString(dir.resolve("a"), " file\n\r\n");
    Files.writeString(dir.resolve("empty"), "\n");
    Map<String, String> variables = Map.of("DISTRIC_SECRET_A", "x", "DISTRIC_SECRET_B_C", "env");
    Secrets secrets =
        secrets(variables, name -> Optional.of("store").filter(_ -> !name.equals("empty")));

    // then
    assertEquals(Optional.of(" file\n"), secrets.read("a"));
    assertEquals(Optional.of("env"), secrets.read("b-c"));
    assertEquals(Optional.of("store"), secrets.read("d"));
    assertEquals(Optional.empty(), secrets.read("empty"));
    assertEquals(Optional.empty(), secrets.read("../" + dir.getFileName() + "/a"));
  }

  @Test
  void shouldRefuseLargeAndBinaryFilesAndHideTheMessageOfABug() throws Exception {
    // given
    Files.writeString(dir.resolve("large"), "x".repeat(Secrets.BYTES_MAX + 1));
    Files.write(dir.resolve("binary"), new byte[] {-1, -2});
    Secrets secrets =
        secrets(
            Map.of(),
            _ -> {
              throw new IllegalStateException("MARKER");
            });

    // then
    for (String name : List.of("large", "binary", "bug")) {
      String message = assertThrows(IOException.class, () -> secrets.read(name)).toString();
      assertTrue(message.contains("cannot read the secret '" + name + "'"), message);
      assertFalse(message.contains("MARKER"), message);
    }
  }

  @Test
  void shouldShareReadsOfEventLoopsAndSeeANewValue() throws Exception {
    // given
    AtomicInteger reads = new AtomicInteger();
    Secrets secrets = secrets(Map.of(), _ -> Optional.of("v" + reads.incrementAndGet()));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);

    // when
    while (secrets.readAsync("a").get().orElseThrow().equals("v1")) {
      assertTrue(System.nanoTime() < deadline, "the value stays in the cache");
      LockSupport.parkNanos(10_000_000);
    }

    // then
    assertEquals(2, reads.get());
  }

  @Test
  void shouldNotReadSecretsAsConfiguration() throws Exception {
    // when
    Map<String, String> variables = Map.of("DISTRIC_SECRET_A", "x", "DISTRIC_SECRETS_DIR", "/s");

    // then
    assertEquals("/s", ConfigLoader.load(null, variables, Map.of()).config().secrets().dir());
  }

  private Secrets secrets(Map<String, String> variables, SecretStore store) {
    return new Secrets(new SecretsConfig(dir.toString(), ""), variables, List.of(store));
  }
}
