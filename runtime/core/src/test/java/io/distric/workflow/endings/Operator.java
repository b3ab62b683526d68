package io.distric.workflow.endings;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.endings.Effect.Undo;
import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.List;
import java.util.UUID;

/** Carries out the cues of the world and the repairs. */
final class Operator {

  private static final Requester OTTO = new Requester("otto", List.of("admin"));
  private static final int LAST_REPAIRS_MAX = 6;

  private final Play play;
  private int lastRepairs;

  Operator(Play play) {
    this.play = play;
  }

  /** An action that the engine refuses changes nothing. */
  void act(String action) {
    String[] words = action.split(" ", -1);
    switch (words[0]) {
      case "restart_node" -> play.node.restart();
      case "lose_worker" -> play.loseWorker();
      case "cancel" -> cancel(words[1]);
      case "cancel_now" -> cancelNow();
      case "move" -> move();
      default -> {
        var _ = repair(words);
      }
    }
  }

  private boolean repair(String... words) {
    return switch (words[0]) {
      case "retry" -> retry("retry", new Retry.Continue(), this::askedAgain);
      case "retry_from" ->
          retry(
              "retry --from " + words[1],
              new Retry.From(words[1]),
              () -> wentBack(play.place(words[1])));
      case "skip" -> replace(false);
      case "complete" -> replace(true);
      case "undo" ->
          retry(
              "undo",
              new Retry.UndoOnly(false),
              () -> {
                play.judge.continued();
                var _ = play.judge.add(play.main, play.main, Cause.OPERATOR);
              });
      default -> throw new IllegalArgumentException("unknown action '" + words[0] + "'");
    };
  }

  /**
   * Retries, skips a step that fails again, and undoes at last. Returns whether one is accepted.
   */
  boolean bringToEnd() {
    lastRepairs++;
    if (lastRepairs > LAST_REPAIRS_MAX) {
      // An undo that a move has added can lack its values, so that the operator does it by hand.
      play.failedSteps.removeIf(it -> !it.startsWith(WorkflowText.UNDO));
      return lastRepairs <= 3 * LAST_REPAIRS_MAX
          && (repair("skip") || repair("undo") || repair("retry"));
    }
    return (lastRepairs % 2 == 0 && repair("skip")) || repair("retry") || repair("undo");
  }

  private void cancel(String workflow) {
    UUID id = play.children.get(workflow);
    if (id == null) {
      return;
    }
    Place place = play.place(workflow);
    Runnable accepted =
        () -> {
          play.course.add("cancellation of " + workflow);
          play.judge.raise(place, Cause.CANCELLATION);
          if (place.outer != null) {
            play.judge.raise(place, Cause.FAIL);
            play.judge.raise(place, Cause.ACCIDENT);
          }
        };
    var _ =
        play.apply(
            "cancel " + workflow, new Command.CancelInstance(id, "no", false, OTTO), accepted);
  }

  private void cancelNow() {
    Runnable accepted =
        () -> {
          play.course.add("cancellation at once");
          play.judge.ends.clear();
          play.judge.add(play.main, play.main, Cause.FINISH).causes.add(Cause.OPERATOR);
          play.facts.failedElements.clear();
          play.facts.failedHandlers.clear();
          play.facts.effects.clear();
        };
    var _ =
        play.apply(
            "cancel --now",
            new Command.CancelInstance(play.instance(), "no", true, OTTO),
            accepted);
  }

  private void move() {
    MoveOptions options = MoveOptions.NONE.marked(play.node.isMarked);
    Command move =
        new Command.MoveInstance(
            play.instance(), 2, play.node.workflows.definitions(2), OTTO, options);
    Runnable accepted =
        () -> {
          play.judge.beforeMove();
          play.course.add(play.judge.ends.isEmpty() ? "move" : "move during an end");
          play.course.add(play.facts.ends + " ends before the move");
          play.facts.effects.forEach(it -> it.predatesMove |= play.facts.version == 1);
          play.facts.version = 2;
          play.facts.wasMovedInEnd = !play.judge.ends.isEmpty();
          play.facts.effects.forEach(it -> it.isAccepted = true);
          play.judge.ends.removeIf(
              it -> it.is(Cause.OPTIONAL_TASK) && it.scope.has(Trait.LATER_UNDO));
        };
    var _ = play.apply("move", move, accepted);
  }

  private boolean retry(String name, Retry way, Runnable ifAccepted) {
    Runnable accepted =
        () -> {
          play.status = Status.RUNNING;
          play.judge.repaired();
          ifAccepted.run();
          play.failedSteps.clear();
        };
    return play.apply(name, new Command.RetryInstance(play.instance(), OTTO, way, true), accepted);
  }

  private void askedAgain() {
    play.facts.effects.forEach(it -> it.isAskedAgain = it.isContested && !it.place.inner.isEmpty());
  }

  private void wentBack(Place from) {
    play.facts.failedElements.removeIf(it -> from.contains(it) || from.isBefore(it));
    play.facts.effects.forEach(it -> it.isOfEarlierRun = true);
    // These children are over until they run again, so a later end does not stop them.
    play.main.all().stream()
        .filter(it -> it.is(Kind.WORKFLOW) && (from.contains(it) || from.isBefore(it)))
        .filter(play.facts.statuses::containsKey)
        .forEach(play.facts.passed::add);
    askedAgain();
    play.facts.marks.replaceAll((_, _) -> Truth.MAYBE);
  }

  /** Skips the step that has failed first, or supplies its result. */
  private boolean replace(boolean supplies) {
    for (String id : play.failedSteps.stream().distinct().toList()) {
      if (supplies
          && play.facts.statuses.entrySet().stream()
                  .filter(it -> it.getKey().step.id().equals(id) && it.getValue() == Status.FAILED)
                  .count()
              > 1) {
        continue;
      }
      String name = (supplies ? "retry --complete " : "retry --skip ") + id;
      if (retry(name, new Retry.Repair(id, supplies ? "{}" : null), () -> replaced(id, supplies))) {
        return true;
      }
    }
    return false;
  }

  /** The operator has made true what the repair says. */
  private void replaced(String id, boolean supplies) {
    Facts facts = play.facts;
    for (Effect effect : facts.effects) {
      if (id.equals(WorkflowText.UNDO + effect.place.step.id()) && effect.undo == Undo.FAILED) {
        effect.undo = Undo.DONE;
        effect.isRefunded = true;
      }
    }
    for (Place place : play.main.all()) {
      if (!place.step.id().equals(id) || facts.statuses.get(place) != Status.FAILED) {
        continue;
      }
      facts.replaced.add(place);
      if (place.is(Kind.WHILE)) {
        play.judge.add(place, place, Cause.WAIT_ENDED).isLenient = true;
      }
      facts.passed.add(place);
      facts.failedElements.removeIf(it -> place.contains(it) || it.contains(place));
      Place next = place.next();
      if (next != null && next.is(Kind.COMMIT)) {
        facts.marks.put(next, Truth.MAYBE);
      }
      if (supplies && place.is(Kind.TASK) && !place.has(Trait.READ_ONLY)) {
        Effect effect = facts.lastAt(place);
        if (effect == null || effect.undo == Undo.DONE) {
          effect = new Effect(place, Effect.SUPPLIED);
          facts.effects.add(effect);
        }
        effect.isBooked = true;
        effect.isCertain = true;
      }
    }
  }
}
