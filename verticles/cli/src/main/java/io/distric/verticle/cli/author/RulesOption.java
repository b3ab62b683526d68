package io.distric.verticle.cli.author;

import io.distric.dsl.ast.Dialects;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the rules of commands that do not connect to a node. */
public final class RulesOption {

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE|DIR",
      description =
          "File or folder of rules; can be repeated. Files of a folder are read in the byte order"
              + " of their paths.")
  private List<Path> paths = new ArrayList<>();

  @Mixin private final DialectOption dialect = new DialectOption();

  public List<Path> paths() {
    return paths;
  }

  public Dialects dialects() {
    return dialect.dialects();
  }

  /** Reads and checks the rules. Empty if there is an error. */
  public Optional<OfflineModel> read(Terminal terminal) throws IOException {
    return OfflineModel.read(paths, terminal, dialects());
  }
}
