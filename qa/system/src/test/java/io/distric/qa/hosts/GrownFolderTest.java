package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that {@code distric cluster init} copies from a node, and its warnings. */
final class GrownFolderTest {

  private static final String KEY = "dk_{host}$1_0123456789abcdef0123456789";

  private final Console console = new Console();

  @TempDir private Path dir;

  @Test
  void shouldGiveTheFirstHostTheDataAndAllHostsTheKeyAndThePartitions() throws Exception {
    // given
    Path home = dir.resolve("my#node");
    String data = home.resolve("data").toString();
    String[] settings = {
      "node.id", "old", "coordinate.partitions", "2", "http.insecure", "false", "http.key", KEY
    };
    try (LocalNode _ = LocalNode.start(home, "rules: []", settings)) {
      assertEquals(2, init("b.test,old.test", "--from", data));
      assertTrue(console.err().contains("which the host 'old.test' would get too"), console.err());

      // when
      assertEquals(0, init("b.test,a.test,c.test", "--from", data), console.err());
    }

    // then
    assertLines("b.test", "  id: \"old\"", "  data: \"" + data + "\"");
    assertLines("a.test", "  id: \"a\"", "  data: /var/lib/distric/data");
    for (String host : List.of("a.test", "b.test", "c.test")) {
      assertLines(host, "  key: \"" + KEY + "\"", "  partitions: 2", "  capacity: 4096");
    }
    assertTrue(console.err().contains("can write only in /var/lib/distric"), console.err());
    assertFalse(console.err().contains("runs tasks"), console.err());

    // when
    assertEquals(0, console.run("cluster add-coordinator d.test --dir " + dir.resolve("cluster")));

    // then
    assertLines("d.test", "  partitions: 2");
  }

  @Test
  void shouldWriteNothingForAFolderWithoutANode() {
    // when
    int exit = init("a.test", "--from", dir.toString());

    // then
    assertEquals(2, exit);
    assertTrue(console.err().contains("is not the data folder of a node"), console.err());
    assertFalse(Files.exists(dir.resolve("cluster")));
  }

  @Test
  void shouldWarnIfNothingRunsTasks() {
    // when
    int exit = init("a.test,b.test,c.test");

    // then
    assertEquals(0, exit);
    assertTrue(console.err().contains("nothing in this cluster runs tasks"), console.err());
  }

  @Test
  void shouldNotWarnOfAClusterWithWorkers() {
    // when
    int exit = init("a.test,b.test,c.test", "--workers", "w.test");

    // then
    assertEquals(0, exit);
    assertEquals("", console.err());
  }

  @Test
  void shouldNotAdviseEditingTheIdentityForAnotherId() throws Exception {
    // given
    LocalNode.start(dir, "rules: []").close();

    // when
    Exception refusal =
        assertThrows(IOException.class, () -> LocalNode.start(dir, "rules: []", "node.id", "new"));

    // then
    String message = String.valueOf(refusal.getMessage());
    assertTrue(message.contains("remove the setting"), message);
    assertFalse(message.contains("data/identity"), message);
  }

  private void assertLines(String host, String... lines) throws IOException {
    List<String> all = Files.readAllLines(dir.resolve("cluster/" + host + "/distric.yaml"));
    assertTrue(all.containsAll(List.of(lines)), String.join("\n", all));
  }

  private int init(String coordinators, String... more) {
    List<String> words =
        new ArrayList<>(List.of("cluster", "init", "--coordinators", coordinators));
    words.addAll(List.of("--out", dir.resolve("cluster").toString()));
    words.addAll(List.of(more));
    return console.run(String.join(" ", words));
  }
}
