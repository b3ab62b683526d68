package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {

  private final Console console = new Console();

  @TempDir private Path dir;

  @ParameterizedTest
  @EnumSource
  void shouldCreateAProjectWithAValidCatalog(ProjectLanguage language) throws IOException {
    // given
    Path project = dir.resolve("My_Shop");

    // when
    int exit = console.run("init --lang " + language + " " + project);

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
    assertEquals(0, console.run(init + " " + dir), console::err);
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
    int exit = console.run(init + " " + dir);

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
  @ValueSource(strings = {"lib/distric.jar", "verticles/target/distric.jar"})
  void shouldNameTheLanguagePageOfTheInstallation(String jar) throws IOException {
    // given
    create(dir.resolve("verticles/pom.xml"));
    Path page = create(dir.resolve("docs/reference/by-example.md"));

    // when
    String notes = AssistantNotes.text(new Installation(dir.resolve(jar)), ".");

    // then
    assertTrue(notes.contains("`" + page + "`"), notes);
  }

  @Test
  void shouldSayWhereAPlainJarFindsTheLanguagePage() throws IOException {
    // when
    String notes = AssistantNotes.text(new Installation(dir.resolve("downloads/distric.jar")), ".");

    // then
    assertTrue(notes.contains(":\n`docs/reference/by-example.md` in the repository"), notes);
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

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "VERTX"})
  void shouldUseTheLibrariesOfAPackage(ProjectLanguage language) throws Exception {
    // given
    Path home = dir.resolve("opt/R&D tools");
    create(home.resolve("bin/distric"));
    create(home.resolve("libraries/java/io/a.jar"));
    Path wheel =
        create(home.resolve("libraries/python/" + Installation.fileName(ProjectLanguage.PYTHON)));
    Installation installed = new Installation(home.resolve("lib/distric.jar"));
    ProjectTemplate java = new ProjectTemplate(language, installed, Path.of("."));

    // when
    Map<String, String> files = java.files();

    // then
    assertEquals(wheel, installed.library(ProjectLanguage.PYTHON));
    assertTrue(files.get("pom.xml").contains("/opt/R&amp;D%20tools/libraries/java"));
    assertEquals(
        List.of("export PATH='" + home.resolve("bin") + "':\"$PATH\"", "mvn test"),
        java.commands("```sh\nmvn test\n```\nmore", dir.toString()));
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "VERTX"})
  void shouldBuildTheJavaLibraryOfACheckoutFirst(ProjectLanguage language) throws Exception {
    // given
    create(dir.resolve("verticles/pom.xml"));
    Installation checkout = new Installation(dir.resolve("verticles/target/distric.jar"));

    // when
    List<String> commands =
        new ProjectTemplate(language, checkout, Path.of("shop")).commands("", "/none");

    // then
    assertEquals(
        List.of(
            dir + "/scripts/libraries " + dir + "/target/libraries java",
            "export PATH=" + dir + ":\"$PATH\"",
            "cd shop"),
        commands);
    assertEquals(dir.resolve("runtime/clients/python"), checkout.library(ProjectLanguage.PYTHON));
  }

  @Test
  void shouldSayWhereAPlainJarNeedsItsLibraries() {
    // given
    Installation jar = new Installation(dir.resolve("downloads/distric.jar"));

    // when
    CliException refusal =
        assertThrows(CliException.class, () -> jar.library(ProjectLanguage.TYPESCRIPT));

    // then
    assertTrue(refusal.getMessage().contains(dir + "/downloads/libraries/typescript"));
  }

  private static Path create(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.createFile(file);
  }
}
