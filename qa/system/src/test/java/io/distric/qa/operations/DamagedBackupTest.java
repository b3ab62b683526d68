package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ClusterBackups;
import io.distric.backup.store.ReadBack;
import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.LocalNode;
import io.distric.storage.DurableFile;
import io.distric.storage.journal.JournalCopy;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Damages the objects in the target of a node. */
final class DamagedBackupTest {

  private static final String CATALOG =
      """
      rules:
        - {id: echo, when: pad is present, actions: [{workflow: echo}]}
        - {id: loan, when: loan is present, actions: [{workflow: loan}]}
      workflows:
        - {id: echo, tasks: [{id: echo, task: core.noop}]}
        - {id: loan, tasks: [{id: repaid, wait: {signal: repaid}}]}
      """;
  private static final String GAP = "the history has a gap: namespace 'default', partition 0, log";

  private enum Damage {
    FLIP,
    TRUNCATE,
    DELETE;

    void apply(Path object) throws IOException {
      byte[] bytes = Files.readAllBytes(object);
      bytes[bytes.length / 2] ^= 1;
      switch (this) {
        case FLIP -> Files.write(object, bytes);
        case TRUNCATE -> Files.write(object, Arrays.copyOf(bytes, bytes.length / 2));
        case DELETE -> Files.delete(object);
      }
    }
  }

  @TempDir private Path dir;
  private Path target;
  private Path key;
  private final Random random = new Random(1);

  @BeforeEach
  void createKey() {
    target = dir.resolve("target");
    key = dir.resolve("backup.key");
    run(0, "backup key " + key);
  }

  @Test
  void shouldRestoreOrStopCallingABackupGoodWhicheverObjectIsDamaged() throws Exception {
    // given: a backup, an erasure that it lacks, and a later backup
    try (LocalNode node = LocalNode.start(dir.resolve("old"), CATALOG)) {
      node.send("{\"loan\": 1}");
      node.send("{\"pad\": 1}", "Idempotency-Key", "m-1");
      addHistory(node, 2, 100);
    }
    try (LocalNode node = start("old")) {
      awaitBackup();
      run(0, "erase --message m-1 --url " + node.node().url());
      await("the entry and its ids", () -> Files.exists(target.resolve("erased-ids")));
      awaitBackup();
    }
    keepOnly(List.of(rows().getLast().getString("id"), rows().getFirst().getString("id")));
    try (BackupTarget opened = open()) {
      backups(opened).deleteOld(Instant.now(), Duration.ofDays(1));
    }
    Map<Path, byte[]> intact = new TreeMap<>();
    for (Path object : files(target)) {
      intact.put(object, Files.readAllBytes(object));
    }
    assertFalse(
        run(0, restore("whole") + " --id " + rows().getLast().getString("id"))
            .matches("(?s).*(not erased|has lost).*"));
    List<String> results = new ArrayList<>();

    for (Path object : intact.keySet()) {
      String name = target.relativize(object).toString();
      boolean hasRecords = !isEmptyJournalFile(name);
      for (Damage damage : Damage.values()) {
        // when
        damage.apply(object);
        readBack();

        // then
        for (JsonObject row : rows()) {
          results.add(assertAsListed(row, damage, name, hasRecords));
        }
        reset(intact);
      }
    }
    assertTrue(
        results.containsAll(List.of("none", "history", "state", "manifest", "erasure")),
        results::toString);
  }

  /** The rewrite after an erasure can leave such a file, and its loss causes no gap. */
  private boolean isEmptyJournalFile(String object) throws IOException {
    try (BackupTarget opened = open()) {
      return Arrays.equals(opened.get(object), JournalCopy.emptyFile(0));
    }
  }

  /** Restores a backup, and returns the damage in its row. */
  private String assertAsListed(JsonObject row, Damage done, String object, boolean hasRecords)
      throws IOException {
    String damage = row.getString("damage");
    Console console = new Console();
    int code = console.run(restore("new") + " --skip-damaged --id " + row.getString("id"));
    String output = done + " " + object + ": " + row + "\n" + console.out() + console.err();
    assertEquals(damage.equals("none"), row.getString("state").equals("good"), output);
    assertEquals(code == 0, Files.exists(dir.resolve("new/data")), output);
    boolean gap = damage.equals("history") && hasRecords;
    assertEquals(gap, output.contains(GAP), output);
    assertEquals(gap, output.contains("cause: the object '" + object), output);
    if (object.startsWith("eras") && code == 0) {
      // A backup from before the erasure needs its objects, and must not lack one in silence.
      boolean needed = row.getString("id").equals(rows().getLast().getString("id"));
      assertTrue(
          !needed || output.contains("not erased by") || output.contains("has lost the erasure"),
          output);
    }
    assertEquals(
        object.startsWith("erasures/") && done != Damage.DELETE, damage.equals("erasure"), output);
    switch (damage) {
      case "none", "history" -> assertEquals(0, code, output);
      case "erasure" -> assertTrue(code == 0 || console.err().contains("erasure"), output);
      default -> assertTrue(code == 1 && output.contains("an earlier one"), output);
    }
    DurableFile.deleteAll(dir.resolve("new"));
    return damage;
  }

  private void reset(Map<Path, byte[]> intact) throws IOException {
    DurableFile.deleteAll(target);
    for (Map.Entry<Path, byte[]> file : intact.entrySet()) {
      Files.createDirectories(file.getKey().resolveSibling(""));
      Files.write(file.getKey(), file.getValue());
    }
  }

  @Test
  @Tag("all")
  @Timeout(300)
  void shouldWorkAcrossAGapInTheMiddleOfAFile() throws Exception {
    // given: a journal file of at least three pieces
    List<String> finished;
    try (LocalNode node = LocalNode.start(dir.resolve("old"), CATALOG)) {
      node.send("{\"loan\": 1}");
      finished = addHistory(node, 100, 75_000);
    }
    try (var _ = start("old")) {
      awaitBackup();
    }
    List<Path> large = files(target.resolve("objects"));
    large.removeIf(it -> it.toFile().length() < 2 << 20);
    Damage.FLIP.apply(large.get(1));
    assertContains("--skip-damaged", run(1, restore("new")));
    assertContains("only history is damaged", run(0, backup("list")));

    // when
    assertContains(GAP, run(0, restore("new") + " --skip-damaged"));

    // then
    int kept;
    try (LocalNode node = start("new").release()) {
      kept = node.count("completed");
      assertTrue(kept > 50 && kept < 100, "kept: " + kept);
      assertEquals("completed", node.instance(finished.getFirst()).getString("status"));
      assertEquals("completed", node.instance(finished.getLast()).getString("status"));
      assertStreamCrossesGap(node, finished.getLast());
      assertEquals(1, node.count("running"));
      addHistory(node, 1, 10);
      awaitBackup();
    }
    assertFalse(run(0, restore("third")).contains(GAP));
    try (LocalNode node = LocalNode.start(dir.resolve("third"), CATALOG)) {
      assertEquals(kept + 1, node.count("completed"));
    }
  }

  private static void assertStreamCrossesGap(LocalNode node, String last) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/stream?from=start"))
            .header("Accept", "text/event-stream")
            .build();
    try (HttpClient http = HttpClient.newHttpClient();
        Stream<String> lines = http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
      assertTrue(lines.dropWhile(it -> !it.contains("\"gap\"")).anyMatch(it -> it.contains(last)));
    }
  }

  @Test
  @Tag("all")
  void shouldMendSharedHistoryAndReportTheStateOfAnOldBackup() throws Exception {
    try (LocalNode node = start("old")) {
      // given
      addHistory(node, 2, 50_000);
      String old = awaitBackup();
      Path history =
          files(target.resolve("objects")).stream()
              .max(Comparator.comparingLong(it -> it.toFile().length()))
              .orElseThrow();
      byte[] before = Files.readAllBytes(history);

      // when
      Damage.FLIP.apply(history);

      // then: a new upload begins with another salt
      await("the upload", () -> Arrays.mismatch(before, bytes(history)) < before.length / 2);
      run(0, backup("verify") + " --id " + old);
      Path state = history.resolveSibling(rows().getLast().getString("id") + "-0");
      node.replaceCatalog(CATALOG.replace("pad is present", "pad is present and n is present"));
      node.send("{\"loan\": 1}");
      awaitBackup();
      Damage.FLIP.apply(state);
      await("the finding", () -> doctor(node).contains(state.getFileName().toString()));
      assertEquals("damaged", rows().getLast().getString("state"));
      assertEquals("good", rows().getFirst().getString("state"));
      keepOnly(List.of(rows().getFirst().getString("id")));
      await("its end", () -> !doctor(node).contains("found damage"));
    }
  }

  @Test
  void shouldNameDamageOfTheNodeAndKeepTheWholeBackup() throws Exception {
    // given
    Path file = dir.resolve("a.backup");
    try (LocalNode node = LocalNode.start(dir.resolve("old"), CATALOG)) {
      node.send("{\"loan\": 1}");
      addHistory(node, 10, 1000);
      String create = "backup create " + file + " --replace --url " + node.node().url();
      run(0, create);
      List<Path> journal = files(dir.resolve("old/data/journal/tasks-0"));
      journal.removeIf(it -> !it.toString().endsWith(".journal"));
      Damage.FLIP.apply(journal.getFirst());

      // when
      assertContains(GAP, run(3, create));
      assertContains(".whole'. Erasures do not change it", run(3, create));
    }

    // then
    assertContains(GAP, run(3, "backup verify " + file));
    assertContains("is complete", run(0, "backup verify " + file + ".whole"));
    run(0, "backup restore " + file + " --data " + dir.resolve("new/data"));
    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG)) {
      assertEquals(1, node.count("running"));
      assertTrue(node.count("completed") >= 9);
    }
  }

  @Test
  void shouldRefuseTheOptionWithoutATarget() {
    assertContains("from a target", run(2, "backup restore a.backup --skip-damaged"));
  }

  private LocalNode start(String name) throws IOException, InterruptedException {
    return LocalNode.start(
        dir.resolve(name),
        CATALOG,
        "backup.target",
        target.toString(),
        "backup.keyFile",
        key.toString(),
        "backup.every",
        "1s");
  }

  /** Returns the ids of new finished instances. */
  private List<String> addHistory(LocalNode node, int count, int bytes) throws Exception {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] pad = new byte[bytes];
      random.nextBytes(pad);
      String message =
          new JsonObject().put("pad", Base64.getEncoder().encodeToString(pad)).encode();
      ids.add(node.result(message).getString("workflow_instance_id"));
    }
    return ids;
  }

  /** Does what the cluster does after a backup. One round reads a small target completely. */
  private void readBack() throws IOException {
    try (BackupTarget opened = open()) {
      ReadBack.run(
          backups(opened),
          Instant.now(),
          new ReadBack.Limits(Duration.ofDays(7), Duration.ofMinutes(15), () -> false, () -> {}));
    }
  }

  private BackupTarget open() throws IOException {
    var settings = Map.of("backup.target", target.toString(), "backup.keyFile", key.toString());
    return BackupTarget.open(ConfigLoader.with(settings).backup());
  }

  private ClusterBackups backups(BackupTarget opened) {
    return new ClusterBackups(opened, rows().getFirst().getString("cluster"));
  }

  /** Deletes the manifests of other backups that are older than the last of some. */
  private void keepOnly(List<String> ids) throws IOException {
    for (Path manifest : files(target.resolve("backups"))) {
      String id = manifest.getFileName().toString().replaceFirst("\\..*", "");
      if (!ids.contains(id) && id.compareTo(ids.getLast()) < 0) {
        Files.delete(manifest);
      }
    }
  }

  /** Returns the id of a backup that has begun after this call. */
  private String awaitBackup() {
    String now = Instant.now().plusMillis(1).toString().replaceAll("[-:.]", "");
    await("a backup", () -> rows().stream().anyMatch(it -> it.getString("id").compareTo(now) > 0));
    return rows().getFirst().getString("id");
  }

  private List<JsonObject> rows() {
    Console console = new Console();
    console.run(backup("list") + " --all -o json");
    return console.out().lines().map(JsonObject::new).toList();
  }

  private String backup(String verb) {
    return "backup " + verb + " " + target + " --key-file " + key;
  }

  private String restore(String name) {
    return backup("restore") + " --data " + dir.resolve(name).resolve("data");
  }

  private static String doctor(LocalNode node) {
    Console console = new Console();
    console.run("doctor --url " + node.node().url());
    return console.out();
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Lists all files, also while a node renames its temporary ones. */
  private static List<Path> files(Path folder) {
    List<Path> found = new ArrayList<>();
    for (File file : Objects.requireNonNull(folder.toFile().listFiles())) {
      if (file.isDirectory()) {
        found.addAll(files(file.toPath()));
      } else if (!file.getName().endsWith(".part")) {
        found.add(file.toPath());
      }
    }
    found.sort(Comparator.naturalOrder());
    return found;
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static String run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
