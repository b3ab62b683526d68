package io.distric.workflow.pinned;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.EngineLimits;
import io.distric.command.Entry.AttemptProgress;
import io.distric.command.Entry.Delivery;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.command.MoveOptions;
import io.distric.command.Pause;
import io.distric.command.RefusedRecord;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.command.TaskLimit;
import io.distric.workflow.state.AgeLimits;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Makes the random commands of clients and operators. */
final class ShopOperator {

  private static final List<String> WAITS = List.of("ok", "payment", "plans", "handed");
  private static final List<AttemptProgress> PROGRESS =
      List.of(
          AttemptProgress.REFUSED,
          AttemptProgress.BEGUN,
          AttemptProgress.COMMAND_STOPPED,
          AttemptProgress.UNKNOWN);
  private static final List<String> ERRORS =
      List.of("declined", "declined", "declined", "timeout", "connect_failed", "http_503");
  private static final List<Delivery> DELIVERIES =
      List.of(
          Delivery.ANSWERED,
          Delivery.ANSWERED,
          Delivery.UNREPORTED,
          Delivery.NOT_SENT,
          Delivery.BLOCKED,
          Delivery.NOT_RESENT,
          Delivery.UNKNOWN);

  private final Random random;
  private final ShopMessages messages;
  private final ShopWorkflows workflows;
  private final ArrayDeque<Pause.Target> paused = new ArrayDeque<>();

  ShopOperator(Random random, ShopMessages messages, ShopWorkflows workflows) {
    this.random = random;
    this.messages = messages;
    this.workflows = workflows;
  }

  Command forOpen(InstanceRecord open) {
    Requester sender = messages.sender();
    return switch (random.nextInt(16)) {
      case 0 -> new Command.CancelInstance(open.id(), "by chance", random.nextBoolean(), sender);
      case 1, 2 -> move(open, false);
      case 3 -> pause(Pause.Target.of(open.id()));
      case 4 -> erase(ErasureTarget.Kind.OPEN_INSTANCE, open.id());
      default ->
          new Command.SendSignal(
              open.id(),
              messages.any(ShopWorkflows.SIGNALS),
              messages.payload(),
              sender.name(),
              random.nextBoolean() ? "s" + random.nextInt(9) : null,
              null,
              sender.roles());
    };
  }

  Command forFailed(InstanceRecord failed) {
    UUID id = failed.id();
    Requester sender = messages.sender();
    String step = messages.any(workflows.find(failed.workflow(), 1).allSteps()).id();
    return switch (random.nextInt(14)) {
      case 0 -> new Command.DiscardDeadLetter(id);
      case 1 -> erase(ErasureTarget.Kind.INSTANCE, id);
      case 2, 3 -> move(failed, random.nextBoolean());
      case 4, 5 -> new Command.RetryInstance(id, sender, new Retry.From(step));
      case 6, 7, 8 -> new Command.RetryInstance(id, sender, new Repair(step, null));
      case 9, 10 -> new Command.RetryInstance(id, sender, new Repair(step, "{\"n\":1}"));
      case 11 -> new Command.RetryInstance(id, sender, new Retry.UndoOnly());
      default -> new Command.RetryInstance(id, sender, new Retry.Continue());
    };
  }

  Command forCluster() {
    TaskLimit limit = new TaskLimit(random.nextInt(2) * 3, 5000, random.nextInt(3));
    if (!paused.isEmpty() && random.nextInt(3) > 0) {
      return new Command.ResumeWork(paused.remove());
    }
    return switch (random.nextInt(10)) {
      case 0 -> pause(new Pause.Target(Pause.Kind.TASK_TYPE, "stock.pick"));
      case 1 -> pause(new Pause.Target(Pause.Kind.WORKFLOW, messages.any(ShopWorkflows.STARTED)));
      case 2 -> new Command.LimitTasks("mail.send", limit, 1);
      case 3 -> new Command.LimitConnection("bank", limit, 1);
      case 4 -> new Command.LimitDeadLetters(random.nextInt(200_000));
      case 5 -> new Command.ForgetErased("e" + random.nextInt(3));
      case 6 -> new Command.ForgetLogs(List.of(new UUID(1, 1)));
      case 7 -> new AgeLimits(300_000 + random.nextInt(600_000), 300_000, 0).toCommand();
      case 8 ->
          new Command.AdvanceSource(
              "in#0", 1, List.of(new RefusedRecord("in#0", 1, 0, "bad_json", "no object")));
      default ->
          new Command.Configure(
              new EngineLimits(60_000, 3, random.nextInt(3), 1 << 20, 120_000, 1 << 20, 8, 100));
    };
  }

  Command withOptionsOfLevel9(Command command) {
    return switch (command) {
      case Command.RetryInstance retry ->
          new Command.RetryInstance(retry.instance(), retry.requester(), retry.way(), true);
      case Command.SendSignal signal ->
          new Command.SendSignal(
              signal.instance(),
              signal.name(),
              signal.payload(),
              signal.sender(),
              signal.key(),
              signal.businessKey(),
              signal.roles(),
              true,
              null,
              false,
              0);
      default -> command;
    };
  }

  Command withOptionsOfLevel10(Command command) {
    return switch (command) {
      case Command.ReleaseTask release ->
          new Command.ReleaseTask(release.task(), release.attempt(), messages.any(PROGRESS));
      case Command.SendSignal signal when random.nextInt(3) == 0 -> signal.at(messages.any(WAITS));
      default -> command;
    };
  }

  Command withOptionsOfLevel11(Command command) {
    return command instanceof Command.RetryInstance retry && random.nextInt(4) == 0
        ? new Command.RetryInstance(retry.instance(), retry.requester(), new Retry.UndoOnly(false))
        : command;
  }

  Command withOptionsOfLevel12(Command command) {
    return switch (command) {
      case Command.FailTask failed -> failure(failed.task(), failed.attempt());
      case Command.CompleteTask done when random.nextInt(8) == 0 ->
          failure(done.task(), done.attempt());
      case Command.AcceptMessage message when !message.runs().isEmpty() -> lookedUp(message);
      default -> command;
    };
  }

  /** Some deliveries contradict their codes, so the hash shows which of the two has counted. */
  private Command failure(UUID task, int attempt) {
    String code = messages.any(ERRORS);
    return new Command.FailTask(task, attempt, code, "no", !code.equals("declined"))
        .withDelivery(messages.any(DELIVERIES));
  }

  /** Marks some starts as a leader does that has asked the other partitions for their keys. */
  private Command lookedUp(Command.AcceptMessage message) {
    return switch (random.nextInt(12)) {
      case 0 -> UsedKey.mark(message, 0, new UsedKey("", "", 0, new UUID(2, 2), 0).toMark());
      case 1 -> UsedKey.markUnknown(message);
      default -> message;
    };
  }

  private Command move(InstanceRecord instance, boolean retry) {
    long version = random.nextInt(ShopWorkflows.VERSIONS) + 1L;
    return new Command.MoveInstance(
        instance.id(),
        version,
        ShopWorkflows.definitions(instance.workflow(), version),
        messages.sender(),
        new MoveOptions(List.of(), retry));
  }

  private Command pause(Pause.Target target) {
    paused.add(target);
    return new Command.PauseWork(target, "by chance", "otto");
  }

  private Command erase(ErasureTarget.Kind kind, UUID id) {
    Erasure erasure =
        new Erasure("e" + random.nextInt(3), Erasure.Kind.LABEL, "customer", "k", "h", 1, "");
    return new Command.Erase(erasure, List.of(new ErasureTarget(kind, id)));
  }
}
