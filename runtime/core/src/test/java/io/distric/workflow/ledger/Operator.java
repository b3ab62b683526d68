package io.distric.workflow.ledger;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.MoveOptions;
import io.distric.command.Pause;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.workflow.EngineRig;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Signals, pauses, cancels and repairs the instance of a {@link World}. */
final class Operator {

  private static final Requester OTTO = new Requester("otto", List.of("operator"));

  private final World world;
  private final Catalog catalog;
  private final SplittableRandom random;
  private final List<Repairing> repairs;
  private final List<Pause.Target> paused = new ArrayList<>();

  Operator(World world, Catalog catalog, SplittableRandom random) {
    this.world = world;
    this.catalog = catalog;
    this.random = random;
    this.repairs = List.copyOf(catalog.repairs);
  }

  void signal() {
    String name = random.nextInt(4) == 0 ? "closed" : "paid";
    Command signal = new Command.SendSignal(world.instance(), name, EngineRig.bytes("{}"), "ann");
    for (int i = random.nextInt(4) == 0 ? 2 : 1; i > 0; i--) {
      world.apply("signal " + name, signal);
    }
  }

  void pause() {
    Pause.Target target =
        switch (random.nextInt(4)) {
          case 0 -> new Pause.Target(Pause.Kind.TASK_TYPE, Request.MAKE);
          case 1 -> new Pause.Target(Pause.Kind.TASK_TYPE, Request.UNDO);
          default -> Pause.Target.of(world.instance());
        };
    paused.add(target);
    world.apply("pause " + target.name(), new Command.PauseWork(target, "by chance", "otto"));
  }

  /** Ends all pauses, and returns whether there were any. */
  boolean resume() {
    boolean any = !paused.isEmpty();
    paused.forEach(it -> world.apply("resume " + it.name(), new Command.ResumeWork(it)));
    paused.clear();
    return any;
  }

  /** Ends all pauses that a backup can contain. */
  void resumeAfterRestore() {
    paused.add(new Pause.Target(Pause.Kind.TASK_TYPE, Request.MAKE));
    paused.add(new Pause.Target(Pause.Kind.TASK_TYPE, Request.UNDO));
    paused.add(Pause.Target.of(world.instance()));
    resume();
  }

  void cancel() {
    boolean child = !world.openChildren.isEmpty() && random.nextInt(3) > 0;
    UUID id = child ? any(world.openChildren) : world.instance();
    boolean now = random.nextInt(child ? 3 : 8) == 0;
    String name = "cancel " + (child ? "a child" : "main") + (now ? " --now" : "");
    world.apply(
        name,
        new Command.CancelInstance(id, "by chance", now, OTTO),
        () -> {
          if (now) {
            world.endings.mayLackUndos = true;
            world.ledger.cancelledNow();
          }
        });
  }

  /** Tries a random repair of the dead letter. */
  void repair() {
    Repairing repair = any(repairs);
    if (catalog.step(Catalog.MAIN).ordered && random.nextInt(12) == 0) {
      Command undo = new Command.RetryInstance(world.instance(), OTTO, new Retry.UndoOnly(false));
      world.apply(
          "undo",
          undo,
          () -> {
            retried("undo");
            world.endings.undosOrdered = true;
          });
    } else if (repair.moves()) {
      if (!move(random.nextBoolean()) || (world.status == Status.FAILED && random.nextBoolean())) {
        retry(null);
      }
    } else if (repair == Repairing.RETRY_FROM) {
      retry(any(catalog.step(Catalog.MAIN).steps).id);
    } else if (repair == Repairing.RETRY || world.failedSteps.isEmpty()) {
      retry(null);
    } else {
      String step = any(world.failedSteps);
      replace(step, repair == Repairing.SUPPLY && !step.startsWith("undo_"));
    }
  }

  boolean retry(@Nullable String from) {
    String name = from == null ? "retry" : "retry --from " + from;
    Command retry = new Command.RetryInstance(world.instance(), OTTO, Retry.from(from));
    return world.apply(
        name,
        retry,
        () -> {
          world.failedSteps.clear();
          world.fallbacks.askedAgain();
          world.repaired(name);
        });
  }

  /** Skips a step, or gives it a result. */
  boolean replace(String step, boolean withResult) {
    String name = (withResult ? "retry --complete " : "retry --skip ") + step;
    Repair repair = new Repair(step, withResult ? "{\"n\":99}" : null);
    return world.apply(
        name,
        new Command.RetryInstance(world.instance(), OTTO, repair),
        () -> {
          retried(name);
          if (step.startsWith("undo_")) {
            Step task = catalog.step(step.substring("undo_".length()));
            world.ledger.undoneByHand(task, world.endings.mayLackUndos);
          } else {
            world.ledger.replaced(step, withResult);
          }
        });
  }

  boolean canMove() {
    return world.endings.version < Catalog.VERSIONS && repairs.stream().anyMatch(Repairing::moves);
  }

  /** Moves the instance to a later version, sometimes after a dry run. */
  boolean move(boolean retry) {
    if (!canMove()) {
      return false;
    }
    int version = random.nextInt(world.endings.version, Catalog.VERSIONS) + 1;
    MoveOptions options = new MoveOptions(List.of(), retry).marked(catalog.isMarked);
    Command.MoveInstance move =
        new Command.MoveInstance(
            world.instance(), version, catalog.definitions(version), OTTO, options);
    boolean previews = random.nextInt(4) == 0;
    boolean possible = previews && world.acceptsDryRun(move);
    String name = "move --to " + version + (retry ? " --retry" : "");
    boolean moved = world.apply(name, move, () -> moved(name, version, retry));
    if (previews && possible != moved) {
      world.journal.broke(Rule.DRY_RUN_DIFFERS, "the dry run said " + possible);
    }
    return moved;
  }

  private void moved(String name, int version, boolean retries) {
    if (retries) {
      world.fallbacks.retried();
    }
    world.endings.version = version;
    world.endings.mayLackUndos = true;
    world.journal.versions.add(version);
    world.repaired(name);
  }

  private void retried(String name) {
    world.failedSteps.clear();
    world.fallbacks.retried();
    world.repaired(name);
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
