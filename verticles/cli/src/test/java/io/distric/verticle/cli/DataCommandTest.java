package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.folder.DamagedDataException;
import io.distric.qa.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DataCommandTest {

  /** The sample of 2.1.0 has a gap in its journal on purpose. */
  private static final Path DAMAGED = Path.of("../../qa/released/e453b130a/data.zip");

  @TempDir private Path dir;

  private final Console console = new Console();

  static List<Path> samples() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../../qa/released"), 2)) {
      return files
          .filter(it -> it.endsWith("data.zip") || it.endsWith("format-2.zip"))
          .filter(it -> !it.equals(DAMAGED))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void shouldFindNoDamageInTheDataOfARelease(Path sample) throws IOException {
    // when
    int exit = console.run("data check --data " + unpack(sample));

    // then
    assertEquals(0, exit, console.out() + console.err());
    assertTrue(console.out().startsWith("Found no damage"), console.out());
  }

  @Test
  void shouldFindTheGapInTheDamagedDataOfARelease() throws IOException {
    // when
    int exit = console.run("data check --data " + unpack(DAMAGED));

    // then
    assertEquals(3, exit, console.out() + console.err());
    assertTrue(console.out().contains("lacks the records of log entries 13 to 13"), console.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity", "raft/groups"})
  void shouldNameASmallFileAfterEachCutAndEachChangedByte(String name) throws IOException {
    // given
    Path data = unpack(Path.of("../../qa/released/f94d094a/data.zip"));
    Path file = data.resolve(name);
    byte[] whole = Files.readAllBytes(file);
    SplittableRandom random = Seed.random();

    for (int at = 0; at < whole.length - 1; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      // The first release wrote an identity without its last line.
      int cut = Math.min(at, whole.length - "\nFOUNDER\n".length() - 1);
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, cut))) {
        Files.write(file, damaged);

        // when
        console.run("data check --data " + data);

        // then
        assertTrue(console.out().contains(file + "'"), at + ": " + console.out() + console.err());
      }
    }
  }

  @Test
  void shouldEndARefusedStartWithACodeThatTheUnitDoesNotRestart() throws IOException {
    // given
    Console refusing =
        new Console(
            _ -> {
              throw new DamagedDataException("a file is missing");
            });

    // when
    int exit = refusing.run("coordinator --data " + dir);

    // then
    assertEquals(9, exit, refusing.err());
    assertTrue(refusing.err().contains("DC-7011: a file is missing"), refusing.err());
    assertTrue(
        Files.readAllLines(Path.of("../../deploy/systemd/distric.service"))
            .contains("RestartPreventExitStatus=2 9"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "accept-loss --confirm"})
  void shouldRefuseAFolderWithoutData(String verb) {
    assertEquals(1, console.run("data " + verb + " --data " + dir));
    assertTrue(console.err().contains("is not the data folder"), console.err());
    assertFalse(Files.exists(dir.resolve("lock")));
  }

  private Path unpack(Path sample) throws IOException {
    try (ZipFile zip = new ZipFile(sample.toFile())) {
      for (ZipEntry entry : zip.stream().filter(it -> !it.isDirectory()).toList()) {
        Path file = dir.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip.getInputStream(entry), file);
      }
    }
    return dir.resolve("data");
  }
}
