package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Test;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The events of one variation of a test.
 *
 * @param messages one for each {@code given} and repetition; fewer if the test has a fault
 * @param dropped see {@link WorkflowTrials.Story#dropped}
 * @param violations the failure of each {@code always} that is not true
 * @param usedMocks the mocks whose targets have been asked for, compared by identity
 * @param unknown the workflows whose instances lack a mock or were cut, and those that they can
 *     start
 * @param steps the number of steps of the engine
 * @param stepsOfOneMessage the most that have followed one message
 * @param isCut whether the story has reached its limit of steps
 */
public record Playback(
    List<Message> messages,
    List<Run> runs,
    StoryEffects effects,
    List<String> dropped,
    List<WorkflowTrials.Unused> unused,
    Map<Expectation.Always, Failure> violations,
    Set<Test.Mock> usedMocks,
    Set<String> unknown,
    int steps,
    int stepsOfOneMessage,
    boolean isCut) {

  /**
   * A message or a direct request of the test.
   *
   * @param position the number that {@link Run#message} has
   * @param rules the rules that have started, signalled or cancelled a workflow
   * @param inputs the input of each workflow that it asks to start
   * @param isMisjudged whether it was refused but should not be, or the reverse
   */
  public record Message(
      int position,
      long at,
      Value.Fields fields,
      List<String> rules,
      Map<String, Value.Fields> inputs,
      List<Matches.Signal> signals,
      List<Matches.Cancel> cancels,
      Optional<Value.Fields> reply,
      boolean isMisjudged) {}
}
