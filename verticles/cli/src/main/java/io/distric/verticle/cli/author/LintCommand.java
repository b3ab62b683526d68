package io.distric.verticle.cli.author;

import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.source.Diagnostic;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.DiagnosticText;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric lint -f FILE|DIR}. */
@Command(
    description =
        "Finds valid rules that are probably mistakes, and recommends better forms. Exits with 3 if"
            + " it finds probable mistakes, and with 1 if the rules have errors. Exits with 0 if"
            + " there are only warnings of 'distric check', or recommendations.")
public final class LintCommand implements CliCommand {

  /** The codes of the findings that only recommend another form begin with this. */
  private static final String RECOMMENDATION = "R8";

  @Mixin private final RulesOption rules = new RulesOption();

  @Option(
      names = "--pairs",
      paramLabel = "N",
      description = "Maximum number of rule pairs to compare; default: ${DEFAULT-VALUE}.")
  private long pairs = LintBudget.standard().pairsMax();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Maximum time for comparing, in seconds; default: ${DEFAULT-VALUE}.")
  private long seconds = LintBudget.standard().timeMax().toSeconds();

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public int run(Session session) throws IOException {
    Terminal terminal = session.terminal();
    Optional<OfflineModel> read = rules.read(terminal);
    if (read.isEmpty()) {
      return ExitCode.FAILED;
    }
    OfflineModel catalog = read.get();
    LintBudget budget = new LintBudget(pairs, Duration.ofSeconds(seconds), System::nanoTime);
    List<Diagnostic> found = Linter.lint(catalog.model(), catalog.files(), budget);
    if (output.json()) {
      JsonArray all = new JsonArray();
      found.forEach(diagnostic -> all.add(DiagnosticText.json(diagnostic)));
      terminal.print(new JsonObject().put("findings", all).encode());
    } else {
      found.forEach(d -> terminal.print(catalog.text(d)));
      String findings = found.isEmpty() ? "no findings" : found.size() + " findings";
      int warnings = catalog.warnings();
      terminal.print(
          warnings == 0
              ? findings
              : "%d warnings of distric check, and %d other findings"
                  .formatted(warnings, found.size()));
    }
    boolean mistakes = found.stream().anyMatch(it -> !it.code().startsWith(RECOMMENDATION));
    return mistakes ? ExitCode.FINDINGS : ExitCode.OK;
  }
}
