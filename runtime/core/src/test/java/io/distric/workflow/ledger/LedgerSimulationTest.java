package io.distric.workflow.ledger;

import io.distric.command.EngineFeature;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks each {@link Rule} under all operations. {@link Stories} says how to repeat a story. */
@Tag("slow")
final class LedgerSimulationTest {

  private final long first = Seed.get() * 1_000_000;

  @Test
  void shouldKeepTheRulesOfEffects() {
    new Stories(EngineFeature.LEVEL_MAX, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(first, Cases.of(1000, 30_000));
  }

  @Test
  void shouldKeepTheRulesOfMarkedInstances() {
    Stories.ofMarkedStarts(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(600, 2000));
  }

  @Test
  void shouldKeepTheRulesOfCountedEffects() {
    Stories.ofCountedEffects(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(400, 10_000));
  }

  @Test
  void shouldKeepTheRulesOfWorkflowsWithSteps() {
    Stories.ofSteps(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(600, 10_000));
  }

  @Test
  void shouldKeepTheRulesOfLoopsThatKeepGoing() {
    Stories.ofKeepGoing(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(600, 10_000));
  }

  @Test
  void shouldFinishTheUndosOfACancelledChildWithFailedElements() {
    Stories.ofKeepGoing(EngineFeature.LEVEL_MAX).expectNoFault(1_004_021, 1);
  }

  @Test
  void shouldKeepTheRulesOfRefusals() {
    Stories.ofRefusals(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(600, 10_000));
  }

  @Test
  void shouldNotGoOnBehindAnOptionalStepWithADoubtedRefusal() {
    Stories.ofRefusals(EngineFeature.LEVEL_MAX).expectNoFault(429, 1);
  }

  @Test
  void shouldKeepEachRequestWithAnotherInput() {
    Stories.ofOtherInputs(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(400, 5000));
  }

  @Test
  void shouldNotLetAMoveAddAnUndoBeforeAPointOfNoReturn() {
    Stories.ofSteps(EngineFeature.LEVEL_MAX).expectNoFault(1_001_010, 1);
  }

  @Test
  void shouldNotLetAnAddedUndoTakeTheKeyOfAChangedOne() {
    Stories.ofSteps(EngineFeature.LEVEL_MAX).expectNoFault(7_000_119, 1);
  }

  @Test
  void shouldNotLetAnEarlierPointOfNoReturnStopAnUndoOn() {
    Stories.ofSteps(EngineFeature.LEVEL_MAX).expectNoFault(1_005_660, 40);
  }

  @Test
  void shouldGiveLaterRoundsNewKeysIfARoundFailsAfterItsUndoOn() {
    Stories.ofSteps(EngineFeature.LEVEL_MAX).expectNoFault(1_006_895, 1);
  }

  @Test
  void shouldGiveLaterRoundsNewKeysIfARetryRepeatsTheUndoOfAChild() {
    Stories.ofKeepGoing(EngineFeature.LEVEL_MAX).expectNoFault(1_000_808, 1);
  }

  @Test
  void shouldKeepTheRulesOfAccounts() {
    Stories.ofAccounts(EngineFeature.LEVEL_MAX).expectNoFault(first, Cases.of(100, 3000));
  }

  @Test
  void shouldKeepTheRulesOfEffectsForInstancesFromLevel7() {
    new Stories(7, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(first, Cases.of(300, 10_000));
  }

  @Test
  void shouldNotRunOnFailureOfAChildAgainWhenABlockFromLevel7IsUndone() {
    new Stories(7, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(61_012_029_006_422L, 1);
  }

  @Test
  void shouldNotChangeTheParametersOfARunningTaskThatRepeatsItsEffect() {
    new Stories(EngineFeature.LEVEL_MAX, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(62_012_029_005_517L, 1);
  }

  @Test
  void shouldNotEndAsCompensatedIfATaskFromLevel7LostItsAnswerBeforeARetry() {
    new Stories(7, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(62_012_029_007_142L, 1);
  }

  @Test
  void shouldKeepTheKeyOfAnUndoFromLevel7WhenAMoveChangesAnUnrelatedTask() {
    new Stories(7, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(62_012_029_008_834L, 1);
  }

  @Test
  void shouldFailAnUndoOnIfItsBlockFromLevel7WasOnlyCounted() {
    new Stories(7, EngineFeature.LEVEL_MAX, EnumSet.allOf(Repairing.class))
        .expectNoFault(-4_603_189_915_654_509_180L, 1);
  }

  @Test
  void shouldKeepTheClockOfACountedRun() {
    Stories.ofCountedEffects(EngineFeature.LEVEL_MAX).expectNoFault(10_155, 1);
  }
}
