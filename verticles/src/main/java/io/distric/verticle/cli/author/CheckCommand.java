package io.distric.verticle.cli.author;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric check -f FILE|DIR}. */
@Command(
    description = "Checks rules and workflows without a node. Exits with 1 if there is an error.")
public final class CheckCommand implements CliCommand {

  @Mixin private final RulesOption rules = new RulesOption();

  @Option(names = "--strict", description = "Also exit with 1 if there are warnings.")
  private boolean strict;

  @Override
  public int run(Session session) throws IOException {
    Terminal terminal = session.terminal();
    OfflineModel all = OfflineModel.checked(rules.path(), terminal, rules.dialects());
    if (all.errors() == 0) {
      all.checkLimits();
    }
    String counts =
        "%d rules, %d workflows, %d errors"
            .formatted(all.model().rules().size(), all.model().workflows().size(), all.errors());
    terminal.print(strict ? counts + ", " + all.warnings() + " warnings" : counts);
    int faults = all.errors() + (strict ? all.warnings() : 0);
    return faults == 0 ? ExitCode.OK : ExitCode.FAILED;
  }
}
