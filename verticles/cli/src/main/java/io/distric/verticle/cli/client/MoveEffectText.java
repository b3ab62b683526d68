package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.model.MoveEffect;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Describes the effects of a move in lines of text. */
final class MoveEffectText {

  /** The kinds whose word does not say what happens. */
  private static final Map<String, String> MEANINGS =
      Map.of(
          "parameters", "a task behind an answered approval gets other parameters",
          "key",
              "the instance keeps its business key, although the new version computes another one",
          "undo", "the undo of an effect is new or changes, or keeps an old value",
          "remain", "an effect may remain, because it cannot be undone or gets a second one");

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
    explain(terminal, effects.stream().map(MoveEffect::kind));
  }

  /** Explains the kinds of effects that were printed. */
  static void explain(Terminal terminal, Stream<String> kinds) {
    kinds
        .distinct()
        .filter(MEANINGS::containsKey)
        .forEach(kind -> terminal.err().println(kind + ": " + MEANINGS.get(kind)));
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
