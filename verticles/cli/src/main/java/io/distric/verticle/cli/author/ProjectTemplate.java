package io.distric.verticle.cli.author;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.verticle.node.ProductVersion;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a new project in a programming language, and the commands that test it.
 *
 * @param folder the folder of the project, as the user has written it
 */
record ProjectTemplate(ProjectLanguage language, Installation installation, Path folder) {

  private static final String TEMPLATES = "/io/distric/verticle/cli/init/";

  /** The ending of files that tools of the build must not take for their own. */
  private static final Pattern ENDING = Pattern.compile("\\.template$");

  private static final String HEADER = "distric_task.h";

  private static final String PAGE =
      "`docs/reference/by-example.md` in the installation of DistriC, to which\n"
          + "`realpath \"$(command -v distric)\"` leads";

  /** Returns the contents of the files by their relative paths. */
  Map<String, String> files() throws IOException {
    Map<String, String> files = read();
    files.merge("README.md", shared("CI.md", "catalog"), String::concat);
    files.replaceAll(
        (_, text) ->
            text.replace("{{name}}", name()).replace("{{version}}", ProductVersion.text()));
    if (language == ProjectLanguage.C) {
      files.put(HEADER, resource("/" + HEADER));
    }
    return files;
  }

  /** Returns a text that all projects have, for one whose rule files are in {@code catalog}. */
  static String shared(String name, String catalog) throws IOException {
    return resource(name + ".template")
        .replace("{{catalog}}", catalog)
        .replace("{{version}}", ProductVersion.text())
        .replace("{{page}}", PAGE);
  }

  /**
   * Returns the commands that test the project. The README has them in its first block, before the
   * start of a node.
   */
  List<String> commands(String readme, String searchPath) {
    List<String> commands = new ArrayList<>();
    if (Stream.of(searchPath.split(":"))
        .noneMatch(it -> Files.isExecutable(Path.of(it, "distric")))) {
      Optional<Path> programs = installation.programFolder();
      commands.add(
          programs.isPresent()
              ? "export PATH=" + quote(programs.get()) + ":\"$PATH\""
              : "export DISTRIC_COMMAND=" + quote(installation.classes()));
    }
    if (!folder.equals(Path.of("."))) {
      commands.add("cd " + quote(folder));
    }
    readme
        .lines()
        .dropWhile(line -> !line.equals("```sh"))
        .skip(1)
        .takeWhile(line -> !line.equals("```") && !line.startsWith("distric dev"))
        .forEach(commands::add);
    return commands;
  }

  private static String quote(Object word) {
    String text = word.toString();
    return text.matches("[\\w./@+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** Returns the name of the folder in a form that pip, npm and Maven accept. */
  private String name() {
    String name =
        Objects.toString(folder.toAbsolutePath().normalize().getFileName(), "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    // A package cannot have the name of its library.
    return name.isEmpty() || name.equals("distric") ? "distric-app" : name;
  }

  private Map<String, String> read() throws IOException {
    String root = TEMPLATES + language.word();
    URI catalog;
    try {
      // Jars need not list their folders.
      String file = root + "/catalog/" + language.catalogFile();
      catalog = Objects.requireNonNull(getClass().getResource(file), file).toURI();
    } catch (URISyntaxException e) {
      throw new IOException("cannot find the template " + root, e);
    }
    if (!catalog.getScheme().equals("jar")) {
      return read(Path.of(catalog).resolve("../..").normalize());
    }
    try (FileSystem jar = FileSystems.newFileSystem(installation.classes())) {
      return read(jar.getPath(root));
    }
  }

  private static Map<String, String> read(Path root) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = ENDING.matcher(root.relativize(file).toString()).replaceFirst("");
        files.put(name, Files.readString(file));
      }
    }
    return files;
  }

  /** Reads a text file of the jar. */
  static String resource(String name) throws IOException {
    try (InputStream in = ProjectTemplate.class.getResourceAsStream(name)) {
      return new String(
          Objects.requireNonNull(in, () -> "missing in the jar: " + name).readAllBytes(), UTF_8);
    }
  }
}
