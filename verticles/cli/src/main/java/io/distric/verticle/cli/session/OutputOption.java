package io.distric.verticle.cli.session;

import picocli.CommandLine.Option;

/** Output format of a command. */
public final class OutputOption {

  /** Output formats. */
  enum Format {
    /** For people. */
    table,
    /** For programs. */
    json,
    /** Ids only. */
    name
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "table (default), json, or name: the ids of a list.")
  private Format format = Format.table;

  public boolean json() {
    return format == Format.json;
  }

  public boolean names() {
    return format == Format.name;
  }
}
