package io.distric.qa.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows the tutorials from their text. A {@code distric} block is a file, and an {@code sh} block
 * has commands. A {@code json} or {@code text} block shows the output of the last command.
 *
 * <p>The node is a process on free ports. The other commands run in this JVM, which saves a second
 * for each.
 */
final class TutorialsTest {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)(?: (\\S+))?\n(.*?)^```$");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final Pattern REPORT = Pattern.compile("(?m)^(FOUND|NEW) ");

  /** Reads whose result can follow a receipt by a moment. */
  private static final Pattern LATE_READ = Pattern.compile("distric (table get|explain|replay) .*");

  private static final Duration WAIT_MAX = Duration.ofSeconds(60);

  @TempDir private Path home;
  private Path folder;
  private Process node;
  private String url = "";
  private String lastCommand = "";
  private String lastOutput = "";

  @AfterEach
  void killNode() throws InterruptedException {
    if (node != null) {
      node.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @CsvSource({"tutorial-shop.md, 12", "tutorial-fraud.md, 9"})
  void shouldPrintTheOutputOfTheTutorial(String page, int outputsMin) throws Exception {
    // given
    String tutorial = Files.readString(Path.of("../../docs/start", page));
    int outputs = 0;

    for (MatchResult block : BLOCK.matcher(tutorial).results().toList()) {
      String content = block.group(3);
      switch (block.group(1)) {
        // when
        case "distric" -> Files.writeString(folder.resolve(block.group(2)), content);
        case "sh" -> runAll(content);

        // then
        case "json", "text" -> {
          assertOutput(block.group(1), content);
          outputs++;
        }
        default -> throw new AssertionError("unknown block in the tutorial: " + block.group());
      }
    }
    assertTrue(outputs >= outputsMin, outputs + " outputs were compared");
  }

  private void runAll(String commands) throws Exception {
    for (String command : commands.replace("\\\n", "").lines().toList()) {
      lastCommand = command;
      lastOutput =
          LATE_READ.matcher(command).matches() ? eventually(() -> run(command)) : run(command);
    }
  }

  private String run(String command) throws Exception {
    List<String> words =
        WORD.matcher(command)
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .toList();
    if (command.startsWith("mkdir -p ~/")) {
      Files.createDirectories(home.resolve(words.getLast().substring(2)));
    } else if (command.startsWith("cd ~/")) {
      folder = home.resolve(words.getLast().substring(2)).toRealPath();
    } else if (command.startsWith("distric dev ")) {
      restartNode(words.subList(1, words.size()));
    } else if (command.startsWith("distric ")) {
      return distric(words.subList(1, words.size()));
    } else {
      assertEquals("curl", words.getFirst(), "unknown command in the tutorial");
      return CurlExample.run(command, url);
    }
    return "";
  }

  /** Kills the node if one runs, as a crash would, and starts it. */
  private void restartNode(List<String> arguments) throws Exception {
    killNode();
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(arguments);
    command.addAll(List.of("--http-port", "0", "--grpc-port", "0"));
    Path log = home.resolve("node.log");
    node =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Pattern ready = Pattern.compile("DistriC .* is ready: (\\S+)\n");
    url =
        eventually(
            () -> {
              String printed = new String(Files.readAllBytes(log), UTF_8);
              return ready
                  .matcher(printed)
                  .results()
                  .findFirst()
                  .orElseThrow(() -> new AssertionError("the node is not ready:\n" + printed))
                  .group(1);
            });
  }

  /** Runs a command as if the folder of the tutorial were the working folder. */
  private String distric(List<String> words) {
    List<String> arguments = new ArrayList<>(words);
    for (String option : List.of("-f", "--outcomes")) {
      int file = arguments.indexOf(option) + 1;
      if (file > 0) {
        arguments.set(file, folder.resolve(arguments.get(file)).toString());
      }
    }
    if (!List.of("check", "test").contains(words.getFirst())) {
      arguments.addAll(List.of("--data", folder.resolve("data").toString()));
    }
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = System.out;
    PrintStream err = System.err;
    System.setOut(new PrintStream(printed, true, UTF_8));
    System.setErr(System.out);
    try {
      int code = Main.run(arguments.toArray(String[]::new));
      // A replay ends with 1 if a decision changes, and a test after a finding or a new row.
      boolean reports =
          words.getFirst().equals("replay") || REPORT.matcher(printed.toString(UTF_8)).find();
      assertEquals(reports ? 1 : 0, code, () -> words + ": " + printed);
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return printed.toString(UTF_8).replace(folder + "/", "");
  }

  private void assertOutput(String kind, String shown) throws Exception {
    if (LATE_READ.matcher(lastCommand).matches()) {
      eventually(() -> compare(kind, shown, run(lastCommand)));
    } else {
      compare(kind, shown, lastOutput);
    }
  }

  private String compare(String kind, String shown, String output) {
    String context = lastCommand + "\n" + output;
    if (kind.equals("json")) {
      assertTrue(output.startsWith("{"), context);
      CurlExample.assertPart(new JsonObject(shown), new JsonObject(output), context);
    } else {
      String pattern = "(?s)" + Pattern.quote(shown).replace("…", "\\E.*\\Q");
      assertTrue(output.matches(pattern), context);
    }
    return output;
  }

  /** Repeats a step until its assertions hold, the node ends, or the time is over. */
  private String eventually(Callable<String> step) throws Exception {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (true) {
      try {
        return step.call();
      } catch (AssertionError notYet) {
        if (!node.isAlive() || System.nanoTime() - deadline > 0) {
          throw notYet;
        }
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      }
    }
  }
}
