package io.distric.verticle.cli.session;

import picocli.CommandLine.Option;

/** The option {@code --help} of each command. */
public final class HelpOption {

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this text.")
  boolean help;
}
