package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.ShownState;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.effects.RecordLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One {@link Account} with payments, faults and repairs, followed by a time without faults. Used
 * once.
 */
final class AccountStory {

  private static final int ENDING_ACTIONS_MAX = 3000;
  private static final int ENDING_RETRIES_MAX = 30;
  private static final Requester OTTO = new Requester("otto", List.of("operator"));
  private static final List<String> PARTS =
      List.of("a", "ab", "abc", "cba", "bca", "bd", "abcd", "abdc");

  private final Account account;
  private final Partition partition;
  private final SplittableRandom random;
  private final Journal journal = new Journal();
  private final AccountBooks books = new AccountBooks(journal);

  /** The reports of the attempts that run, by their tasks. */
  private final SequencedMap<UUID, Command> running = new LinkedHashMap<>();

  private final List<UUID> openChildren = new ArrayList<>();
  private final List<String> failedTasks = new ArrayList<>();
  private UUID instance = new UUID(0, 0);
  private Status status = Status.PENDING;
  private String errorCode = "";
  private int version = 1;
  private int faultPercent;
  private boolean ends;

  AccountStory(Account account, Partition partition, SplittableRandom random) {
    this.account = account;
    this.partition = partition;
    this.random = random;
  }

  Journal run(int level) {
    try {
      start(level);
      boolean isLong = account.limits.equals(RecordLimits.STANDARD);
      faultPercent = isLong ? 1 : 2 + random.nextInt(12);
      for (int i = isLong ? 400 : 20 + random.nextInt(60);
          i > 0 && status != Status.COMPLETED;
          i--) {
        act(isLong ? 1000 : 100);
      }
      bringToEnd();
    } catch (RuntimeException e) {
      journal.broke(Rule.INTERNAL_ERROR, e);
      Stream.of(e.getStackTrace()).limit(12).forEach(frame -> journal.add("    at " + frame));
    }
    return journal;
  }

  private void start(int level) {
    apply("engine level " + level, new Command.RaiseLevel(level));
    apply(account.limits.toString(), account.limits.toCommand());
    Map<String, Long> children = new TreeMap<>();
    List<Entry.Definition> definitions = account.definitions(1);
    definitions.stream().skip(1).forEach(it -> children.put(it.workflow(), 1L));
    String versions = children.isEmpty() ? null : ChildWorkflows.of(children).toText();
    TaggedFields fields = TaggedFields.NONE.with(TaggedFields.Field.CHILD_WORKFLOWS, versions);
    Command.Run run =
        new Command.Run("rule", "main", 1, EngineRig.bytes("{}"), Options.NONE, fields);
    Command message = EngineRig.message("client", "m" + random.nextLong(), List.of(run), List.of());
    Applied applied = partition.apply(message, definitions, random.nextLong());
    instance = EngineRig.instance(applied);
    read(applied);
  }

  private void act(int chances) {
    int chance = random.nextInt(chances);
    if (status == Status.FAILED) {
      repair();
    } else if (chance < 3) {
      move(false);
    } else if (chance < 5 && !openChildren.isEmpty()) {
      boolean now = random.nextBoolean();
      apply(
          "cancel a child" + (now ? " --now" : ""),
          new Command.CancelInstance(any(openChildren), "by chance", now, OTTO));
    } else if (chance == 5) {
      running.clear();
      apply("the worker is lost", new Command.LoseWorkers(List.of("s" + partition.session++), 0));
    } else if (chance == 6 && random.nextInt(8) == 0) {
      journal.add("a snapshot is written and read");
      partition.load(EngineRig.snapshot(partition.engine));
    } else if (chance < 10) {
      pay();
    } else {
      goOn();
    }
  }

  private void goOn() {
    if (!running.isEmpty()) {
      apply("report", running.remove(any(List.copyOf(running.keySet()))));
      return;
    }
    partition.now += 60_000;
    apply("after 60 s", new Command.Advance());
    if (running.isEmpty() && !status.terminal()) {
      pay();
    }
  }

  private void pay() {
    if (account.source != Account.Source.QUEUE) {
      String payment = payment();
      apply(
          "signal " + payment,
          new Command.SendSignal(instance, "paid", EngineRig.bytes(payment), "ann"));
    }
  }

  /** There are few payments, so that a second run has equal ones and others. */
  private String payment() {
    long amount = ends ? Account.LAST : 1 + random.nextInt(2);
    String parts =
        any(PARTS)
            .chars()
            .mapToObj(
                id -> "{\"id\":\"%c\",\"share\":\"%<c%d\"}".formatted(id, random.nextInt(5) / 4))
            .collect(Collectors.joining(","));
    return "{\"amount\":" + amount + ",\"parts\":[" + parts + "]}";
  }

  private void repair() {
    int chance = random.nextInt(10);
    if (chance < 2) {
      move(random.nextBoolean());
    } else if (chance < 5) {
      String step = any(List.of("open", "rounds", "life", "close"));
      apply("retry --from " + step, new Command.RetryInstance(instance, OTTO, Retry.from(step)));
    } else if (chance < 7 && !failedTasks.isEmpty()) {
      String step = any(failedTasks);
      apply(
          "retry --skip " + step,
          new Command.RetryInstance(instance, OTTO, new Repair(step, null)));
    } else {
      retry();
    }
  }

  private void retry() {
    apply("retry", new Command.RetryInstance(instance, OTTO, Retry.from(null)));
  }

  private void move(boolean retry) {
    if (version < Account.VERSIONS) {
      int target = random.nextInt(version, Account.VERSIONS) + 1;
      SortedMap<String, String> carry =
          random.nextInt(5) == 0
              ? new TreeMap<>()
              : carry(account.version(version), account.version(target));
      MoveOptions options = new MoveOptions(List.of(), retry, carry);
      apply(
          "move --to " + target + (retry ? " --retry " : " ") + carry,
          new Command.MoveInstance(instance, target, account.definitions(target), OTTO, options));
    }
  }

  private static SortedMap<String, String> carry(Account.Version old, Account.Version next) {
    SortedMap<String, String> carry = new TreeMap<>();
    if (next.carries() && !next.value().equals(old.value())) {
      carry.put(next.value(), old.value());
    }
    if (next.hasCount() != old.hasCount()) {
      carry.put("rounds.taken", next.hasCount() ? "0" : "null");
    }
    return carry;
  }

  private void bringToEnd() {
    journal.add("all further requests succeed");
    faultPercent = 0;
    ends = true;
    int retries = 0;
    for (int i = 0; i < ENDING_ACTIONS_MAX && status != Status.COMPLETED; i++) {
      if (status != Status.FAILED) {
        goOn();
      } else if (++retries < ENDING_RETRIES_MAX) {
        retry();
      }
    }
    if (status != Status.COMPLETED) {
      journal.broke(Rule.NO_END, "the instance is " + status.word());
    }
  }

  private void apply(String name, Command command) {
    List<MoveEffect> named = partition.dryRun(command);
    Applied applied = partition.apply(command, List.of(), random.nextLong());
    if (applied.outcomes().getFirst() instanceof Outcome.Rejection(var reason, String message, _)) {
      journal.add(name + " -> " + reason + ": " + message);
      if (reason == Outcome.Reason.INTERNAL || reason == Outcome.Reason.BAD_DEFINITION) {
        journal.broke(Rule.INTERNAL_ERROR, message);
      }
    } else {
      journal.add(name);
      accepted(command);
      named.forEach(books::named);
    }
    read(applied);
  }

  private void accepted(Command command) {
    boolean retries = command instanceof Command.RetryInstance;
    if (command instanceof Command.MoveInstance move) {
      version = (int) move.version();
      journal.versions.add(version);
      retries = move.options().retry();
    }
    if (command instanceof Command.RetryInstance retry && retry.way() instanceof Retry.From) {
      books.restarted();
    } else if (retries && errorCode.equals("repeat_max")) {
      books.continued();
    }
    if (retries) {
      failedTasks.clear();
    }
  }

  private void read(Applied applied) {
    for (Event event : applied.events()) {
      if (event instanceof Event.InstanceChanged changed) {
        read(changed);
      } else if (event instanceof Event.TaskChanged task) {
        read(task);
      }
    }
    applied.cancellations().forEach(running::remove);
    applied.assignments().forEach(task -> running.put(task.task(), answer(task)));
    if (account.showsBalance && status == Status.RUNNING && random.nextInt(3) == 0) {
      ShownState state = partition.engine.state(partition.engine.lists(), instance).orElseThrow();
      books.shown(
          AccountBooks.number(EngineRig.text(Objects.requireNonNull(state.json())), "balance"));
    }
  }

  private void read(Event.InstanceChanged changed) {
    Event.Failure error = changed.error();
    String why = error == null ? "" : ", " + error.code() + ": " + error.message();
    journal.add("    " + changed.workflow() + " is " + changed.status().word() + why);
    if (why.contains("internal")) {
      journal.broke(Rule.INTERNAL_ERROR, why);
    }
    openChildren.remove(changed.instance());
    if (changed.instance().equals(instance)) {
      status = changed.status();
      errorCode = error == null ? "" : error.code();
    } else if (!changed.status().terminal()) {
      openChildren.add(changed.instance());
    }
  }

  private void read(Event.TaskChanged task) {
    String id = Endings.stepId(task);
    boolean takes = List.of("payment", "income", "got").contains(id);
    byte[] result = task.result();
    if (task.status() == Status.FAILED && !takes && task.attempt() > 0) {
      failedTasks.add(id);
    } else if (task.status() == Status.COMPLETED && takes && result != null) {
      if (account.source == Account.Source.SIGNAL_IN_CHILD && !id.equals("got")) {
        books.childReturned();
      } else {
        journal.add("    " + task.step() + " takes " + EngineRig.text(result));
        books.took(AccountBooks.number(EngineRig.text(result), "amount"), id.equals("got"));
      }
    }
  }

  private Command answer(Assignment task) {
    String body = EngineRig.text(task.input());
    boolean fails = random.nextInt(100) < faultPercent;
    journal.add(
        "    "
            + body.replace("\"", "")
            + " key "
            + task.idempotencyKey()
            + (fails ? " fails" : ""));
    String result = body;
    if (task.type().equals(Request.MAKE)) {
      books.sent(task.idempotencyKey(), task.step() + body);
      result =
          Request.field(body, "at").equals("take")
              ? payment()
              : "{\"fee\":" + random.nextInt(2) + "}";
    }
    String code = random.nextBoolean() ? "http_4xx" : "timeout";
    return fails
        ? new Command.FailTask(task.task(), task.attempt(), code, code, false)
        : EngineRig.completion(task, result);
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
