package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.StartReceipt;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Starts a workflow with {@code other_input: "fail"} again while its instance is open or a dead
 * letter, and checks that each other request is kept once and never runs.
 */
final class SecondStarts {

  /** The value in the input of the first start. The two next ones are other requests. */
  static final int FIRST = 7;

  private static final Requester OTTO = new Requester("otto", List.of("operator"));

  private final World world;
  private final Catalog catalog;
  private final SplittableRandom random;

  /** The dead letter of each other request. */
  private final Map<Integer, UUID> kept = new TreeMap<>();

  /** Also has the dead letters that were discarded. */
  private final Set<UUID> letters = new HashSet<>();

  private int messages;

  SecondStarts(World world, Catalog catalog, SplittableRandom random) {
    this.world = world;
    this.catalog = catalog;
    this.random = random;
  }

  /** Sends a request, or does something with the dead letter that keeps it. */
  void act() {
    int value = FIRST + random.nextInt(3);
    UUID letter = kept.get(value);
    if (letter == null || random.nextBoolean()) {
      send(value);
    } else if (random.nextInt(4) == 0) {
      discard(value);
    } else {
      repair(letter);
    }
  }

  private void send(int value) {
    Applied applied = world.startAgain(++messages, value);
    StartReceipt receipt = ((Outcome.Accepted) applied.outcomes().getFirst()).starts().getFirst();
    UUID id = receipt.instance();
    world.journal.add("a start with " + value + " is " + receipt.effect().word());
    boolean isRight =
        value == FIRST
            ? receipt.effect() == StartReceipt.Effect.REPEATED && id.equals(world.instance())
            : receipt.effect().word().equals("failed")
                && (kept.containsKey(value) ? id.equals(kept.get(value)) : letters.add(id));
    if (!isRight) {
      world.journal.broke(Rule.REQUEST_NOT_KEPT_ONCE, receipt);
    } else if (value != FIRST) {
      kept.put(value, id);
    }
    world.read(applied, false);
  }

  private void repair(UUID letter) {
    int version = Catalog.VERSIONS;
    Command repair =
        switch (random.nextInt(4)) {
          case 0 -> new Command.RetryInstance(letter, OTTO, new Retry.UndoOnly(false));
          case 1 ->
              new Command.MoveInstance(
                  letter,
                  version,
                  catalog.definitions(version),
                  OTTO,
                  new MoveOptions(List.of(), true));
          case 2 ->
              new Command.RetryInstance(
                  letter, OTTO, Retry.from(catalog.step(Catalog.MAIN).steps.getFirst().id));
          default -> new Command.RetryInstance(letter, OTTO, Retry.from(null));
        };
    if (world.apply("repair a kept request", repair)) {
      world.journal.broke(Rule.KEPT_REQUEST_RAN, repair);
    }
  }

  private void discard(int value) {
    UUID letter = kept.remove(value);
    InstanceRecord record = world.find(letter).orElse(null);
    if (record == null
        || record.error() == null
        || !record.error().code().equals("input_differs")
        || !Request.field(EngineRig.text(record.input()), "v").equals("" + value)
        || !world.apply(
            "discard the request with " + value, new Command.DiscardDeadLetter(letter))) {
      world.journal.broke(Rule.REQUEST_NOT_KEPT_ONCE, record);
    }
  }

  /** Checks that the dead letters still have their requests, and discards them. */
  void discardAll() {
    List.copyOf(kept.keySet()).forEach(this::discard);
  }

  boolean isLetter(UUID instance) {
    return letters.contains(instance);
  }

  /** Returns whether an event belongs to such a dead letter, and checks that no step begins. */
  boolean takes(Event event) {
    if (event instanceof Event.TaskChanged task && isLetter(task.instance())) {
      if (task.status() != Status.CANCELLED && task.status() != Status.SKIPPED) {
        world.journal.broke(Rule.KEPT_REQUEST_RAN, task);
      }
      return true;
    }
    return event instanceof Event.InstanceChanged changed && isLetter(changed.instance());
  }
}
