package io.distric.workflow;

import io.distric.api.Event.InstanceChanged;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Room;
import io.distric.dsl.value.ValueBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Operators that signal, cancel, move and retry random workflow instances. */
final class SimulatedOperators {

  private static final int DEAD_LETTERS_BYTES_MAX = 100_000;

  /** So small that nested instances often wait for room. */
  private static final int ROOM_BYTES_MAX = 10_000;

  private final Random random;
  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;

  SimulatedOperators(Random random, SimulatedNetwork network, SimulatedCluster cluster) {
    this.random = random;
    this.network = network;
    this.cluster = cluster;
  }

  /** Sends a command for an instance. Failed instances are retried more often than others. */
  void act() {
    List<InstanceChanged> all = cluster.events.instances();
    List<InstanceChanged> failed =
        all.stream().filter(last -> last.status() == Status.FAILED).toList();
    List<InstanceChanged> from = failed.isEmpty() || random.nextBoolean() ? all : failed;
    if (!from.isEmpty()) {
      Command command = command(from.get(random.nextInt(from.size())));
      new SimulatedRequest(network, cluster, command, _ -> {}).send();
    }
  }

  /** Pauses or resumes some work. */
  void pauseOrResume() {
    List<UUID> open =
        cluster.events.instances().stream()
            .filter(last -> !last.status().terminal())
            .map(InstanceChanged::instance)
            .toList();
    new SimulatedRequest(network, cluster, cluster.pauses.next(open), _ -> {}).send();
  }

  private Command command(InstanceChanged last) {
    UUID id = last.instance();
    if (random.nextInt(10) == 0) {
      return new Room(random.nextInt(ROOM_BYTES_MAX), ValueBudget.BYTES_MIN).toCommand();
    }
    if (last.status() != Status.FAILED) {
      return switch (random.nextInt(8)) {
        case 0 ->
            new Command.CancelInstance(id, "by chance", random.nextInt(4) == 0, Requester.UNKNOWN);
        case 1 -> move(last);
        case 2, 3, 4 ->
            new Command.SendSignal(id, RandomNesting.UNDO, EngineRig.bytes("{}"), "ann");
        default ->
            new Command.SendSignal(id, RandomNesting.SIGNAL, EngineRig.bytes("{\"n\":1}"), "ann");
      };
    }
    return switch (random.nextInt(12)) {
      case 0 -> new Command.DiscardDeadLetter(id);
      case 1 -> new Command.LimitDeadLetters(random.nextInt(DEAD_LETTERS_BYTES_MAX));
      case 2, 3 -> move(last);
      case 4, 5 -> {
        var steps = cluster.workflow(last.workflow()).steps();
        String step = steps.isEmpty() ? "none" : steps.get(random.nextInt(steps.size())).id();
        yield new Command.RetryInstance(id, new Retry.From(step));
      }
      default -> new Command.RetryInstance(id, new Retry.Continue());
    };
  }

  /** Moves an instance to a new version with the same steps. */
  private Command move(InstanceChanged last) {
    List<Entry.Definition> definitions = new ArrayList<>();
    long version = last.version() + 1;
    definitions.add(new Entry.Definition(last.workflow(), version, EngineRig.bytes("{}")));
    cluster
        .children()
        .versions()
        .forEach(
            (child, old) ->
                definitions.add(new Entry.Definition(child, old, EngineRig.bytes("{}"))));
    return new Command.MoveInstance(last.instance(), version, definitions);
  }
}
