package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.model.MoveEffect;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Describes the effects of a move in lines of text. */
final class MoveEffectText {

  private MoveEffectText() {}

  /** Prints the answer to the dry run of one move or repair. */
  static void print(Terminal terminal, OutputOption output, List<MoveEffect> effects, String done) {
    effects.forEach(
        effect ->
            terminal.print(
                output.json() ? VisibleText.of(effect.json().toString()) : line(effect)));
    terminal
        .err()
        .println(
            effects.isEmpty()
                ? "the instance can be "
                    + done
                    + "; no step would start or end, and no timer would change"
                : "the instance can be " + done + "; nothing was changed");
  }

  static String line(MoveEffect effect) {
    StringJoiner line = new StringJoiner(" ").add(effect.kind());
    effect.step().ifPresent(line::add);
    effect.detail().ifPresent(detail -> line.add("(" + detail + ")"));
    if (effect.from().isPresent() || effect.to().isPresent()) {
      line.add("from " + time(effect.from()) + " to " + time(effect.to()));
    }
    return VisibleText.of(line.toString());
  }

  private static String time(Optional<Instant> time) {
    return time.map(Instant::toString).orElse("never");
  }
}
