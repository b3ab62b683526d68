package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.model.MoveEffect;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Describes the effects of a move in lines of text. */
final class MoveEffectText {

  /** The kinds whose word does not say what happens. */
  private static final Map<String, String> MEANINGS =
      Map.ofEntries(
          Map.entry("parameters", "a task behind an answered approval gets other parameters"),
          Map.entry(
              "key",
              "the instance keeps its business key, although the new version computes another one"),
          Map.entry("undo", "the undo of an effect is new or changes, or keeps an old value"),
          Map.entry("remain", "this effect is not undone, or cannot be undone any more"),
          Map.entry("abandon", "this effect may not stay, but nothing will undo or settle it"),
          Map.entry("resend", "this task is in doubt, and is sent again with its idempotency key"),
          Map.entry("reset", "this carried value begins with its first value again"),
          Map.entry("unfit", "later steps read parts of a result that this step does not get"),
          Map.entry("trouble", "for this reason the instance becomes a dead letter"),
          Map.entry("carry", "a loop gets or drops a value that it carries from round to round"),
          Map.entry(
              "missing",
              "the next round does not get a value of the last one, so a balance can start again"
                  + " from its first value"),
          Map.entry(
              "forget",
              "the step starts again without these rounds or signals; in the same instance,"
                  + " send those signals that still apply with new keys or ids, because the old"
                  + " ones count as duplicates"),
          Map.entry(
              "doubt",
              "the effects of the instance have no record; check this in the other systems"),
          Map.entry(
              "repeat",
              "this effect stands or is possible, and its task can have it a second time"),
          Map.entry(
              "uncounted",
              "this effect stands, but one loop has not counted it; an inner loop may have"),
          Map.entry(
              "withheld",
              "the new instance gets no repetition of a signal that has caused this effect, unless"
                  + " you restart with --resend-signals"),
          Map.entry("compensate", "the task in parentheses undoes the effect of this step"),
          Map.entry("keep", "this instance stays as it is"),
          Map.entry(
              "outdated",
              "this detached instance stays as it is, although it depends on the changed input"));

  private MoveEffectText() {}

  /** Prints the answer to the dry run of one move or repair. */
  static void print(Terminal terminal, OutputOption output, List<MoveEffect> effects, String done) {
    effects.forEach(
        effect ->
            terminal.print(
                output.json() ? VisibleText.of(effect.json().toString()) : line(effect)));
    terminal.err().println(summary(effects, done));
    explain(terminal, effects.stream().filter(it -> it.certain().isEmpty()).map(MoveEffect::kind));
    printRemaining(terminal, effects, true, "these effects have happened, and remain: ");
    printRemaining(terminal, effects, false, "these effects may have happened, and then remain: ");
  }

  private static String summary(List<MoveEffect> effects, String done) {
    String can = "the instance can be " + done;
    if (effects.isEmpty()) {
      return can + "; no step would start or end, and no timer would change";
    }
    List<String> risks =
        effects.stream()
            .filter(MoveEffect::needsAcceptance)
            .map(MoveEffect::kind)
            .distinct()
            .toList();
    boolean fails =
        effects.stream()
            .anyMatch(it -> it.kind().equals("end") && it.detail().equals(Optional.of("failed")));
    return can
        + (risks.isEmpty()
            ? ""
            : ", but needs " + RepairOptions.ACCEPT + " for: " + String.join(", ", risks))
        + (fails ? "; it would end as a dead letter" : "")
        + "; nothing was changed";
  }

  /** Prints the answer to the dry run of an undo. */
  static void printUndo(Terminal terminal, OutputOption output, List<MoveEffect> effects) {
    boolean remains =
        effects.stream().anyMatch(it -> Set.of("remain", "abandon").contains(it.kind()));
    print(terminal, output, effects, remains ? "undone only in part" : "undone");
  }

  private static void printRemaining(
      Terminal terminal, List<MoveEffect> effects, boolean certain, String text) {
    List<String> steps =
        effects.stream()
            .filter(it -> it.certain().equals(Optional.of(certain)))
            .flatMap(it -> it.step().stream())
            .toList();
    if (!steps.isEmpty()) {
      terminal.err().println(VisibleText.of("remain: " + text + String.join(", ", steps)));
    }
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
