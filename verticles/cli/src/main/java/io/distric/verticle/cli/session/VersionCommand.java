package io.distric.verticle.cli.session;

import io.distric.verticle.node.ProductVersion;
import picocli.CommandLine.Command;

/** {@code distric version}. */
@Command(description = "Prints the version.")
public final class VersionCommand implements CliCommand {

  @Override
  public int run(Session session) {
    session.terminal().print("distric " + ProductVersion.text() + " on Java " + Runtime.version());
    return ExitCode.OK;
  }
}
