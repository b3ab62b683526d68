package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.NodeVerticle;
import io.distric.dsl.ast.Model;
import io.distric.task.api.TaskPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Java programs that were compiled against the last release keep working. */
final class PublicSignaturesTest {

  private static final Path LIST = Path.of("../released/signatures/jar.txt");

  private static final Path GUIDE = Path.of("../../docs/rules/embedding.md");

  @Test
  void shouldKeepTheSignaturesOfTheLastRelease() throws Exception {
    // given
    List<String> released = PublicSignatures.released(LIST);
    List<Path> modules = new ArrayList<>();
    for (Class<?> type : List.of(Model.class, TaskPlugin.class, NodeVerticle.class)) {
      modules.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    // when
    List<String> breaks = PublicSignatures.breaks(released, PublicSignatures.in(modules));

    // then
    assertEquals(List.of(), breaks);
  }

  @Test
  void shouldProtectTheTypesThatTheGuideLists() throws IOException {
    // when
    List<String> listed = new ArrayList<>();
    for (String row : Files.readAllLines(GUIDE)) {
      if (row.startsWith("| `")) {
        String[] cells = row.replaceAll("[` ]", "").split("\\|", -1);
        Stream.of(cells[2].split(",", -1)).forEach(type -> listed.add(cells[1] + "/" + type));
      }
    }

    // then
    assertEquals(new TreeSet<>(PublicSignatures.EMBEDDING_TYPES), new TreeSet<>(listed));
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
