package io.distric.workflow.state;

import io.distric.command.TaggedFields;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import java.util.List;

/**
 * Copies some instances into a state of their own, in which commands can be tried. Call it on the
 * apply thread. It must also copy each other part of the state that these commands read.
 */
public final class TrialState {

  private TrialState() {}

  /**
   * Returns a state with the level, the limits and the counters of another one.
   *
   * @param family an open instance with its nested ones, or a dead letter
   * @param definitions all that the instances and the commands need
   */
  public static EngineState of(
      EngineState real,
      WorkflowLanguage language,
      List<InstanceState> family,
      List<DefinitionTable.Use> definitions) {
    EngineState trial = new EngineState(language);
    trial.original = real;
    trial.level = real.level;
    trial.limits = real.limits;
    trial.index = real.index;
    trial.now = real.now;
    trial.nextSequence = real.nextSequence;
    trial.nextPosition = real.nextPosition;
    trial.pauses.share(real.pauses);
    trial.values.share(real.values);
    trial.definitions.level(real.level, List.of());
    for (DefinitionTable.Use use : definitions) {
      if (trial.definitions.get(use.definition.workflow(), use.definition.version()) == null) {
        trial.definitions.apply(use.unused());
      }
    }
    for (InstanceState instance : family) {
      // A header has its positions in the timers and in the index of one state.
      InstanceHeader header = instance.header;
      InstanceState copy =
          instance.with(header.movedTo(header.plan, TaggedFields.NONE, header.history));
      if (real.instances.get(header.id()) == null) {
        trial.deadLetters.add(copy);
      } else {
        trial.definitions.opened(copy.header, 0);
        trial.put(copy);
        trial.addTasks(copy);
      }
    }
    return trial;
  }

  /** Ends the pauses of a copy, except those of single instances. The next entries spread this. */
  public static void endNamedPauses(EngineState trial) {
    trial.pauses.endNamed();
  }
}
