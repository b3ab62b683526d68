package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.distric.verticle.cli.Console;
import io.distric.verticle.node.ProductVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {

  private static final String VERSION = ProductVersion.text();
  private static final String WHEEL =
      "distric-" + VERSION.replace("-SNAPSHOT", ".dev0") + "-py3-none-any.whl";
  private static final String TARBALL = "distric-" + VERSION + ".tgz";
  private static final String JAR =
      "io/distric/distric-worker/" + VERSION + "/distric-worker-" + VERSION + ".jar";

  private final Console console = new Console();

  @TempDir private Path dir;
  @TempDir private Path libraries;

  @BeforeEach
  void createLibraries() throws IOException {
    for (String file : List.of("python/" + WHEEL, "typescript/" + TARBALL, "java/" + JAR)) {
      create(libraries.resolve(file));
    }
    create(libraries.resolve("typescript/distric-old.tgz"));
    create(libraries.resolve("java/io/distric/distric-worker/old/distric-worker-old.pom"));
  }

  @ParameterizedTest
  @EnumSource
  void shouldCreateAProjectWithAValidCatalog(ProjectLanguage language) throws IOException {
    // given
    Path project = dir.resolve("My_Shop");

    // when
    int exit = run("init --lang " + language + " " + project);

    // then
    assertEquals(0, exit, console::err);
    assertTrue(console.out().contains("\n  cd " + project + "\n  "), console::out);
    assertTrue(Files.readString(project.resolve("README.md")).startsWith("# my-shop\n"));
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(Files.readString(file).contains("{{"), file::toString);
        assertFalse(file.toString().endsWith(".template"), file::toString);
      }
    }
    assertEquals(0, console.run("check --pedantic -f " + project.resolve("catalog")), console::err);
    assertEquals("", console.err());
  }

  @Test
  void shouldCreateAnExecutableScriptWithStoriesThatPass() {
    // when
    assertEquals(0, console.run("init --lang shell " + dir), console::err);

    // then
    assertTrue(Files.isExecutable(dir.resolve("commands/host.disk.sh")));
    assertEquals(0, console.run("test -f " + dir.resolve("catalog")), console::out);
    assertEquals(0, console.run("fmt --check " + dir.resolve("catalog")), console::out);
  }

  @Test
  void shouldFormatTheMemoryOfATaskWithItsUnit() {
    // given
    assertEquals(0, console.run("init --lang c " + dir), console::err);

    // then
    assertEquals(0, console.run("fmt --check " + dir.resolve("catalog")), console::out);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tax.c", "catalog"})
  void shouldWriteNothingIfAFileExists(String name) throws IOException {
    // given
    Path own = Files.writeString(dir.resolve(name), "mine");

    // when
    int exit = console.run("init --lang c " + dir);

    // then
    assertEquals(5, exit);
    assertTrue(console.err().contains(own + " already exists"), console::err);
    assertEquals("mine", Files.readString(own));
    try (Stream<Path> files = Files.list(dir)) {
      assertEquals(List.of(own), files.toList());
    }
  }

  static Stream<String> templates() {
    return Stream.concat(
        Stream.of("init"), Stream.of(ProjectLanguage.values()).map(it -> "init --lang " + it));
  }

  @ParameterizedTest
  @MethodSource("templates")
  @Tag("slow")
  void shouldPassTheCommandsOfTheNotesForAssistants(String init) throws IOException {
    // given
    assertEquals(0, run(init + " " + dir), console::err);
    List<String> commands =
        Files.readAllLines(dir.resolve("AGENTS.md")).stream()
            .filter(line -> line.startsWith("distric "))
            .toList();
    assertEquals(4, commands.size(), commands::toString);

    for (String command : commands) {
      // when
      String words =
          Stream.of(command.split(" "))
              .skip(1)
              .map(word -> Files.exists(dir.resolve(word)) ? dir.resolve(word).toString() : word)
              .collect(Collectors.joining(" "));

      // then
      assertEquals(0, console.run(words), () -> command + console.out() + console.err());
    }
  }

  @ParameterizedTest
  @MethodSource("templates")
  void shouldKeepTheNotesOfTheUser(String init) throws IOException {
    // given
    Path own = Files.writeString(dir.resolve("AGENTS.md"), "mine");

    // when
    int exit = run(init + " " + dir);

    // then
    assertEquals(0, exit, console::err);
    assertTrue(console.out().contains(own + " exists and is kept"), console::out);
    assertEquals("mine", Files.readString(own));
    assertTrue(Files.exists(dir.resolve("outcomes.txt")));
  }

  @Test
  void shouldNotWriteTheNotesThroughALink() throws IOException {
    // given
    Path target = dir.resolve("NOTES.md");
    Files.createSymbolicLink(dir.resolve("AGENTS.md"), target);

    // when
    int exit = console.run("init " + dir);

    // then
    assertEquals(0, exit, console::err);
    assertFalse(Files.exists(target));
  }

  @ParameterizedTest
  @MethodSource("templates")
  void shouldWriteNoPathOfThisMachine(String init) throws IOException {
    // given
    Path checkout = Path.of("../..").toRealPath();

    // when
    assertEquals(0, run(init + " " + dir), console::err);

    // then
    for (String file : files(dir)) {
      String text = Files.readString(dir.resolve(file));
      for (Path path : List.of(checkout, libraries, dir)) {
        assertFalse(text.contains(path.toString()), file);
      }
    }
  }

  @Test
  void shouldKeepTheIgnoredFilesOfARepository() throws IOException {
    // given
    Path ignored = Files.writeString(dir.resolve(".gitignore"), "notes/\n");

    // when
    int exit = run("init --lang python " + dir);

    // then
    assertEquals(0, exit, console::err);
    assertEquals("notes/\n", Files.readString(ignored));
    assertTrue(console.out().contains("must not hide distric-library"), console::out);
  }

  @Test
  void shouldNameTheLanguagesIfOneIsUnknown() {
    // when
    int exit = console.run("init --lang go " + dir);

    // then
    assertEquals(2, exit);
    assertTrue(
        console.err().contains("'go' is not one of [python, typescript, java, vertx, c, shell]"));
  }

  static Stream<Arguments> updates() {
    return Stream.of(
        arguments("python", "distric-1.0-py3-none-any.whl", WHEEL, "reinstall ./distric-"),
        arguments("typescript", "distric-1.0.tgz", TARBALL, "npm install ./distric-library/"),
        arguments("vertx", "io/distric/distric-vertx/1.0/distric-vertx-1.0.jar", JAR, "pom.xml"));
  }

  @ParameterizedTest
  @MethodSource("updates")
  void shouldReplaceOnlyTheLibrary(String language, String old, String present, String step)
      throws IOException {
    // given
    create(dir.resolve("distric-library/" + old));
    List<String> own =
        List.of("distric-helpers-1.0.tgz", "io/distric/distric-task-api/1.0/distric-task-api.jar");
    for (String file : own) {
      create(dir.resolve("distric-library/" + file));
    }

    // when
    int exit = run("init --update-library --lang " + language + " " + dir);

    // then
    assertEquals(0, exit, console::err);
    assertEquals(
        Stream.concat(own.stream(), Stream.of(present)).sorted().toList(),
        files(dir.resolve("distric-library")));
    assertTrue(console.out().contains(step), console::out);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "--lang c %s", "--lang java %s", "--lang java %s/missing"})
  void shouldRefuseAnUpdateWithoutAProjectThatHasALibrary(String words) throws IOException {
    // when
    int exit = run("init --update-library " + words.replace("%s", dir.toString()));

    // then
    assertEquals(2, exit);
    assertEquals(List.of(), files(dir));
  }

  @Test
  void shouldWriteNothingWithoutTheLibraryOfThisVersion() throws IOException {
    // given
    Files.delete(libraries.resolve("typescript/" + TARBALL));

    // when
    int exit = run("init --lang typescript " + dir);

    // then
    assertEquals(2, exit);
    assertTrue(console.err().contains(libraries + "/typescript"), console::err);
    assertEquals(List.of(), files(dir));
  }

  @Test
  void shouldPutTheProgramOfAPackageOnThePath() throws IOException {
    // given
    Path home = dir.resolve("opt/R&D tools");
    create(home.resolve("bin/distric"));
    Installation installed = new Installation(home.resolve("lib/distric.jar"));
    ProjectTemplate java = new ProjectTemplate(ProjectLanguage.JAVA, installed, Path.of("."));

    // when
    List<String> commands = java.commands("```sh\nmvn test\n```\nmore", dir.toString());

    // then
    assertEquals(
        List.of("export PATH='" + home.resolve("bin") + "':\"$PATH\"", "mvn test"), commands);
  }

  /** Without the option, a checkout would build its libraries, which needs Python and npm. */
  private int run(String init) {
    return console.run(init + " --libraries " + libraries);
  }

  private static List<String> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .map(it -> folder.relativize(it).toString())
          .sorted()
          .toList();
    }
  }

  private static Path create(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.createFile(file);
  }
}
