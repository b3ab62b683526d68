package io.distric.verticle.cli.author;

import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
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
        "Finds valid rules that are probably mistakes, and recommends is_valid() and carry. Exits"
            + " with 3 if it finds probable mistakes, and with 1 if the rules have errors. Exits"
            + " with 0 if there are only warnings of 'distric check', or these recommendations.")
public final class LintCommand implements CliCommand {

  /** This finding is not a mistake. Like the pedantic ones, it does not change the exit code. */
  private static final String RECOMMENDATION = DiagnosticCode.VALIDITY_UNTESTED.code();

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
    boolean mistakes =
        found.stream()
            .map(Diagnostic::code)
            .anyMatch(code -> !code.equals(RECOMMENDATION) && !DiagnosticCode.isPedantic(code));
    return mistakes ? ExitCode.FINDINGS : ExitCode.OK;
  }
}
