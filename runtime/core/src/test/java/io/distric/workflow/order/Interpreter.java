package io.distric.workflow.order;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Program} from top to bottom, and notes when each task starts. Times are
 * milliseconds.
 */
final class Interpreter {

  /** The end of an entry that has ended the workflow. */
  private static final long NEVER = Long.MAX_VALUE;

  final List<Start> starts = new ArrayList<>();

  /** The endings that the branches reach. The earliest one ends the workflow. */
  final SortedMap<Long, Set<String>> endings = new TreeMap<>();

  private final Map<String, Long> signals;
  private final Set<String> results = new HashSet<>();
  private boolean continues;

  /** The failure of the element that runs, if its loop has {@code keep_going}; else null. */
  private @Nullable List<Failure> caught;

  /** The first failure of each loop with {@code keep_going}, which a finish cannot hide. */
  private final List<Failure> putOff = new ArrayList<>();

  private record Failure(long time, String ending) {}

  record Start(long time, String task) {}

  Interpreter(List<Program> steps, Map<String, Long> signals, long start) {
    this.signals = new HashMap<>(signals);
    end(run(steps, start), "finish output");
    long end = endings.firstKey();
    Set<String> first = endings.get(end);
    if (first.stream().anyMatch(it -> it.startsWith("finish"))) {
      if (putOff.stream().anyMatch(it -> it.time() < end)) {
        first.removeIf(it -> it.startsWith("finish"));
      }
      putOff.stream().filter(it -> it.time() <= end).forEach(it -> first.add(it.ending()));
    }
  }

  /**
   * Returns the receipts of further starts with the key of an instance whose amount is 0. Each has
   * a status and the number of an instance. These starts change nothing in the first instance.
   */
  static List<String> receipts(Collection<Integer> amounts, String otherInput) {
    List<Integer> instances = new ArrayList<>(List.of(0));
    List<String> receipts = new ArrayList<>();
    for (int amount : amounts) {
      boolean isKept = amount != 0 && otherInput.equals("fail");
      if (isKept && !instances.contains(amount)) {
        instances.add(amount);
      }
      receipts.add(isKept ? "failed " + instances.indexOf(amount) : "skipped 0");
    }
    return receipts;
  }

  private long run(List<Program> steps, long start) {
    long time = start;
    for (Program step : steps) {
      if (time != NEVER && !continues) {
        time = run(step, time);
      }
    }
    return time;
  }

  private long run(Program step, long time) {
    return switch (step) {
      case Program.Task task -> task(task, time);
      case Program.Asked task -> ask(task, time);
      case Program.Pause pause ->
          Math.max(run(pause.meanwhile(), time), time + pause.seconds() * 1000L);
      case Program.Wait wait -> await(wait, time);
      case Program.If choice -> choose(choice, time);
      case Program.Switch choice -> choice.matches() ? run(choice.steps(), time) : time;
      case Program.Parallel all ->
          all.branches().stream().mapToLong(it -> run(it, time)).max().orElseThrow();
      case Program.Loop loop -> loop.keepGoing() > 0 ? keepGoing(loop, time) : loop(loop, time);
      case Program.End end -> end(time, (end.fails() ? "fail " : "finish ") + end.id());
      case Program.Continue _ -> {
        continues = true;
        yield time;
      }
    };
  }

  private long task(Program.Task task, long time) {
    starts.add(new Start(time, task.id()));
    long end = time + task.seconds() * 1000L;
    if (!task.fails()) {
      results.add(task.id());
    }
    return task.fails() && !task.optional() ? end(end, "fail " + task.id()) : end;
  }

  private long ask(Program.Asked task, long start) {
    long time = start;
    for (int i = 0; i < task.replies().size(); i++) {
      starts.add(new Start(time, task.id()));
      time += task.seconds() * 1000L;
    }
    Program.Reply last = task.replies().getLast();
    if (last == Program.Reply.DONE) {
      results.add(task.id());
      return time;
    }
    if (last == Program.Reply.WRONG_LOGIN) {
      return end(time, "fail http_401");
    }
    if (task.replies().contains(Program.Reply.DOUBT)) {
      return end(time, "fail " + task.id());
    }
    long end = run(task.onRefusal(), time);
    continues = false;
    return end;
  }

  private long await(Program.Wait wait, long time) {
    long limit = time + wait.seconds() * 1000L;
    long arrival = signals.getOrDefault(wait.signal(), NEVER);
    if (arrival < limit) {
      signals.remove(wait.signal());
      results.add(wait.id());
      return Math.max(time, arrival);
    }
    long end =
        wait.onTimeout().isEmpty() ? end(limit, "fail timeout") : run(wait.onTimeout(), limit);
    continues = false;
    return end;
  }

  private long choose(Program.If choice, long time) {
    String name = choice.condition().name();
    if (name.equals("absent")) {
      return end(time, "fail value_invalid");
    }
    return run(
        name.equals("yes") || results.contains(name) ? choice.then() : choice.otherwise(), time);
  }

  private long loop(Program.Loop loop, long time) {
    Set<String> before = Set.copyOf(results);
    long first = run(loop.steps(), time);
    results.retainAll(before);
    return first == NEVER ? NEVER : run(loop.steps(), first + (loop.repeats() ? 1000 : 0));
  }

  private long keepGoing(Program.Loop loop, long start) {
    List<Failure> outer = caught;
    List<Failure> failures = new ArrayList<>();
    long time = start;
    caught = failures;
    for (int element = 0;
        element < 2 && time != NEVER && failures.size() < loop.keepGoing();
        element++) {
      int before = failures.size();
      time = run(loop.steps(), time);
      time = failures.size() > before ? failures.getLast().time() : time;
    }
    caught = outer;
    failures.stream().findFirst().ifPresent(putOff::add);
    return failures.isEmpty() || time == NEVER ? time : end(time, failures.getFirst().ending());
  }

  private long end(long time, String ending) {
    if (caught != null && ending.startsWith("fail")) {
      caught.add(new Failure(time, ending));
      return NEVER;
    }
    endings.computeIfAbsent(time, _ -> new HashSet<>()).add(ending);
    return NEVER;
  }
}
