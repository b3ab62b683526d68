package io.distric.verticle.authoring;

import io.distric.command.Command;
import io.distric.command.KeyText;
import io.distric.command.Retry;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.workflow.lint.GuardedWorkflows;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.WorkflowTrials;
import io.distric.dsl.testing.WorkflowTrials.Arrival;
import io.distric.dsl.testing.WorkflowTrials.Refusal;
import io.distric.dsl.value.Value;
import io.distric.workflow.PartitionEngine;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the instances for the signals and operations of a test that pass no rule.
 *
 * @param runs the runs of the test so far, by message id
 */
record TrialRequests(
    TrialCatalog catalog,
    PartitionEngine engine,
    Map<String, TrialRun> runs,
    TrialReplies replies) {

  /** Refuses the direct start of a closed workflow. Without a sender, a test can run it alone. */
  Optional<Refusal> closed(Arrival message, WorkflowTrials.Start start) {
    return Optional.ofNullable(catalog.closed().get(start.workflow()))
        .filter(_ -> start.rule().isEmpty() && !message.sender().roles().contains(Sender.UNNAMED))
        .map(guard -> GuardedWorkflows.refusal(start.workflow(), guard))
        .map(why -> new Refusal(message.position(), false, why));
  }

  /** Returns the command of a signal; empty if it finds no open instance. */
  Optional<Command> signal(Arrival message, Matches.Signal signal) {
    Optional<UUID> receiver =
        signal.key() == Value.Missing.MISSING
            ? runs.values().stream()
                .flatMap(run -> run.open(signal.workflow()).stream())
                .findFirst()
            : Optional.ofNullable(KeyText.of(signal.key()))
                .map(key -> engine.withKey(signal.workflow(), key));
    Sender sender = message.sender();
    String key = KeyText.of(signal.key());
    return receiver
        .map(
            id ->
                new Command.SendSignal(
                    id,
                    signal.name(),
                    signal.payload(),
                    sender.name(),
                    replies.keyOf(message),
                    key,
                    sender.roles()))
        .map(direct -> message.step().map(step -> directed(direct, step)).orElse(direct));
  }

  private Command.SendSignal directed(Command.SendSignal signal, String step) {
    TrialRun run = runs.get(engine.find(signal.instance()).orElseThrow().messageId());
    return Objects.requireNonNull(run).steps().directed(signal, step, engine.lists()::isOpen);
  }

  /** Returns the command of an operator; empty if no instance has a fitting status. */
  Optional<Command> operation(WorkflowTrials.Operation operation) {
    Set<Test.Ending> statuses = Set.of(operation.retries() ? Test.Ending.FAILED : Test.Ending.OPEN);
    for (TrialRun run : runs.values()) {
      UUID id =
          run.instances().find(operation.workflow(), statuses, fits(operation.key())).orElse(null);
      if (id != null && operation.retries()) {
        run.instances().expectRetry();
        return Optional.of(new Command.RetryInstance(id, new Retry.Continue()));
      }
      if (id != null) {
        return Optional.of(new Command.CancelInstance(id, "the test cancels it"));
      }
    }
    return Optional.empty();
  }

  /** Says why an operation has no command. */
  Refusal unmatched(Arrival message, WorkflowTrials.Operation operation) {
    String what =
        operation.retries() ? "the retry found no failed" : "the cancellation found no open";
    String why = what + " instance of workflow '" + operation.workflow() + "'";
    return new Refusal(
        message.position(), true, why + ended(operation.workflow(), operation.key()).orElse(""));
  }

  /** Says why a signal has no command. A late one counts as refused. */
  Refusal unmatched(Arrival message, Matches.Signal signal) {
    Optional<String> ended = ended(signal.workflow(), signal.key());
    String why =
        "signal '%s.%s' found no open instance".formatted(signal.workflow(), signal.name());
    return new Refusal(message.position(), ended.isEmpty(), why + ended.orElse(""));
  }

  /** Returns a remark with the status of a fitting instance that has ended. */
  private Optional<String> ended(String workflow, Value key) {
    return Stream.of(
            Test.Ending.COMPENSATED,
            Test.Ending.CANCELLED,
            Test.Ending.FAILED,
            Test.Ending.COMPLETED)
        .filter(
            status ->
                runs.values().stream()
                    .anyMatch(
                        run ->
                            run.instances().find(workflow, Set.of(status), fits(key)).isPresent()))
        .findFirst()
        .map(status -> "; one has ended as " + status.name().toLowerCase(Locale.ROOT));
  }

  private static Predicate<Optional<String>> fits(Value wanted) {
    return key ->
        wanted == Value.Missing.MISSING
            || key.filter(it -> it.equals(KeyText.of(wanted))).isPresent();
  }
}
