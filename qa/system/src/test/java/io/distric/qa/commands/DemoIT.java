package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.launch.Main;
import io.distric.verticle.process.Logging;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class DemoIT {

  private static final int SCREEN_LINES = 24;

  @Test
  void shouldAccountForEveryMessageAndLeaveNothingBehind() throws IOException {
    String shown = assertAllAccountedFor("demo");
    // Warnings depend on the machine.
    Stream<String> own =
        shown
            .lines()
            .dropWhile(line -> !line.contains(" is ready: "))
            .filter(line -> !line.contains(" WARN "));
    assertTrue(own.count() <= SCREEN_LINES, shown);
    for (String status : List.of("completed", "compensated", "failed")) {
      assertEquals(1, shown.lines().filter(line -> line.contains(status + ": ")).count(), shown);
    }
    assertTrue(shown.contains("-- sent 1200/1200"), shown);
  }

  @Test
  @Tag("all")
  void shouldAccountForEveryMessageWhenTheLeaderAndAWorkerAreKilled() throws IOException {
    String shown = assertAllAccountedFor("demo", "--cluster", "--all");
    assertTrue(shown.lines().filter(line -> line.contains(" -> ")).count() > 800, shown);
    assertTrue(shown.contains("MATCHED BY RULE") && shown.contains("rule-001 "), shown);
    assertTrue(shown.contains("killed the leading coordinator"), shown);
  }

  private static String assertAllAccountedFor(String... command) throws IOException {
    // given
    List<Path> before = folders();
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    PrintStream out = System.out;
    System.setOut(new PrintStream(shown, true, StandardCharsets.UTF_8));

    // when
    int exit;
    try {
      exit = Main.run(command);
    } finally {
      System.setOut(out);
      Logging.warningsOnly();
    }

    // then
    String text = shown.toString(StandardCharsets.UTF_8);
    assertEquals(0, exit, text);
    assertTrue(text.contains("the results of all accepted messages are complete"), text);
    for (String word :
        List.of("fraud_detection ", "compensated", "failed", "receipt to result: p50")) {
      assertTrue(text.contains(word), () -> word + " is missing in\n" + text);
    }
    List<Path> left = new ArrayList<>(folders());
    left.removeAll(before);
    assertEquals(List.of(), left);
    return text;
  }

  private static List<Path> folders() throws IOException {
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files.filter(f -> f.getFileName().toString().startsWith("distric-demo-")).toList();
    }
  }
}
