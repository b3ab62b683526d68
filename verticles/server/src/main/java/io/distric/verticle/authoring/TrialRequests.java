package io.distric.verticle.authoring;

import io.distric.command.Command;
import io.distric.command.KeyText;
import io.distric.command.Retry;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Test;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.WorkflowTrials;
import io.distric.dsl.testing.WorkflowTrials.Arrival;
import io.distric.dsl.value.Value;
import io.distric.workflow.PartitionEngine;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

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
    // Only a workflow with steps refuses each answer whose key can mean an earlier instance.
    boolean isOrdered =
        Objects.requireNonNull(catalog.workflows().get(signal.workflow())).isOrdered();
    return receiver
        .map(
            id ->
                new Command.SendSignal(
                    id,
                    signal.name(),
                    signal.payload(),
                    sender.name(),
                    replies.keyOf(message),
                    isOrdered ? KeyText.of(signal.key()) : null,
                    sender.roles()))
        .map(direct -> message.step().map(step -> directed(direct, step)).orElse(direct));
  }

  private Command.SendSignal directed(Command.SendSignal signal, String step) {
    TrialRun run = runs.get(engine.find(signal.instance()).orElseThrow().messageId());
    return Objects.requireNonNull(run).steps().directed(signal, step, engine.lists()::isOpen);
  }

  /** Returns the command of an operator; empty if no instance has a fitting status. */
  Optional<Command> operation(WorkflowTrials.Operation operation) {
    Set<Test.Ending> statuses =
        operation.retries()
            ? Set.of(Test.Ending.FAILED, Test.Ending.COMPENSATED)
            : Set.of(Test.Ending.OPEN);
    Predicate<Optional<String>> fits =
        key ->
            operation.key() == Value.Missing.MISSING
                || key.filter(it -> it.equals(KeyText.of(operation.key()))).isPresent();
    for (TrialRun run : runs.values()) {
      UUID id = run.instances().find(operation.workflow(), statuses, fits).orElse(null);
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
}
