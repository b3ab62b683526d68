package io.distric.verticle.cli.client;

import io.distric.catalog.folder.TableFiles;
import io.distric.dsl.source.TextFiles;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A JSON value from the command line, from a file or from standard input. */
public final class DataOption {

  @Option(
      names = {"-d", "--body"},
      paramLabel = "JSON",
      description = "Input of the workflow, payload of the signal, or result; default: {}.")
  private @Nullable String text;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "File with this JSON; -: standard input.")
  private @Nullable Path file;

  boolean isGiven() {
    return text != null || file != null;
  }

  boolean readsInput() {
    return file != null && file.toString().equals("-");
  }

  public String read(Terminal terminal) throws IOException, CliException {
    if (text != null && file != null) {
      throw CliException.usage("use either --body or --file, not both");
    }
    if (file == null) {
      return text == null ? "{}" : text;
    }
    return readsInput()
        ? TextFiles.decode(terminal.in().readAllBytes(), "standard input")
        : TableFiles.text(file);
  }
}
