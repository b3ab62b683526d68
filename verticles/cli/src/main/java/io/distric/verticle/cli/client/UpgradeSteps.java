package io.distric.verticle.cli.client;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;

/** The options and steps of {@code cluster finish-upgrade} that concern catalogs and files. */
public interface UpgradeSteps {

  /** Prints what is left to correct or accept, and changes nothing. */
  void list(Terminal terminal, OutputOption output, NodeOption node)
      throws IOException, CliException;

  /**
   * Upgrades the partitions and catalogs. Returns false if a catalog is not upgraded after that.
   */
  boolean finish(Terminal terminal, OutputOption output, NodeOption node)
      throws IOException, CliException;
}
