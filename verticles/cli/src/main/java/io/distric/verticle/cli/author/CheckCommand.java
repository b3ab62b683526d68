package io.distric.verticle.cli.author;

import io.distric.dsl.task.TaskDescription;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.client.NodeTaskTypes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric check -f FILE|DIR}. */
@Command(
    description = {
      "Checks rules and workflows without a node. Exits with 1 if there is an error.",
      "With --url, --data or DISTRIC_URL, also checks tasks against the parameters that the workers"
          + " of this node have reported."
    })
public final class CheckCommand implements CliCommand {

  @Mixin private final RulesOption rules = new RulesOption();
  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = {"--strict", "--pedantic"},
      description = "Also exit with 1 if there is a warning.")
  private boolean[] strictFlags = {};

  @Override
  public int run(Session session) throws IOException, CliException {
    boolean strict = strictFlags.length > 0;
    Terminal terminal = session.terminal();
    List<TaskDescription> tasks = new NodeTaskTypes(node, terminal).read().orElse(List.of());
    OfflineModel all = OfflineModel.checked(rules.paths(), terminal, rules.dialects(), tasks);
    RuleFiles.requireAny(all.sources(), rules.paths());
    if (all.errors() == 0) {
      all.checkLimits();
    } else if (all.isBroken()) {
      terminal.err().println("Further checks run once these errors are corrected.");
    }
    String counts =
        String.join(
            ", ",
            count(all.model().rules().size(), "rule"),
            count(all.model().workflows().size(), "workflow"),
            count(all.errors(), "error"));
    if (strict) {
      counts += ", " + count(all.warnings(), "warning");
    }
    terminal.print(counts);
    int faults = all.errors() + (strict ? all.warnings() : 0);
    return faults == 0 ? ExitCode.OK : ExitCode.FAILED;
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
