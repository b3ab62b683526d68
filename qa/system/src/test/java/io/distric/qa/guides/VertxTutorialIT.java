package io.distric.qa.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the Vert.x tutorial in a copy of its example, and reads the page in
 * Chromium. Both hosts are this machine, with free ports. The editor has its own tests.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES) // builds the libraries, and downloads plugins
@Tag("all")
final class VertxTutorialIT {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*) ?(\\S*)\n(.*?)^```$");
  private static final Pattern PORT = Pattern.compile("\\b(8080|8090|9090|57[01][12])\\b");
  private static final Duration WAIT_MAX = Duration.ofMinutes(3);
  private static final String CONNECTED = "Connected to the coordinator";

  /** The libraries stay out of the user's Maven repository, where other builds would find them. */
  private static final String FUNCTIONS =
      """
      mvn() { command mvn -B "-Dmaven.repo.local=$PWD/maven" "$@"; }
      scp() { cp "$1" "$2" .; }
      """;

  private final Map<String, String> ports = new HashMap<>();
  private final List<Shell> shells = new ArrayList<>();
  private final BrowserTab tab = new BrowserTab(FreePorts.find(1).getFirst());

  @TempDir private Path copy;
  private Path folder;
  private Shell warehouse;

  @BeforeEach
  void copyExample() throws Exception {
    folder = copy;
    run(
        """
        mkdir -p examples/vertx/catalog verticles/target scripts
        for file in catalog/orders.distric tests src pom.xml prepare; do
          cp -R "$ROOT/examples/vertx/$file" "examples/vertx/$file"
        done
        ln -s "$JAR" verticles/target/distric.jar
        printf '#!/bin/sh\\nexec java -jar "$JAR" "$@"\\n' >distric
        printf '#!/bin/sh\\nexec "$ROOT/scripts/libraries" "$@"\\n' >scripts/libraries
        chmod +x distric scripts/libraries
        """);
    Path prepare = copy.resolve("examples/vertx/prepare");
    Files.writeString(prepare, local(Files.readString(prepare)));
  }

  @AfterEach
  void killProcesses() {
    for (Shell shell : shells) {
      List<ProcessHandle> children = shell.process().descendants().toList();
      children.forEach(ProcessHandle::destroyForcibly);
      shell.process().destroyForcibly().onExit().join();
    }
  }

  @Test
  void shouldShowTheOrdersOfTheTutorialOnThePage() throws Exception {
    // given
    String tutorial = Files.readString(ROOT.resolve("docs/start/tutorial-vertx.md"));
    String[] parts = tutorial.split("Open <http|Stop the warehouse|Start the warehouse again", -1);
    assertEquals(4, parts.length);

    // when
    follow(parts[0]);
    start(tab.command(local("http://127.0.0.1:8090/")), "DevTools listening");
    awaitPage("Connected");
    follow(parts[1]);
    warehouse.process().children().forEach(ProcessHandle::destroy);
    warehouse.process().waitFor();
    follow(parts[2]);
    awaitPage("running");
    start(warehouse.script(), CONNECTED);
    follow(parts[3]);
    run(
        """
        distric message send '{"type": "order", "id": "o-5", "item": "<b>x</b>", "amount": 1}'
        """);

    // then
    awaitPage("has no '<b>x</b>' … chair … 'sofa' … piano … lamp");
    assertEquals("HTTP/1.1 200", ticketStatus("localhost"));
    assertEquals("HTTP/1.1 403", ticketStatus("other.example"));
  }

  @Test
  void shouldRefuseAnAddressThatIsNotPrivate() throws Exception {
    // when
    Shell prepare = shell("examples/vertx/prepare 127.0.0.1 192.0.2.1");

    // then
    assertEquals(2, prepare.process().waitFor());
    assertTrue(prepare.output().contains("'192.0.2.1' is not a private"), prepare.output());
  }

  private void follow(String text) throws Exception {
    for (MatchResult block : BLOCK.matcher(text).results().toList()) {
      String name = block.group(2);
      String content = block.group(3);
      switch (block.group(1)) {
        case "distric" -> Files.writeString(folder.resolve(name), content);
        case "java" ->
            assertShows(content, Files.readString(folder.resolve("src/main/java/shop/" + name)));
        case "sh" -> type(local(content));
        case "text" -> {
          if (name.equals("page")) {
            awaitPage(content);
          } else {
            assertShows(content, shells.getLast().output());
          }
        }
        default -> assertEquals("mermaid", block.group(1));
      }
    }
  }

  private void type(String commands) throws Exception {
    if (commands.startsWith("export PATH")) {
      folder = Path.of(run(commands + "pwd").strip());
    } else if (commands.startsWith("distric coordinator")) {
      start(commands.strip() + " --raft-port 0 --tcp-port 0", "is ready");
    } else if (commands.contains("shop.Shop")) {
      start(commands, CONNECTED);
    } else if (commands.contains("shop.Warehouse")) {
      warehouse = start(commands, CONNECTED);
    } else if (!commands.contains("code --install-extension")) {
      run(commands);
    }
  }

  /** Replaces the addresses and ports of the tutorial. */
  private String local(String text) {
    return PORT.matcher(text.replaceAll("10\\.0\\.0\\.[12]", "127.0.0.1"))
        .replaceAll(
            port ->
                ports.computeIfAbsent(port.group(), _ -> FreePorts.find(1).getFirst().toString()));
  }

  private String run(String script) throws Exception {
    Shell shell = shell(script);
    assertEquals(0, shell.process().waitFor(), script + "\n" + shell.output());
    return shell.output();
  }

  private Shell start(String script, String ready) throws Exception {
    Shell shell = shell(script);
    await(() -> shell.output().contains(ready) || !shell.process().isAlive());
    assertShows(ready, shell.output());
    return shell;
  }

  private Shell shell(String script) throws IOException {
    Path log = copy.resolve(shells.size() + ".log");
    // With "exit" at the end, each command is a child of the shell.
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", FUNCTIONS + script + "\nexit");
    Map<String, String> variables = builder.environment();
    variables.put(
        "PATH", copy + ":" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
    variables.put("ROOT", ROOT.toString());
    variables.put("JAR", System.getProperty("distric.jar"));
    variables.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    shells.add(new Shell(script, builder.start(), log));
    return shells.getLast();
  }

  private String ticketStatus(String host) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(local("8090")))) {
      socket
          .getOutputStream()
          .write(("POST /ticket HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
    }
  }

  private void awaitPage(String shown) throws Exception {
    await(() -> shows(shown, tab.text()));
    assertShows(shown, tab.text());
  }

  /** Does not fail at the deadline, so that the caller can report the actual state. */
  private static void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.call() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static void assertShows(String shown, String text) {
    assertTrue(shows(shown, text), "expected:\n" + shown + "\nin:\n" + text);
  }

  private static boolean shows(String shown, String text) {
    String pattern = Pattern.quote(shown.strip().replaceAll("\\s+", " ")).replace("…", "\\E.*\\Q");
    return Pattern.compile(pattern).matcher(text.replaceAll("\\s+", " ")).find();
  }

  private record Shell(String script, Process process, Path log) {
    String output() throws IOException {
      return new String(Files.readAllBytes(log), UTF_8);
    }
  }
}
