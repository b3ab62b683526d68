package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Follows the effects of the tasks in the blocks of {@link RandomNesting}. The idempotency key of a
 * task names the blocks around it. When the step after a wait starts, no task of its block may run.
 * After {@link RandomNesting#UNDO}, no effect of a task with an undo may remain. An effect that was
 * undone must not come back under its old key.
 */
public final class BlockEffects {

  private static final List<String> UNKNOWN = List.of("timeout", "worker_lost");

  /** Number of blocks that were checked after an undo of at least one task. */
  public int undoneBlocks;

  private final Set<String> undoable = new HashSet<>();
  private final Map<UUID, Assignment> running = new HashMap<>();
  private final Set<String> effects = new TreeSet<>();
  private final Set<String> undone = new HashSet<>();

  private final Map<UUID, String> messages = new HashMap<>();

  /** Messages whose instances have dropped the state of steps, as the manual says they do. */
  private final Set<String> unchecked = new HashSet<>();

  public BlockEffects(Collection<Workflow> workflows) {
    for (Workflow workflow : workflows) {
      for (Step step : Step.all(workflow.steps())) {
        if (step instanceof Step.Task task && task.undo().isPresent()) {
          undoable.add(workflow.id() + " " + task.id());
        }
      }
    }
  }

  public void read(List<Command> commands, Applied applied) {
    boolean intervenes = commands.stream().anyMatch(BlockEffects::dropsState);
    if (intervenes) {
      applied.finished().forEach(record -> unchecked.add(record.messageId()));
    }
    for (Event event : applied.events()) {
      if (intervenes || startsLoopAgain(event)) {
        unchecked.add(event.messageId());
      }
      if (event instanceof Event.TaskChanged changed) {
        messages.put(changed.task(), changed.messageId());
      }
      if (event instanceof Event.TaskChanged changed && changed.status() != Status.RUNNING) {
        Assignment task = running.remove(changed.task());
        if (task != null) {
          ended(task, changed);
        }
      }
    }
    applied.cancellations().forEach(running::remove);
    for (Assignment task : applied.assignments()) {
      running.put(task.task(), task);
      if (task.step().startsWith("ws") && !unchecked.contains(messages.get(task.task()))) {
        checkBlockBefore(task);
      }
    }
  }

  private static boolean dropsState(Command command) {
    return (command instanceof Command.CancelInstance cancel && cancel.now())
        || (command instanceof Command.RetryInstance retry
            && !(retry.way() instanceof Retry.Continue));
  }

  private static boolean startsLoopAgain(Event event) {
    return event instanceof Event.TaskChanged changed
        && changed.status() == Status.FAILED
        && changed.error().code().equals("repeat_max")
        && !changed.step().contains("[while]");
  }

  private void ended(Assignment task, Event.TaskChanged end) {
    String key = task.idempotencyKey();
    boolean hasUndo = undoable.contains(end.workflow() + " " + task.step());
    boolean completed = end.status() == Status.COMPLETED;
    if (!key.contains("[while]") || unchecked.contains(end.messageId())) {
      return;
    }
    if (task.step().startsWith("u") && completed) {
      String done = key.replace(":" + task.step(), ":t" + task.step().substring(1));
      effects.removeIf(effect -> withoutHash(effect).equals(withoutHash(done)));
      undone.add(done);
    } else if (hasUndo && completed) {
      assertFalse(undone.contains(key), () -> key + " has its effect after its undo");
      effects.add(key);
    } else if (hasUndo
        && end.status() == Status.FAILED
        && UNKNOWN.contains(end.error().code())
        && task.attempt() == 1) {
      effects.add(key);
    } else if (end.status() == Status.FAILED && task.attempt() > 1) {
      // A refusal of a later attempt can rule out the effect of an earlier one.
      effects.remove(key);
    }
  }

  /** After a retry, the key of a task or of its undo can end with a hash of its input. */
  private static String withoutHash(String key) {
    return key.replaceFirst(":\\p{XDigit}{9,16}$", "");
  }

  private void checkBlockBefore(Assignment witness) {
    String key = witness.idempotencyKey();
    int end = key.indexOf(":" + witness.step());
    String outer = end < 0 ? witness.instance().toString() : key.substring(0, end);
    String block = outer + ":" + Step.Block.id(witness.step().substring(1)) + ":";
    List<String> open =
        running.values().stream()
            .map(Assignment::idempotencyKey)
            .filter(it -> it.startsWith(block))
            .toList();
    assertEquals(List.of(), open, "tasks that run after the end of their block");
    if (EngineRig.text(witness.input()).contains(RandomNesting.UNDO)) {
      List<String> left = effects.stream().filter(it -> it.startsWith(block)).toList();
      assertEquals(List.of(), left, "effects that were not undone");
      undoneBlocks += undone.stream().anyMatch(it -> it.startsWith(block)) ? 1 : 0;
    }
  }
}
