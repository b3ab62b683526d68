package io.distric.workflow.ledger;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One instance with random faults and operations, followed by a time without faults. Used once. */
final class Story {

  private static final int ACTIONS_MAX = 70;
  private static final int ENDING_ACTIONS_MAX = 2000;
  private static final int ENDING_REPAIRS_MAX = 12;

  private final Catalog catalog;
  private final SplittableRandom random;
  private final Journal journal = new Journal();
  private final World world;
  private final Operator operator;
  private final int firstLevel;
  private final int lastLevel;
  private final boolean waits;
  private int level;

  /** The engine gets the last level at a random point, at the latest before the first repair. */
  Story(
      Catalog catalog,
      Partition partition,
      SplittableRandom random,
      int firstLevel,
      int lastLevel) {
    this.catalog = catalog;
    this.random = random;
    this.world = new World(catalog, partition, random, journal);
    this.operator = new Operator(world, catalog, random);
    this.firstLevel = firstLevel;
    this.lastLevel = lastLevel;
    world.endings.upgraded = firstLevel < lastLevel;
    this.waits = catalog.steps().stream().anyMatch(it -> it.kind == Step.Kind.BLOCK);
  }

  Journal run() {
    try {
      tell();
    } catch (RuntimeException e) {
      journal.broke(Rule.INTERNAL_ERROR, e);
      Stream.of(e.getStackTrace()).limit(12).forEach(frame -> journal.add("    at " + frame));
    }
    return journal;
  }

  private void tell() {
    raiseLevel(firstLevel);
    if (catalog.limits != null) {
      world.apply(catalog.limits.toString(), catalog.limits.toCommand());
    }
    boolean hasId = EngineFeature.KEYS_OF_MESSAGES.isIn(firstLevel) && random.nextBoolean();
    boolean restores = firstLevel == lastLevel && random.nextInt(25) == 0;
    boolean forgetsMessage = restores && hasId && random.nextBoolean();
    if (forgetsMessage) {
      world.backUp();
    }
    world.start(hasId);
    actWithFaults(restores && !forgetsMessage ? random.nextInt(12) : -1);
    if (world.restore()) {
      if (forgetsMessage) {
        world.start(true);
      }
      operator.resumeAfterRestore();
      actWithFaults(-1);
    }
    bringToEnd();
    operator.resume();
    if (!world.tidyUp()) {
      journal.broke(Rule.NO_END, "an instance is still open");
    }
  }

  private void raiseLevel(int next) {
    if (level < next) {
      // An earlier level has faults that need no repair.
      if (!journal.broken.isEmpty()) {
        journal.broken.clear();
        journal.checkOnly(Rule.NO_END, Rule.INTERNAL_ERROR);
      }
      level = next;
      world.apply("engine level " + next, new Command.RaiseLevel(next));
    }
  }

  private void actWithFaults(int backupAt) {
    // Reading a snapshot compiles all workflows, which takes as long as several stories.
    boolean snapshots = random.nextInt(16) == 0;
    int upgradeAt = random.nextInt(20);
    for (int i = 0; i < ACTIONS_MAX && !world.isOver(); i++) {
      if (i == backupAt) {
        world.backUp();
      }
      if (i == upgradeAt) {
        raiseLevel(lastLevel);
      }
      if (catalog.failsOtherInput && random.nextInt(4) == 0) {
        world.secondStarts.act();
      }
      if (snapshots && random.nextInt(world.status == Status.FAILED ? 3 : 10) == 0) {
        world.reloadSnapshot();
      } else if (world.status != Status.FAILED) {
        act();
      } else if (catalog.repairs.isEmpty()) {
        return;
      } else {
        prepareRepair();
        operator.repair();
      }
    }
  }

  private void act() {
    int chance = random.nextInt(100);
    if (chance < 2) {
      operator.cancel();
    } else if (chance < 4) {
      operator.pause();
    } else if (chance < 5) {
      world.loseWorker();
    } else if (chance < 7) {
      world.changeLeader();
    } else if (chance < 8) {
      world.advance(100);
    } else if (chance < 13 && operator.canMove()) {
      prepareRepair();
      operator.move(false);
    } else if (waits && chance >= (world.running.isEmpty() ? 70 : 94)) {
      operator.signal();
    } else {
      goOn();
    }
  }

  private void prepareRepair() {
    raiseLevel(lastLevel);
    world.endings.mayLackUndos |= world.endings.upgraded;
  }

  private void goOn() {
    if (!world.running.isEmpty()) {
      world.report(world.running.get(random.nextInt(world.running.size())));
    } else if (!operator.resume()) {
      world.advance(random.nextInt(4) == 0 ? 600 : 60);
    }
  }

  private void bringToEnd() {
    raiseLevel(lastLevel);
    journal.add("all further requests succeed");
    world.provider.recover();
    int repairs = 0;
    for (int i = 0; i < ENDING_ACTIONS_MAX && !world.isOver(); i++) {
      if (world.status != Status.FAILED) {
        goOn();
      } else if (catalog.repairs.isEmpty()) {
        return;
      } else if (++repairs > ENDING_REPAIRS_MAX || !repairAtEnd(repairs)) {
        break;
      }
    }
    boolean namesEffects = world.errorCode.equals(Endings.COMPENSATION_FAILED);
    boolean mayStayFailed = firstLevel < lastLevel || (world.endings.mayLackUndos && namesEffects);
    // A step behind an undone one cannot be skipped, so that a fail comes again.
    mayStayFailed |= catalog.isMarked && world.errorCode.equals(Fallbacks.DECLINED);
    if (!world.isOver() && !(world.status == Status.FAILED && mayStayFailed)) {
      journal.broke(Rule.NO_END, "the instance is " + world.status.word());
    }
  }

  /** Retries the instance. If that has not helped, says that effects were undone by hand. */
  private boolean repairAtEnd(int number) {
    prepareRepair();
    if (world.errorCode.equals(Fallbacks.DECLINED) && skipFail()) {
      return true;
    }
    if (number <= 2 || !world.errorCode.equals(Endings.COMPENSATION_FAILED)) {
      return operator.retry(null) || skipUndo();
    }
    return skipUndo() || (number <= 4 && operator.retry(null));
  }

  private boolean skipFail() {
    return catalog.steps().stream()
        .anyMatch(it -> it.givesUp && operator.replace(it.failId(), false));
  }

  private boolean skipUndo() {
    return catalog.steps().stream()
        .filter(it -> it.undoSince <= world.endings.version)
        .anyMatch(it -> operator.replace(it.undoId(), false));
  }
}
