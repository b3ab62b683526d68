package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explore.Explorer;
import io.distric.dsl.testing.Coverage;
import io.distric.dsl.testing.TestOutcome;
import io.distric.dsl.testing.TestRunner;
import io.distric.verticle.authoring.EngineTrials;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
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
            + " finding, or the coverage is too low, and with 4 if there are no tests.")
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
              + " with operators.")
  private boolean explore;

  @Option(
      names = "--disturbances",
      paramLabel = "N",
      description = "With --explore: maximum number in one story, 1 or 2. Default: 2.")
  private @Nullable Integer disturbances;

  @Option(
      names = "--stories",
      paramLabel = "N",
      description = "With --explore: maximum number of stories. Default: 5000.")
  private @Nullable Integer stories;

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    if (coverageMin != null && (coverageMin < 0 || coverageMin > 100)) {
      throw CliException.usage("--coverage must be a percentage from 0 to 100");
    }
    Explorer.Limits limits = limits();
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
    TestReport report = run(read.get(), limits, terminal);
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
    if (!explore && (disturbances != null || stories != null)) {
      throw CliException.usage("--disturbances and --stories need --explore; add it");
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

  private TestReport run(OfflineModel read, Explorer.Limits limits, Terminal terminal) {
    TestRunner runner =
        new TestRunner(
            read.model(),
            read.compiler(),
            rules.dialects(),
            new EngineTrials(read.model()),
            coverageMin != null);
    Instant today = Instant.now();
    List<TestReport.Case> cases = new ArrayList<>();
    for (Test test : read.model().tests()) {
      long start = System.nanoTime();
      TestOutcome outcome = runner.run(test, today);
      long nanos = System.nanoTime() - start;
      String file = read.files().file(Sources.Part.TEST, test.name()).orElse("");
      cases.add(new TestReport.Case(file, outcome, nanos));
    }
    Optional<Coverage> coverage = runner.coverage();
    Optional<ExplorationReport> explored = Optional.empty();
    int required = coverageMin == null ? 0 : coverageMin;
    // The search can take a minute, so people get the results of the tests first.
    if (!output.json()) {
      terminal.print(new TestReport(cases, coverage, required, explored).text());
    }
    if (explore) {
      Progress progress =
          new Progress(terminal, "explored %d of at most " + limits.stories() + " stories");
      List<TestOutcome> outcomes = cases.stream().map(TestReport.Case::outcome).toList();
      Explorer explorer = new Explorer(read.model(), runner, limits, progress::show);
      explored =
          Optional.of(
              new ExplorationReport(explorer.search(outcomes, _ -> true, today), read.files()));
    }
    return new TestReport(cases, coverage, required, explored);
  }
}
