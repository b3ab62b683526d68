package io.distric.verticle.cli.client;

import io.distric.client.model.Instance;
import io.distric.client.model.StandingEffect;
import io.distric.client.model.StandingEffects;
import io.distric.client.model.Status;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;

/** Prints the effects of an instance that were not undone. */
final class StandingEffectText {

  private StandingEffectText() {}

  /** Prints only their number for a completed instance, whose effects are meant to stand. */
  static void print(Terminal terminal, Instance instance) {
    StandingEffects effects = instance.standingEffects().orElse(null);
    if (effects == null) {
      return;
    }
    long count = effects.listed().size() + effects.more();
    boolean completed = instance.status() == Status.COMPLETED;
    terminal.print("");
    terminal.print(
        "effects that stand: " + count + (completed && count > 0 ? "; -o json lists them" : ""));
    if (completed || effects.listed().isEmpty()) {
      return;
    }
    printTable(terminal, effects);
  }

  /** Prints the effects whose rounds the carried values do not include, if there are any. */
  static void printUncounted(Terminal terminal, Instance instance) {
    StandingEffects effects = instance.uncountedEffects().orElse(null);
    if (effects == null) {
      return;
    }
    terminal.print("");
    terminal.print(
        "these effects stand, but the carried values of one loop do not include their rounds"
            + (instance.status() == Status.FAILED ? "; a retry continues a failed round:" : ":"));
    printTable(terminal, effects);
    terminal.print(
        "an inner loop may have counted them, so check the state before you correct a balance");
  }

  /** Prints the effects that optional children and loops have left behind, if there are any. */
  static void printStranded(Terminal terminal, Instance instance) {
    StandingEffects effects = instance.strandedEffects().orElse(null);
    if (effects == null) {
      return;
    }
    terminal.print("");
    terminal.print("an optional child or loop has failed, and has left these effects behind:");
    printTable(terminal, effects);
    if (instance.status() == Status.COMPLETED) {
      terminal.print("no undo will run for them, so finish or reverse them by hand");
    }
  }

  private static void printTable(Terminal terminal, StandingEffects effects) {
    Table table = new Table("STEP", "EFFECT", "IDEMPOTENCY KEY", "UNDO");
    for (StandingEffect effect : effects.listed()) {
      table.row(
          effect.step(),
          effect.certain() ? "certain" : "possible",
          effect.idempotencyKey().orElse("-"),
          effect.undo().orElse("-")
              + effect.undoError().map(why -> " has failed: " + why).orElse(""));
    }
    table.print(terminal);
    if (effects.more() > 0) {
      terminal.print("and " + effects.more() + " more");
    }
  }
}
