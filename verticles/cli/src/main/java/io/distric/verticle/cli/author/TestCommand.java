package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.dsl.ast.Test;
import io.distric.dsl.explore.Explorer;
import io.distric.dsl.explore.OutcomeFile;
import io.distric.dsl.explore.OutcomeTable;
import io.distric.dsl.testing.Coverage;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric test -f FILE|DIR}. */
@Command(
    description =
        "Runs the tests in rule files without a node. Exits with 1 if a test fails, --explore has a"
            + " finding, the outcomes differ from their file, or the coverage is too low, and with"
            + " 4 if there are no tests.")
public final class TestCommand implements CliCommand {

  @Mixin private final RulesOption rules = new RulesOption();

  @Option(
      names = "--coverage",
      paramLabel = "MIN",
      description =
          "Minimum percentage of rules that match in the tests, and of outcomes of conditions"
              + " (true, not true) that occur in them. 0: only print the coverage.")
  private @Nullable Integer coverageMin;

  @Option(names = "--junit", paramLabel = "FILE", description = "Write a report as JUnit XML.")
  private @Nullable Path junit;

  @Option(
      names = "--explore",
      description =
          "Also play each test with failing tasks, with repeated, late and invalid messages, and"
              + " with operators. Prints the ways in which each workflow can end.")
  private boolean explore;

  @Option(
      names = "--disturbances",
      paramLabel = "N",
      description = "With --explore: maximum number in one story, 1 or 2. Default: 2.")
  private @Nullable Integer disturbances;

  @Option(
      names = "--stories",
      paramLabel = "N",
      description =
          "Maximum number of stories for the table of outcomes, and for the checks. Default: 5000.")
  private @Nullable Integer stories;

  @Mixin private final OutcomeOptions outcomes = new OutcomeOptions();
  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    if (coverageMin != null && (coverageMin < 0 || coverageMin > 100)) {
      throw CliException.usage("--coverage must be a percentage from 0 to 100");
    }
    Explorer.Limits limits = limits();
    Optional<OutcomeFile> kept = outcomes.read();
    Optional<OfflineModel> read = rules.read(terminal);
    if (read.isEmpty()) {
      return ExitCode.FAILED;
    }
    List<Test> tests = read.get().model().tests();
    if (tests.isEmpty()) {
      throw CliException.of(
          ProblemCode.USAGE,
          rules.paths().stream().map(Path::toString).collect(Collectors.joining(" with "))
              + " contains no tests; add test \"…\" { … }, or tests: in YAML",
          ExitCode.NOT_FOUND);
    }
    if (outcomes.hasRow()) {
      printRow(new TestSession(read.get(), rules.dialects(), false, limits, terminal), terminal);
      return ExitCode.OK;
    }
    TestReport report =
        run(
            new TestSession(read.get(), rules.dialects(), coverageMin != null, limits, terminal),
            kept,
            terminal);
    if (output.json()) {
      terminal.print(report.json());
    } else {
      report.explored().map(ExplorationReport::text).ifPresent(terminal::print);
    }
    if (junit != null) {
      Files.writeString(junit, JUnitReport.of(report));
    }
    return report.passed() ? ExitCode.OK : ExitCode.FAILED;
  }

  private Explorer.Limits limits() throws CliException {
    if (!explore && disturbances != null) {
      throw CliException.usage("--disturbances needs --explore; add it");
    }
    if (!explore && !outcomes.hasFile() && !outcomes.hasRow() && stories != null) {
      throw CliException.usage("--stories needs --explore or --outcomes; add one of them");
    }
    if (outcomes.hasRow()
        && (outcomes.hasFile() || junit != null || coverageMin != null || disturbances != null)) {
      throw CliException.usage(
          "--row only prints a test; remove --outcomes, --junit, --coverage and --disturbances");
    }
    Explorer.Limits limits =
        new Explorer.Limits(
            Objects.requireNonNullElse(disturbances, Explorer.Limits.STANDARD.disturbances()),
            Objects.requireNonNullElse(stories, Explorer.Limits.STANDARD.stories()));
    if (limits.disturbances() < 1 || limits.disturbances() > 2) {
      throw CliException.usage("--disturbances must be 1 or 2, not " + disturbances);
    }
    if (limits.stories() < 1) {
      throw CliException.usage("--stories must be at least 1, not " + stories);
    }
    return limits;
  }

  private void printRow(TestSession tests, Terminal terminal) throws CliException {
    OutcomeTable.Row row = outcomes.row(tests.outcomes());
    if (output.json()) {
      JsonText json = new JsonText(1 << 10);
      OutcomeReport.add(row, json);
      terminal.print(json.toString());
    } else {
      terminal.print(String.join("\n", OutcomeReport.test(row)));
    }
  }

  /** The searches can take a minute, so people get each part of the report as soon as it exists. */
  private TestReport run(TestSession tests, Optional<OutcomeFile> kept, Terminal terminal)
      throws IOException {
    Optional<Coverage> coverage = tests.coverage();
    int required = coverageMin == null ? 0 : coverageMin;
    Optional<OutcomeReport> table = Optional.empty();
    if (!output.json()) {
      terminal.print(
          new TestReport(tests.cases(), coverage, required, table, Optional.empty()).text());
    }
    if (explore || outcomes.hasFile()) {
      table = Optional.of(outcomes.apply(tests.outcomes(), kept));
      table
          .filter(_ -> !output.json())
          .map(it -> it.text(explore))
          .filter(it -> !it.isEmpty())
          .ifPresent(terminal::print);
    }
    return new TestReport(
        tests.cases(),
        coverage,
        required,
        table,
        explore ? Optional.of(tests.findings()) : Optional.empty());
  }
}
