package io.distric.workflow;

import io.distric.command.Command;
import io.distric.workflow.outcome.Outcome;
import java.util.function.Consumer;

/** Sends a command to the leader again and again, until an answer arrives. */
final class SimulatedRequest {

  private static final int RETRY_MILLIS = 300;

  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;
  private final Command command;
  private final Consumer<Outcome> answers;
  private boolean answered;

  /**
   * Creates a request.
   *
   * @param answers receives each answer: there are several if the command arrived repeatedly
   */
  SimulatedRequest(
      SimulatedNetwork network,
      SimulatedCluster cluster,
      Command command,
      Consumer<Outcome> answers) {
    this.network = network;
    this.cluster = cluster;
    this.command = command;
    this.answers = answers;
  }

  void send() {
    if (!answered) {
      network.send(() -> cluster.submit(command, outcome -> network.send(() -> answer(outcome))));
      network.after(RETRY_MILLIS, this::send);
    }
  }

  private void answer(Outcome outcome) {
    if (!(outcome instanceof Outcome.DefinitionMissing)) {
      answered = true;
      answers.accept(outcome);
    }
  }
}
