package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.dsl.explore.OutcomeFile;
import io.distric.dsl.explore.OutcomeTable;
import io.distric.dsl.source.TextFiles;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code distric test} for the table of outcomes. */
final class OutcomeOptions {

  private static final long FILE_BYTES_MAX = 16 << 20;

  @Option(
      names = "--outcomes",
      paramLabel = "FILE",
      description = "Compare the ways in which the workflows can end with the table in this file.")
  private @Nullable Path file;

  @Option(names = "--update", description = "With --outcomes: write the table into the file.")
  private boolean update;

  @Option(
      names = "--row",
      paramLabel = "ROW",
      description =
          "Only print the story of one row of the table as a test. Give its text, or the number"
              + " that --explore prints.")
  private @Nullable String row;

  boolean hasFile() {
    return file != null;
  }

  boolean hasRow() {
    return row != null;
  }

  /** Checks the options, and reads the file before the search takes its time. */
  Optional<OutcomeFile> read() throws CliException, IOException {
    if (update && file == null) {
      throw CliException.usage("--update needs the file to write; add --outcomes FILE");
    }
    if (file == null || Files.notExists(file)) {
      return Optional.empty();
    }
    if (!Files.isRegularFile(file) || Files.size(file) > FILE_BYTES_MAX) {
      throw CliException.usage(
          "--outcomes needs a text file of at most 16 MiB, but '%s' is none".formatted(file));
    }
    try {
      return Optional.of(
          OutcomeFile.parse(TextFiles.decode(Files.readAllBytes(file), file.toString())));
    } catch (OutcomeFile.MalformedException e) {
      throw CliException.usage(
          "%s:%s. Correct the line, or give --outcomes the name of another file"
              .formatted(file, e.getMessage()));
    }
  }

  /** Compares a table with the result of {@link #read}, and writes it if this is asked for. */
  OutcomeReport apply(OutcomeTable table, Optional<OutcomeFile> kept) throws IOException {
    if (file == null) {
      return new OutcomeReport(table, Optional.empty());
    }
    OutcomeFile old = kept.orElse(OutcomeFile.EMPTY);
    if (update && table.canUpdate()) {
      AtomicFile.write(file, old.updated(table));
    }
    return new OutcomeReport(
        table,
        Optional.of(
            new OutcomeReport.Comparison(
                file.toString(),
                kept.isPresent(),
                update,
                old.compare(table),
                old.unexplored(table))));
  }

  /** Returns the row that {@code --row} names. */
  OutcomeTable.Row row(OutcomeTable table) throws CliException {
    String wanted = String.valueOf(row).strip();
    int number = wanted.matches("[0-9]{1,9}") ? Integer.parseInt(wanted) : 0;
    if (number >= 1 && number <= table.rows().size()) {
      return table.rows().get(number - 1);
    }
    return OutcomeFile.find(table, wanted)
        .orElseThrow(
            () ->
                CliException.of(
                    ProblemCode.USAGE,
                    "the table of outcomes has %s, and none is '%s'; --explore prints them with their numbers"
                        .formatted(TestReport.count(table.rows().size(), "row"), wanted),
                    ExitCode.NOT_FOUND));
  }
}
