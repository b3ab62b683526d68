package io.distric.verticle.cli.session;

import io.distric.verticle.node.ProductVersion;
import picocli.CommandLine.Command;

/** {@code distric version}. */
@Command(description = "Prints the version.")
public final class VersionCommand implements CliCommand {

  @Override
  public int run(Session session) {
    String versions = "distric " + ProductVersion.text() + " on Java " + Runtime.version();
    // The commit comes last, because scripts find the versions by their positions.
    session
        .terminal()
        .print(versions + " (commit " + ProductVersion.commit().orElse("unknown") + ")");
    return ExitCode.OK;
  }
}
