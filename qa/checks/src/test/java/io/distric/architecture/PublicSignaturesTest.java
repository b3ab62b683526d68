package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.NodeVerticle;
import io.distric.dsl.ast.Model;
import io.distric.task.api.TaskPlugin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java programs that were compiled against a release keep working. */
final class PublicSignaturesTest {

  private static final Path RELEASED = Path.of("../released");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "signatures.txt",
        "f94d094a/signatures.txt",
        "d3f4183e/signatures.txt",
        "a4f23fec/signatures.txt",
        "c7aca5c92/signatures.txt",
        "23f26993e/signatures.txt"
      })
  void shouldKeepTheSignaturesOfARelease(String file) throws Exception {
    // given
    List<Path> modules = new ArrayList<>();
    for (Class<?> type : List.of(Model.class, TaskPlugin.class, NodeVerticle.class)) {
      modules.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    // when
    List<String> breaks =
        PublicSignatures.breaks(
            Files.readAllLines(RELEASED.resolve(file)), PublicSignatures.in(modules));

    // then
    assertEquals(List.of(), breaks);
  }

  @Test
  void shouldFindAMissingMethodAndANewOneThatUsersMustImplement() {
    // given
    List<String> released = List.of("Plugin is open", "Plugin has run()V");
    List<String> current =
        List.of("Plugin is open", "Plugin requires stop()V", "Added requires stop()V");

    // when
    List<String> breaks = PublicSignatures.breaks(released, new TreeSet<>(current));

    // then
    assertEquals(List.of("missing: Plugin has run()V", "new: Plugin requires stop()V"), breaks);
  }
}
