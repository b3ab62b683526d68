package io.distric.verticle.cli.catalog;

import io.distric.client.ChangeOptions;
import picocli.CommandLine.Option;

/** The option with which a change of the catalog may harm running work. */
final class EffectsOption {

  @Option(
      names = "--accept-effects",
      description = "Go on although the change strands, loses or doubles running work.")
  private boolean accepted;

  boolean isAccepted() {
    return accepted;
  }

  ChangeOptions options() {
    return ChangeOptions.NONE.acceptEffects(accepted);
  }
}
