package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.config.SecretsConfig;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric init [--lang LANGUAGE] [DIR]}. */
@Command(
    description =
        "Creates a folder with example rules, a schema, a workflow, tests and messages, or with"
            + " --lang a project with a task. Adds AGENTS.md for coding assistants, unless it"
            + " exists. Exits with 5 if another of the files exists.")
public final class InitCommand implements CliCommand {

  private static final String NOTES = "AGENTS.md";

  private static final List<String> FILES =
      List.of(
          "schemas.distric",
          "rules/orders.distric",
          "workflows/review.distric",
          "tests/orders.distric",
          "outcomes.txt",
          "messages.ndjson",
          "README.md");

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description = "Folder for the new files; default: the current folder.")
  private Path folder = Path.of(".");

  @Option(
      names = "--lang",
      paramLabel = "LANGUAGE",
      converter = ProjectLanguage.Converter.class,
      description =
          "Create a project with a rule, a workflow, a task and its tests, in one of these"
              + " languages: ${COMPLETION-CANDIDATES}.")
  private @Nullable ProjectLanguage language;

  @Option(
      names = "--update-library",
      description =
          "Only replace the library in the project's folder distric-library with that of this"
              + " release. Needs --lang.")
  private boolean updateLibrary;

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description =
          "The unpacked distric-VERSION-libraries.tar.gz; default: the libraries of this"
              + " installation.")
  private @Nullable Path libraries;

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    if (updateLibrary) {
      if (language == null || !language.needsLibrary() || !isProject()) {
        throw CliException.usage(
            "--update-library needs the folder of a project, and --lang with python, typescript,"
                + " java or vertx");
      }
      terminal.print("next, in the project: " + copyLibrary(language, terminal).nextStep());
      return ExitCode.OK;
    }
    if (language == null) {
      Map<String, String> files = ruleFiles();
      requireFree(files.keySet());
      write(files, terminal);
      addNotes(".", terminal);
      terminal.print("next: distric check --strict -f " + folder + ", distric test -f " + folder);
      return ExitCode.OK;
    }
    ProjectTemplate template = new ProjectTemplate(language, Installation.running(), folder);
    Map<String, String> files = new LinkedHashMap<>(template.files());
    Path ignored = folder.resolve(".gitignore");
    if (Files.exists(ignored, LinkOption.NOFOLLOW_LINKS) && files.remove(".gitignore") != null) {
      terminal.print(ignored + " exists and is kept; it must not hide " + ProjectLibrary.FOLDER);
    }
    requireFree(files.keySet());
    if (language.needsLibrary()) {
      requireFree(folder.resolve(ProjectLibrary.FOLDER));
      copyLibrary(language, terminal);
    }
    write(files, terminal);
    addNotes("catalog", terminal);
    terminal.print("\nnext (README.md says more):");
    template
        .commands(
            Objects.requireNonNull(files.get("README.md")),
            SecretsConfig.variables().getOrDefault("PATH", ""))
        .forEach(command -> terminal.print("  " + command));
    return ExitCode.OK;
  }

  private boolean isProject() {
    return Stream.of("pom.xml", "package.json", "pyproject.toml", ProjectLibrary.FOLDER)
        .anyMatch(it -> Files.exists(folder.resolve(it)));
  }

  private ProjectLibrary copyLibrary(ProjectLanguage chosen, Terminal terminal)
      throws IOException, CliException {
    Path source =
        libraries != null ? libraries : Installation.running().libraries(chosen, terminal);
    ProjectLibrary library = ProjectLibrary.find(chosen, source);
    terminal.print(library.copyTo(folder).toString());
    return library;
  }

  private static Map<String, String> ruleFiles() throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    for (String name : FILES) {
      files.put(name, ProjectTemplate.resource("init/" + name));
    }
    files.merge("README.md", ProjectTemplate.shared("CI.md", "."), String::concat);
    return files;
  }

  private void write(Map<String, String> files, Terminal terminal) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
      Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
      if (file.getValue().startsWith("#!") && !path.toFile().setExecutable(true, false)) {
        terminal.print("cannot make this file executable; run chmod +x for it:");
      }
      terminal.print(path.toString());
    }
  }

  /** Many repositories have notes of their own, which are no reason to refuse the folder. */
  private void addNotes(String catalog, Terminal terminal) throws IOException {
    Path path = folder.resolve(NOTES);
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      terminal.print(path + " exists and is kept; to get ours, run init in an empty folder");
      return;
    }
    write(Map.of(NOTES, ProjectTemplate.shared(NOTES, catalog)), terminal);
  }

  private void requireFree(Set<String> names) throws CliException {
    for (String name : names) {
      requireFree(folder.resolve(name));
    }
  }

  /** Fails if a file exists, or if another file has the name of one of its folders. */
  private static void requireFree(Path file) throws CliException {
    for (Path path = file; path != null; path = path.getParent()) {
      if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
          && (path.equals(file) || !Files.isDirectory(path))) {
        throw CliException.of(
            ProblemCode.FILE_EXISTS,
            path + " already exists; no file was written. Choose another folder",
            ExitCode.CONFLICT);
      }
    }
  }
}
