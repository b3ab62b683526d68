package io.distric.config;

import static io.distric.config.SameSettings.assertSameSettings;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Tests that the reference files are up to date. With {@code -Ddistric.update}, this test generates
 * them.
 */
class ReferenceFilesTest {

  private final Path root = root();

  @Test
  void shouldDescribeEveryKey() throws IOException {
    // given
    ReferenceFiles files = new ReferenceFiles(root);

    // then
    assertAll(
        ConfigKeys.all().stream()
            .map(key -> () -> assertFalse(files.meaning(key).isEmpty(), "no @param for " + key)));
  }

  @Test
  void shouldKeepTheReferenceUpToDate() throws IOException {
    assertUpToDate("config/reference.yaml", new ReferenceFiles(root).yaml());
  }

  @Test
  void shouldKeepTheSchemaUpToDate() throws IOException {
    assertUpToDate("config/schema.json", new ReferenceFiles(root).schema());
  }

  @Test
  void shouldKeepTheDocumentUpToDate() throws IOException {
    assertUpToDate("docs/lists/configuration.md", new ReferenceFiles(root).markdown());
  }

  @Test
  void shouldLoadTheReferenceAsTheDefaults() throws ConfigException {
    // given: a limit of stored data knows whether it was set
    List<String> retentions =
        Stream.of(RetentionSetting.values()).map(RetentionSetting::key).toList();
    Map<String, String> limits =
        ConfigKeys.all().stream()
            .filter(
                key ->
                    key.type() == MemorySize.class
                        || key.type() == ExecuteConfig.Safeguard.class
                        || retentions.contains(key.dotted()))
            .collect(Collectors.toMap(ConfigKey::dotted, ConfigKey::fallback));

    // when
    LoadedConfig loaded = load("config/reference.yaml");

    // then
    assertSameSettings(ConfigLoader.with(limits), loaded.config());
    assertAll(
        loaded.effective().stream()
            .map(
                setting ->
                    () -> assertEquals(Origin.Kind.FILE, setting.origin().kind(), setting.key())));
  }

  @Test
  void shouldLoadTheDefaultFile() throws ConfigException {
    // when
    LoadedConfig loaded = load("config/default.yaml");

    // then
    assertSameSettings(NodeConfig.defaults(), loaded.config());
  }

  @ParameterizedTest
  @ValueSource(strings = {"coordinator", "worker"})
  void shouldLoadTheExamplesForClusters(String role) throws ConfigException {
    // when
    LoadedConfig loaded = load("config/" + role + ".yaml");

    // then
    assertEquals(3, loaded.config().cluster().addresses().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"distric", "worker"})
  void shouldLoadTheFilesOfTheDebianPackage(String file) throws ConfigException {
    // when
    LoadedConfig loaded = load("deploy/packages/debian/" + file + ".yaml");

    // then
    assertTrue(loaded.config().execute().capacity() > 0);
  }

  @Test
  void shouldLoadTheConfigurationOfTheKubernetesManifests(@TempDir Path folder) throws Exception {
    // given
    String manifests = Files.readString(root.resolve("deploy/kubernetes/distric.yaml"));
    Map<?, ?> files = Map.of();
    for (Object object : new Load(LoadSettings.builder().build()).loadAllFromString(manifests)) {
      Map<?, ?> manifest = (Map<?, ?>) object;
      if (Objects.equals(manifest.get("kind"), "ConfigMap")) {
        files = (Map<?, ?>) manifest.get("data");
      }
    }
    assertEquals(Set.of("coordinator.yaml", "worker.yaml"), files.keySet());

    for (Map.Entry<?, ?> file : files.entrySet()) {
      // when
      Path path = Files.writeString(folder.resolve("node.yaml"), (String) file.getValue());
      NodeConfig config = ConfigLoader.load(path, Map.of(), Map.of()).config();

      // then
      assertEquals(3, config.cluster().addresses().size());
      assertTrue(config.tls().enabled());
    }
  }

  private LoadedConfig load(String file) throws ConfigException {
    return ConfigLoader.load(root.resolve(file), Map.of(), Map.of());
  }

  private void assertUpToDate(String file, String expected) throws IOException {
    Path path = root.resolve(file);
    if (System.getProperty("distric.update") != null) {
      Files.createDirectories(path.resolveSibling("."));
      Files.writeString(path, expected);
    }
    assertEquals(
        expected,
        Files.exists(path) ? Files.readString(path) : "",
        file
            + " is stale: scripts/test runtime/core/src/test/java/io/distric/config"
            + " -Ddistric.update");
  }

  private static Path root() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.exists(folder.resolve("distric"))) {
      folder = folder.getParent();
    }
    return folder;
  }
}
