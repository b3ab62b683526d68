package io.distric.workflow.order;

import io.distric.workflow.order.Program.Condition;
import io.distric.workflow.order.Program.Reply;
import io.distric.workflow.order.Program.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A random workflow with {@code steps}, with the behaviour of its tasks and its signals. */
final class RandomProgram {

  private static final int DEPTH_MAX = 3;

  final Map<String, Task> tasks = new TreeMap<>();

  final Map<String, Program.Asked> asked = new TreeMap<>();

  /** When each signal arrives, in milliseconds. None arrives together with a time-out. */
  final Map<String, Long> signals = new TreeMap<>();

  /** The amounts of further starts with the same key, by their times in milliseconds. */
  final SortedMap<Long, Integer> secondStarts = new TreeMap<>();

  /** The value of {@code other_input}. */
  final String otherInput;

  final List<Program> steps;
  final List<Program> onFailure;
  private final SplittableRandom random;
  private int ids;

  RandomProgram(SplittableRandom random) {
    this.random = random;
    Set<String> earlier = new LinkedHashSet<>();
    this.steps = IntStream.range(0, 4).mapToObj(_ -> entry(0, earlier)).toList();
    this.onFailure = reliableTasks();
    this.otherInput = random.nextInt(4) == 0 ? "skip" : "fail";
    for (int left = random.nextInt(5); left > 0; left--) {
      secondStarts.put(random.nextInt(80) * 1000L + 999, random.nextInt(3));
    }
  }

  String text() {
    String key = "key input.id with { once: 1d, other_input: \"%s\" }".formatted(otherInput);
    return "workflow main {\n%s\nsteps %s\non failure %s\noutput { by: \"output\" }\n}"
        .formatted(key, Program.block(steps), Program.block(onFailure));
  }

  /** Creates a block, and adds those of its steps to {@code earlier} that later ones can read. */
  private List<Program> block(int depth, Set<String> earlier) {
    List<Program> block = new ArrayList<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      block.add(entry(depth + 1, earlier));
    }
    return block;
  }

  private Program entry(int depth, Set<String> earlier) {
    return switch (depth >= DEPTH_MAX ? -1 : random.nextInt(16)) {
      case 0, 1, 2 -> choice(depth, earlier);
      case 3 -> new Program.Parallel(branches(random.nextInt(2, 4), depth, earlier));
      case 4 -> new Program.Loop(id(), true, 0, block(depth, earlier));
      case 5 -> foreach(depth, new LinkedHashSet<>(earlier));
      case 6, 7 -> signalWait(depth, earlier);
      case 8 -> new Program.Pause(id(), 30, random.nextBoolean() ? reliableTasks() : List.of());
      case 9 -> new Program.Switch(id(), random.nextBoolean(), block(depth, earlier));
      case 10, 11 -> asked(depth, earlier);
      default -> {
        boolean optional = random.nextInt(4) == 0;
        Task task = task(random.nextInt(optional ? 2 : 50) == 0, optional);
        earlier.add(task.id());
        yield task;
      }
    };
  }

  /** An element that may fail has no branches, which its failure would have to stop. */
  private Program foreach(int depth, Set<String> earlier) {
    if (random.nextBoolean()) {
      return new Program.Loop(id(), false, 0, block(depth, earlier));
    }
    List<Program> steps = new ArrayList<>(List.of(task(random.nextInt(6) == 0, false)));
    if (depth < DEPTH_MAX && random.nextInt(4) == 0) {
      steps.add(new Program.Loop(id(), false, 2, List.of(task(random.nextBoolean(), false))));
    }
    String id = id();
    // Only the first element gets this signal, if any does.
    signals.put(id, random.nextInt(80) * 1000L + signals.size() + 1);
    List<Program> late = List.of(new Program.End(id(), random.nextInt(3) > 0));
    if (random.nextBoolean()) {
      steps.add(new Program.Wait(id, id, random.nextInt(1, 60), late));
    }
    steps.add(task(false, false));
    return new Program.Loop(id(), false, random.nextInt(1, 4), steps);
  }

  private Program choice(int depth, Set<String> earlier) {
    Condition condition = condition(earlier);
    List<List<Program>> branches = branches(random.nextInt(1, 3), depth, earlier);
    if (random.nextInt(8) == 0) {
      branches.getFirst().add(new Program.End(id(), random.nextBoolean()));
    }
    return new Program.If(
        condition, branches.getFirst(), branches.size() == 1 ? List.of() : branches.getLast());
  }

  private List<List<Program>> branches(int count, int depth, Set<String> earlier) {
    List<String> before = List.copyOf(earlier);
    List<List<Program>> branches = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Set<String> inBranch = new LinkedHashSet<>(before);
      branches.add(block(depth, inBranch));
      earlier.addAll(inBranch);
    }
    return branches;
  }

  private Program signalWait(int depth, Set<String> earlier) {
    String id = id();
    signals.put(id, random.nextInt(80) * 1000L + signals.size() + 1);
    earlier.add(id);
    List<Program> handler = new ArrayList<>();
    if (random.nextInt(3) == 0) {
      handler.add(
          new Program.If(
              condition(earlier), List.of(task(false, false), new Program.Continue()), List.of()));
    }
    handler.addAll(block(depth, earlier));
    handler.add(
        switch (random.nextInt(6)) {
          case 0 -> new Program.End(id(), random.nextBoolean());
          case 1, 2 -> new Program.Wait(id(), id, 40, List.of());
          default -> new Program.Continue();
        });
    return new Program.Wait(id, id, random.nextInt(1, 20), handler);
  }

  private Program asked(int depth, Set<String> earlier) {
    String id = id();
    earlier.add(id);
    List<Reply> replies = new ArrayList<>();
    while (replies.size() < 2 && random.nextInt(3) == 0) {
      replies.add(random.nextInt(3) == 0 ? Reply.DOUBT : Reply.BUSY);
    }
    Reply no = random.nextInt(12) == 0 ? Reply.WRONG_LOGIN : Reply.REFUSED;
    replies.add(random.nextInt(3) == 0 ? Reply.DONE : no);
    List<Program> handler = new ArrayList<>();
    if (random.nextInt(3) == 0) {
      handler.add(new Program.If(condition(earlier), List.of(new Program.Continue()), List.of()));
    }
    handler.addAll(block(depth, earlier));
    handler.add(
        random.nextInt(6) == 0
            ? new Program.End(id(), random.nextBoolean())
            : new Program.Continue());
    Program.Asked task = new Program.Asked(id, random.nextInt(1, 9), replies, handler);
    asked.put(id, task);
    return task;
  }

  private Condition condition(Set<String> earlier) {
    if (!earlier.isEmpty() && random.nextBoolean()) {
      return new Condition(List.copyOf(earlier).get(random.nextInt(earlier.size())), false);
    }
    String valid = random.nextBoolean() ? "yes" : "no";
    return new Condition(random.nextInt(15) == 0 ? "absent" : valid, true);
  }

  private List<Program> reliableTasks() {
    Condition condition = new Condition(random.nextBoolean() ? "yes" : "no", true);
    return List.of(
        task(false, false),
        new Program.If(condition, List.of(task(false, false)), List.of()),
        task(false, false));
  }

  private Task task(boolean fails, boolean optional) {
    Task task = new Task(id(), random.nextInt(1, 9), fails, optional);
    tasks.put(task.id(), task);
    return task;
  }

  private String id() {
    return "s" + ids++;
  }
}
