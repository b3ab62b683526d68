package io.distric.catalog.folder;

import static io.distric.catalog.CatalogHarness.await;
import static io.distric.catalog.CatalogHarness.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.CatalogHarness;
import io.distric.catalog.FakeLanguage;
import io.distric.catalog.item.CatalogItem;
import io.distric.telemetry.Health;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CatalogFolderTest {

  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  private final CatalogHarness harness =
      new CatalogHarness(
          new FakeLanguage(), Map.of("catalog.debounce", "50ms", "catalog.rescanInterval", "5s"));
  private final Health health = new Health();
  @TempDir Path folder;
  private CatalogFolder watched;

  @AfterEach
  void close() throws IOException {
    if (watched != null) {
      watched.close();
    }
    harness.close();
  }

  @Test
  void shouldApplyTheFolderAtStart() throws Exception {
    // given
    write("a.yaml", "rule a x");
    write("deeper/b.json", "rule b x");

    // when
    boolean applied = start();

    // then
    assertTrue(applied);
    assertEquals(1, harness.version());
    assertEquals("folder:" + folder.getFileName(), item("b").origin());
    assertEquals("2 files applied, version 1", detail());
  }

  @Test
  void shouldApplyASavedFileBeforeTheNextRegularCheck() throws Exception {
    // given: no regular check of the folder during the test
    write("a.yaml", "rule a x");
    Map<String, String> settings =
        Map.of("catalog.debounce", "50ms", "catalog.rescanInterval", "1h");
    try (CatalogHarness told = new CatalogHarness(new FakeLanguage(), settings)) {
      start(folder, told, InstantSource.system());

      for (int i = 0; i < 3; i++) {
        // when
        String text = "rule a title" + i;
        write("a.yaml", text);

        // then
        await(
            () ->
                told.service.queries().find(rule("a")).stream()
                    .anyMatch(item -> item.content().equals(text)));
      }
    }
  }

  @Test
  void shouldSeeFilesInNewFoldersAndAtomicRenames() throws Exception {
    // given
    start();

    // when
    write("new/.b.yaml.tmp", "rule b x");
    Files.move(
        folder.resolve("new/.b.yaml.tmp"),
        folder.resolve("new/b.yaml"),
        StandardCopyOption.ATOMIC_MOVE);

    // then
    await(() -> harness.find(rule("b")) != null);
    await(() -> harness.version() == 1);
  }

  @Test
  void shouldApplySeveralFilesAsOneVersion() throws Exception {
    // given: a busy machine can delay this test for longer than the usual 50 ms
    try (CatalogHarness patient =
        new CatalogHarness(new FakeLanguage(), Map.of("catalog.debounce", "2s"))) {
      start(folder, patient, InstantSource.system());

      // when
      for (int i = 0; i < 20; i++) {
        write("f" + i + ".yaml", "rule r" + i + " x");
      }

      // then
      await(() -> patient.version() > 0);
      assertEquals(20, patient.service.reference().get().matcher().size());
      assertEquals(1, patient.version());
    }
  }

  /** A log file that grows in the folder does not block its rules. */
  @Test
  void shouldApplyRulesWhileATableThatTheyDoNotUseChanges() throws Exception {
    // given
    write("a.yaml", "rule a x");
    write("log.csv", "x");
    age("a.yaml");

    // when
    boolean applied = start(folder, harness, whileWritten("log.csv"));

    // then
    assertTrue(applied);
    assertNotNull(harness.find(rule("a")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.yaml", "t.csv"})
  void shouldWaitUntilFilesHaveNotChangedForTheDebounceTime(String fresh) throws Exception {
    // given
    write("a.yaml", "rule a from t.csv");
    write("t.csv", "x");
    age("a.yaml");
    Files.setLastModifiedTime(folder.resolve(fresh), FileTime.from(EPOCH));
    AtomicReference<Instant> now = new AtomicReference<>(EPOCH);

    // when
    boolean applied;
    try (CatalogHarness slow =
        new CatalogHarness(new FakeLanguage(), Map.of("catalog.debounce", "9s"))) {
      applied = start(folder, slow, () -> now.updateAndGet(before -> before.plusSeconds(1)));
    }

    // then
    assertTrue(applied, this::detail);
    assertFalse(now.get().isBefore(EPOCH.plusSeconds(9)), now::toString);
  }

  @Test
  void shouldNotApplyRulesWhileTheirTableChanges() throws Exception {
    // given
    write("a.yaml", "rule a from t.csv");
    write("t.csv", "x");
    age("a.yaml");

    // when
    boolean applied = start(folder, harness, whileWritten("t.csv"));

    // then
    assertFalse(applied);
    assertEquals(0, harness.version());
    assertTrue(detail().contains("keep changing"), detail());
  }

  @Test
  void shouldNotApplyAnIncompleteFileThatIsWrittenRepeatedly() throws Exception {
    // given: a clock that stops while the writer is busy
    write("a.yaml", "rule a x\nrule b x");
    AtomicBoolean writing = new AtomicBoolean();
    InstantSource clock = () -> writing.get() ? modified("a.yaml") : Instant.now();
    try (CatalogHarness slow =
        new CatalogHarness(new FakeLanguage(), Map.of("catalog.debounce", "1s"))) {
      start(folder, slow, clock);
      writing.set(true);
      long version = slow.version();

      // when
      long deadline = System.nanoTime() + Duration.ofMillis(1_800).toNanos();
      while (System.nanoTime() < deadline) {
        write("a.yaml", "rule a x");
        LockSupport.parkNanos(Duration.ofMillis(9).toNanos());
        write("a.yaml", "rule a x\nrule b x");
        LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        assertEquals(version, slow.version());
      }
      writing.set(false);

      // then
      await(() -> detail().contains("1 files applied"));
      assertEquals(version, slow.version());
      assertNotNull(slow.find(rule("b")));
    }
  }

  @Test
  void shouldIgnoreTemporaryFilesOfEditors() throws Exception {
    // given
    write(".a.yaml", "broken");
    write(".git/a.yaml", "broken");
    write("a.yaml~", "broken");
    write("#a.yaml#", "broken");
    write("a.yaml.swp", "broken");
    write("notes.txt", "broken");

    // when
    boolean applied = start();

    // then
    assertTrue(applied);
    assertEquals(0, harness.version());
  }

  @Test
  void shouldChangeNothingWhileAFileIsInvalid() throws Exception {
    // given
    write("a.yaml", "rule a x");
    start();

    // when
    write("b.yaml", "\nbroken b");
    write("a.yaml", "rule a y");

    // then
    await(() -> detail().contains("b.yaml:2:1"));
    assertEquals("rule a x", item("a").content());
    assertTrue(detail().contains("catalog version 1 stays active"), detail());
    assertTrue(health.report().up());
    write("b.yaml", "rule b x");
    await(() -> harness.version() == 2);
    assertEquals("rule a y", item("a").content());
  }

  @Test
  void shouldReportTheFirstErrorAndTheNumberOfOthers() throws Exception {
    // given
    write("a.yaml", "broken\n".repeat(30));

    // when
    boolean applied = start();

    // then
    assertFalse(applied);
    List<String> lines = detail().lines().toList();
    assertEquals(22, lines.size());
    assertTrue(lines.get(20).contains("a.yaml:20:1: R101"), lines.get(20));
    assertEquals(
        "  and 10 more; run 'distric check -f " + folder + "' for a summary", lines.get(21));
  }

  @Test
  void shouldKeepTheLastValidCatalogWhenTheFolderIsInvalidAtStart() throws Exception {
    // given
    write("a.yaml", "rule a x");
    start();
    watched.close();
    write("a.yaml", "broken");

    // when
    boolean applied = start();

    // then
    assertFalse(applied);
    assertEquals("rule a x", item("a").content());
    assertTrue(detail().contains("a.yaml:1:1: R101"), detail());
  }

  @Test
  void shouldKeepTheItemsOfAMissingFolder() throws Exception {
    // given
    write("rules/a.yaml", "rule a x");
    Path inner = folder.resolve("rules");
    start(inner, harness, InstantSource.system());
    assertNotNull(harness.find(rule("a")));

    // when
    Files.move(inner, folder.resolve("away"));

    // then
    await(() -> detail().contains("does not exist"));
    assertNotNull(harness.find(rule("a")));
    Files.delete(folder.resolve("away/a.yaml"));
    Files.move(folder.resolve("away"), inner);
    await(() -> detail().contains("the files declare nothing, so the change deletes 1 item"));
    assertNotNull(harness.find(rule("a")));
  }

  @Test
  void shouldRemoveTheItemsOfADeletedFile() throws Exception {
    // given
    write("a.yaml", "rule a x");
    write("b.yaml", "rule b x");
    start();

    // when
    Files.delete(folder.resolve("a.yaml"));

    // then
    await(() -> harness.version() == 2);
    assertNull(harness.find(rule("a")));
    assertNotNull(harness.find(rule("b")));
  }

  @Test
  void shouldNameAFileThatIsNotUtf8() throws Exception {
    // given
    Files.write(folder.resolve("a.yaml"), "x\nrule é".getBytes(StandardCharsets.ISO_8859_1));

    // when
    boolean applied = start();

    // then
    assertFalse(applied);
    assertTrue(detail().contains("a.yaml:2:6 is not UTF-8"), detail());
  }

  private boolean start() throws Exception {
    return start(folder, harness, InstantSource.system());
  }

  private boolean start(Path dir, CatalogHarness with, InstantSource clock) throws Exception {
    watched = new CatalogFolder(dir, with.service, with.config, clock);
    watched.register(health);
    return watched.start().get();
  }

  /** Writes a file with an old time stamp. */
  private void age(String name) throws IOException {
    Files.setLastModifiedTime(folder.resolve(name), FileTime.from(EPOCH.minusSeconds(3600)));
  }

  private Instant modified(String name) {
    try {
      return Files.getLastModifiedTime(folder.resolve(name)).toInstant();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A clock that advances by a second at each call. A file is written at each of these times. */
  private InstantSource whileWritten(String name) {
    AtomicReference<Instant> now = new AtomicReference<>(EPOCH);
    return () -> {
      Instant read = now.updateAndGet(before -> before.plusSeconds(1));
      try {
        Files.setLastModifiedTime(folder.resolve(name), FileTime.from(read));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return read;
    };
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private CatalogItem item(String id) {
    CatalogItem item = harness.find(rule(id));
    assertNotNull(item);
    return item;
  }

  private String detail() {
    return health.report().checks().getFirst().result().detail();
  }
}
