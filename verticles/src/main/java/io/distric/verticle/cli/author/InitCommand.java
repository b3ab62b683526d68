package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code distric init [DIR]}. */
@Command(
    description =
        "Creates a folder with example rules, a schema, a workflow, tests and messages. Exits with"
            + " 5 if one of the files exists.")
public final class InitCommand implements CliCommand {

  private static final List<String> FILES =
      List.of(
          "schemas.distric",
          "rules/orders.distric",
          "workflows/review.distric",
          "tests/orders.distric",
          "messages.ndjson",
          "README.md");

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description = "Folder for the new files; default: the current folder.")
  private Path folder = Path.of(".");

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    for (String name : FILES) {
      if (Files.exists(folder.resolve(name))) {
        throw CliException.of(
            ProblemCode.FILE_EXISTS,
            folder.resolve(name) + " already exists; no file was written. Choose another folder",
            ExitCode.CONFLICT);
      }
    }
    for (String name : FILES) {
      write(name);
      terminal.print(folder.resolve(name).toString());
    }
    terminal.print("next: distric check -f " + folder + ", distric test -f " + folder);
    return ExitCode.OK;
  }

  private void write(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    try (InputStream in = InitCommand.class.getResourceAsStream("init/" + name)) {
      Files.copy(Objects.requireNonNull(in, () -> "missing in the jar: " + name), file);
    }
  }
}
