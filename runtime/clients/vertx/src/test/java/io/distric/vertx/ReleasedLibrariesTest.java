package io.distric.vertx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.worker.Worker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were compiled against a release of the three Java libraries keep working. */
@Tag("slow")
final class ReleasedLibrariesTest {

  private static final String COMPARISON =
      "../../../qa/checks/src/test/java/io/distric/architecture/PublicSignatures.java";
  private static final Path LISTS = Path.of("../../../qa/released/signatures");

  /** Shows that the comparison finds a missing signature. */
  private static final String INVENTED = "client/Client has invented()V";

  @ParameterizedTest
  @ValueSource(classes = {Client.class, Worker.class, TaskVerticle.class})
  void shouldKeepAllSignaturesExceptAnInventedOne(Class<?> type, @TempDir Path dir)
      throws Exception {
    // given
    String name = type.getPackageName().replace("io.distric.", "java-");
    String released = Files.readString(LISTS.resolve(name + ".txt"));
    Path list = Files.writeString(dir.resolve("list"), released + INVENTED);
    Path classes = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());

    // when
    Process comparison =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                COMPARISON,
                classes.toString(),
                type.getPackageName(),
                list.toString())
            .redirectOutput(dir.resolve("breaks").toFile())
            .redirectError(dir.resolve("errors").toFile())
            .start();

    // then
    assertEquals(0, comparison.waitFor(), Files.readString(dir.resolve("errors")));
    assertEquals(List.of("missing: " + INVENTED), Files.readAllLines(dir.resolve("breaks")));
  }
}
