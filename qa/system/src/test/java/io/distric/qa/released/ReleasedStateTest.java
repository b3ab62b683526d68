package io.distric.qa.released;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Continues with the windows, tables, keys, signals, workflows and namespaces of a release. */
final class ReleasedStateTest {

  private static final String SECRET = "DISTRIC_SECRET_";
  private static final Map<String, String> KEYS =
      Map.of(
          "DISTRIC_COORDINATE_PARTITIONS", "coordinate.partitions",
          "DISTRIC_COORDINATE_DEDUP_WINDOW", "coordinate.dedupWindow",
          "DISTRIC_COORDINATE_STRAY_SIGNAL_RETENTION", "coordinate.straySignalRetention",
          "DISTRIC_COORDINATE_HARMLESS_DEAD_LETTER_RETENTION",
              "coordinate.harmlessDeadLetterRetention",
          "DISTRIC_JOURNAL_RETENTION", "journal.retention",
          "DISTRIC_CONSOLE_LOGIN_DURATION", "console.loginDuration",
          "DISTRIC_EXECUTE_LABELS", "execute.labels",
          "DISTRIC_TLS_COORDINATORS", "tls.coordinators",
          "DISTRIC_TLS_WORKERS", "tls.workers");
  private static final Map<String, String> KEYS_OF_FILES =
      Map.of(
          "DISTRIC_TLS_CERTIFICATE_FILE", "tls.certificateFile",
          "DISTRIC_TLS_KEY_FILE", "tls.keyFile",
          "DISTRIC_TLS_AUTHORITIES_FILE", "tls.authoritiesFile");

  @TempDir private Path dir;
  private SampleServer server;

  @AfterEach
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void shouldContinueWithTheDataFolder(String release) throws Exception {
    // given
    ReleasedSample sample = ReleasedSample.read(release, "expected.json");
    ReleasedDataIT.unpack(release + "/data.zip", dir);

    // when
    try (LocalNode node = start(sample)) {

      // then
      assertContinues(sample, node, "data.tgz");
      assertUpgrades(sample, node);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("all")
  void shouldContinueWithTheBackup(String release) throws Exception {
    // given
    ReleasedSample sample = ReleasedSample.read(release, "expected.json");
    sample.restore(dir);

    // when
    try (LocalNode node = start(sample)) {
      sample.release(node);

      // then
      assertContinues(sample, node, "backup.bin");
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithTarget")
  @Tag("all")
  void shouldContinueWithTheBackupTargetAndApplyItsLaterErasure(String release) throws Exception {
    // given
    ReleasedSample sample = ReleasedSample.read(release, "expected.json");
    ReleasedDataIT.unpack(release + "/target.zip", dir);
    sample.restoreTarget(dir.resolve("target"), dir);

    // when
    try (LocalNode node = start(sample)) {
      sample.release(node);

      // then
      assertContinues(sample, node, "target.tgz");
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithVerdicts")
  void shouldJudgeTheFolderAsTheReleaseDid(String release) throws Exception {
    for (Object listed :
        ReleasedSample.read(release, "expected.json").expected().getJsonArray("folder")) {
      // given
      JsonObject verdict = (JsonObject) listed;
      Path copy = Files.createTempDirectory(dir, "copy");
      ReleasedDataIT.unpack(release + "/data.zip", copy);
      Path data = copy.resolve("data");
      if (verdict.containsKey("cut")) {
        try (FileChannel file = FileChannel.open(data.resolve(verdict.getString("cut")), WRITE)) {
          file.truncate(verdict.getLong("to"));
        }
      }

      // when
      int exit = Main.run(new String[] {"data", "check", "--data", data.toString()});

      // then
      assertEquals(verdict.getInteger("exit_code"), exit, verdict::encode);
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithVerdicts")
  void shouldJudgeTheBackupAsTheReleaseDid(String release) throws Exception {
    // given
    ReleasedSample sample = ReleasedSample.read(release, "expected.json");

    // when
    String printed = sample.verifyBackup();

    // then
    assertTrue(printed.contains(sample.expected().getString("verify_says")), printed);
  }

  /** Release 2.1.0 has added {@code data check}. */
  static List<String> releasesWithVerdicts() {
    return releases().stream().filter(it -> Release.of(it).level() >= 11).toList();
  }

  static List<String> releases() {
    return Release.commitsWith("rules");
  }

  static List<String> releasesWithTarget() {
    return Release.commitsWith("target.zip");
  }

  private LocalNode start(ReleasedSample sample) throws Exception {
    server = new SampleServer(sample.expected());
    JsonObject settings = sample.expected().getJsonObject("settings");
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("sample_url"), server.url());
    List<String> keys = new ArrayList<>(List.of("secrets.dir", secrets.toString()));
    keys.addAll(List.of("http.insecure", "false", "http.key", sample.nodeKey()));
    for (String variable : settings.fieldNames()) {
      String value = settings.getString(variable);
      if (variable.startsWith(SECRET)) {
        String name = variable.substring(SECRET.length()).toLowerCase(Locale.ROOT);
        Files.writeString(secrets.resolve(name), value);
      } else if (KEYS_OF_FILES.containsKey(variable)) {
        keys.addAll(List.of(KEYS_OF_FILES.get(variable), dir.resolve(value).toString()));
      } else {
        keys.addAll(List.of(KEYS.get(variable), value));
      }
    }
    sample.copyRuleFolder(dir);
    sample.unpackCertificates(dir);
    return LocalNode.start(dir, "rules: []", keys.toArray(String[]::new));
  }

  /** The stored catalogs also compile at the newest engine level, with all their mistakes. */
  private static void assertUpgrades(ReleasedSample sample, LocalNode node) {
    Console console = new Console();
    int exit =
        console.run(
            "cluster finish-upgrade --accept-all --url %s --key %s"
                .formatted(node.node().url(), sample.nodeKey()));
    String printed = console.out() + console.err();
    assertEquals(0, exit, printed);
    assertTrue(printed.contains("The upgrade is finished"), printed);
  }

  private void assertContinues(ReleasedSample sample, LocalNode node, String file)
      throws Exception {
    sample.assertStored(node);
    int checked = 0;
    for (Object listed : sample.expected().getJsonArray("checks")) {
      Optional<SampleCheck> check =
          new SampleCheck(sample, (JsonObject) listed).at(file, Instant.now());
      if (check.isPresent()) {
        check.get().assertHolds(node);
        checked++;
      }
    }
    assertTrue(checked > sample.expected().getJsonArray("checks").size() / 3);
    sample.assertContinues(node);
    sample.assertStreams(node);
    if (sample.expected().containsKey("agents")) {
      new SampleAgents(sample.expected(), dir).assertAnswers(node, file.equals("data.tgz"));
    }
    assertEquals(
        sample.expected().getJsonArray("requests", new JsonArray()).stream()
            .map(Object::toString)
            .collect(Collectors.toSet()),
        server.requests());
    SampleLedger ledger = SampleLedger.of(sample.expected());
    assertEquals(List.of(), ledger.differences(server.ledger()));
    assertEquals(List.of(), server.overlapping().stream().filter(ledger::isOrdered).toList());
    if (sample.expected().containsKey("audit_hash")) {
      sample.assertAuditContinues(node);
    }
  }
}
