package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Pause;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** Pauses and resumes random work, and checks that no paused task starts. */
public final class SimulatedPauses {

  private static final int NAMES = 8;

  /** The pauses that follow from the commands in the log. */
  private final Set<Pause.Target> paused = new LinkedHashSet<>();

  private final Random random;

  /** Number of entries after which an instance was waiting for a pause. */
  public int entriesWithWaiting;

  public SimulatedPauses(Random random) {
    this.random = random;
  }

  /** Returns a random pause or resume. */
  public Command next(List<UUID> instances) {
    if (!paused.isEmpty() && random.nextBoolean()) {
      return new Command.ResumeWork(List.copyOf(paused).get(random.nextInt(paused.size())));
    }
    Pause.Target target =
        switch (random.nextInt(instances.isEmpty() ? 3 : 8)) {
          case 0 -> new Pause.Target(Pause.Kind.WORKFLOW, "flow-" + random.nextInt(NAMES));
          case 1 -> new Pause.Target(Pause.Kind.TASK_TYPE, "type-" + random.nextInt(3));
          case 2 ->
              new Pause.Target(
                  Pause.Kind.TASK_TYPE, random.nextBoolean() ? "core.undo" : "core.echo");
          default -> Pause.Target.of(instances.get(random.nextInt(instances.size())));
        };
    return new Command.PauseWork(target, "by chance", "ann");
  }

  /** Returns the commands that end all pauses. */
  public List<Command> resumeAll() {
    return paused.stream().<Command>map(Command.ResumeWork::new).toList();
  }

  /** Reads an entry that an engine has just applied. */
  public void read(Entry entry, Applied applied, PartitionEngine engine) {
    Set<Pause.Target> ended = new LinkedHashSet<>();
    applied.finished().forEach(record -> ended.add(Pause.Target.of(record.id())));
    for (int i = 0; i < entry.commands().size(); i++) {
      if (entry.commands().get(i) instanceof Command.ResumeWork resume) {
        paused.remove(resume.target());
      } else if (entry.commands().get(i) instanceof Command.PauseWork pause
          && applied.outcomes().get(i) == Outcome.Done.DONE) {
        paused.add(pause.target());
      }
    }
    // A pause ends with its instance, which the same entry can retry and pause again.
    ended.removeIf(it -> engine.pauses().ofInstances().containsKey(it.name()));
    paused.removeAll(ended);

    assertEquals(
        paused.size(), engine.pauses().named().size() + engine.pauses().ofInstances().size());
    applied.assignments().forEach(assignment -> checkNotPaused(assignment, engine));
    entriesWithWaiting += engine.pauses().waitingInstances() > 0 ? 1 : 0;
  }

  private void checkNotPaused(Assignment task, PartitionEngine engine) {
    assertFalse(
        paused.contains(new Pause.Target(Pause.Kind.TASK_TYPE, task.type())), task::toString);
    Optional<InstanceRecord> next = engine.find(task.instance());
    while (next.isPresent()) {
      InstanceRecord instance = next.get();
      assertFalse(paused.contains(Pause.Target.of(instance.id())), task::toString);
      assertFalse(
          paused.contains(new Pause.Target(Pause.Kind.WORKFLOW, instance.workflow())),
          task::toString);
      next = Optional.ofNullable(instance.parent()).flatMap(it -> engine.find(it.instance()));
    }
  }
}
