package notices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JarNoticesIT {

  private static final List<String> EXPECTED =
      List.of(
          "Jar: ch.qos.logback:logback-core:",
          "Jar: org.eclipse.lsp4j:org.eclipse.lsp4j:",
          "Eclipse Public License - v 2.0",
          "The ANTLR Project",
          "The Go Authors",
          "META-INF/NOTICE of com.hazelcast:hazelcast",
          "Embeds: io.netty:netty-codec-http2:",
          "Embeds: io.grpc:grpc-netty:",
          "== preact ",
          "== @codemirror/view ");

  @Test
  void shouldHaveOurLicenceAndTheNoticesOfLibraries() throws IOException {
    // given
    try (FileSystem jar = FileSystems.newFileSystem(Path.of(System.getProperty("distric.jar")))) {
      // when
      String notices = Files.readString(jar.getPath("META-INF", Notices.FILE));

      // then
      assertEquals(List.of(), EXPECTED.stream().filter(it -> !notices.contains(it)).toList());
      assertEquals(-1, Files.mismatch(Path.of("../../LICENSE"), jar.getPath("META-INF/LICENSE")));
      assertFalse(notices.contains("netty-tcnative-boringssl-static:"));
      assertTrue(Files.exists(jar.getPath("META-INF/maven/io.vertx/vertx-core/pom.properties")));
      assertFalse(Files.exists(jar.getPath("THIRD-PARTY.txt")));
    }
  }
}
