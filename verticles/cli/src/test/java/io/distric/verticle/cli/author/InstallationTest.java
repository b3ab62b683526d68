package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.node.ProductVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstallationTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "TYPESCRIPT, typescript/distric-%s.tgz, -SNAPSHOT",
    "PYTHON, python/distric-%s-py3-none-any.whl, .dev0"
  })
  void shouldIgnoreTheLibrariesOfOtherVersions(
      ProjectLanguage language, String name, String snapshot) throws Exception {
    // given
    Installation jar = new Installation(dir.resolve("distric.jar"));
    create("libraries/" + name.formatted("1.0.0"));
    create("libraries/" + name.formatted("99.0.0"));
    assertThrows(CliException.class, () -> jar.library(language));

    // when
    Path own =
        create("libraries/" + name.formatted(ProductVersion.text().replace("-SNAPSHOT", snapshot)));

    // then
    assertEquals(own, jar.library(language));
  }

  @Test
  void shouldAskForABuildUntilACheckoutHasTheLibrariesOfItsVersion() throws IOException {
    // given
    String artifact = "target/libraries/java/io/distric/distric-vertx/";
    create("verticles/pom.xml");
    create(artifact + "1.0.0/a.jar");
    Installation checkout = new Installation(dir.resolve("verticles/target/distric.jar"));
    assertTrue(checkout.javaBuild().isPresent());

    // when
    create(artifact + ProductVersion.text() + "/a.jar");

    // then
    assertTrue(checkout.javaBuild().isEmpty());
  }

  private Path create(String path) throws IOException {
    Files.createDirectories(dir.resolve(path).getParent());
    return Files.createFile(dir.resolve(path));
  }
}
