package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were compiled against a release of this library keep working. */
final class ReleasedClientTest {

  private static final String COMPARISON =
      "../../../qa/checks/src/test/java/io/distric/architecture/PublicSignatures.java";
  private static final Path RELEASED = Path.of("../../../qa/released");

  /** Shows that the comparison finds a missing signature. */
  private static final String INVENTED = "client/Client has invented()V";

  @ParameterizedTest
  @ValueSource(strings = {"d3f4183e", "a4f23fec", "c7aca5c92", "23f26993e"})
  void shouldKeepAllSignaturesExceptAnInventedOne(String release, @TempDir Path dir)
      throws Exception {
    // given
    String released = Files.readString(RELEASED.resolve(release).resolve("java-client.txt"));
    Path list = Files.writeString(dir.resolve("list"), released + INVENTED);
    Path classes =
        Path.of(Client.class.getProtectionDomain().getCodeSource().getLocation().toURI());

    // when
    Process comparison =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                COMPARISON,
                classes.toString(),
                Client.class.getPackageName(),
                list.toString())
            .redirectOutput(dir.resolve("breaks").toFile())
            .redirectError(dir.resolve("errors").toFile())
            .start();

    // then
    assertEquals(0, comparison.waitFor(), Files.readString(dir.resolve("errors")));
    assertEquals(List.of("missing: " + INVENTED), Files.readAllLines(dir.resolve("breaks")));
  }
}
