package io.distric.verticle.cli.catalog;

import io.distric.client.model.CatalogChange;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric emergency disable RULE...|rollback VERSION --reason TEXT}. */
public final class EmergencyCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = {
          "Turns rules off, so that they match no messages.",
          "Needs the role admin, and no approval."
        },
        arguments = "RULE...",
        options = "node --reason --dry-run",
        example = "large --reason 'denies all payments'")
    disable,

    @VerbSpec(
        description = {
          "Restores an earlier version of the catalog.",
          "Needs the role admin, and no approval."
        },
        arguments = "VERSION",
        options = "node --reason --dry-run --accept-effects",
        example = "41 --reason 'version 42 denies all payments'")
    rollback
  }

  @Mixin private final NodeOption node = new NodeOption();

  @Parameters(index = "0..*", arity = "1..*", paramLabel = "RULE|VERSION", hidden = true)
  private List<String> subjects = List.of();

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "The reason, which the audit log records.")
  private String reason = "";

  @Option(names = "--dry-run", description = "Only print the changes.")
  private boolean dryRun;

  @Mixin private final EffectsOption effects = new EffectsOption();

  private final Verb verb;

  private EmergencyCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(),
        EmergencyCommand::new,
        "Changes the catalog at once, also if changes need the approval of a second"
            + " person. Needs the role admin.");
  }

  @Override
  public int run(Session session) throws Exception {
    CatalogChange change =
        switch (verb) {
          case disable -> node.client().catalog().disableInEmergency(subjects, reason, dryRun);
          case rollback -> {
            long version = version();
            yield node.client()
                .catalog()
                .rollbackInEmergency(version, reason, effects.options().dryRun(dryRun));
          }
        };
    session.terminal().print(change.json().toString());
    return ExitCode.OK;
  }

  private long version() throws CliException {
    if (subjects.getFirst().matches("\\d{1,18}")) {
      return Long.parseLong(subjects.getFirst());
    }
    throw CliException.usage("rollback needs one catalog version, see distric catalog history");
  }
}
