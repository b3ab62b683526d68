package io.distric.verticle.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.catalog.ActiveCatalog;
import io.distric.protocol.InboundMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class AdmitStageTest {

  @RegisterExtension private final Stages stages = new Stages();
  private final List<Batch> admitted = new ArrayList<>();
  private ActiveCatalog catalog = Stages.catalog(1, Stages.PLAIN);
  private Readiness readiness = Readiness.READY;
  private final AdmitStage stage =
      new AdmitStage(() -> readiness, () -> catalog, stages.outbox, admitted::add);

  @Test
  void shouldChooseTheRulesWhenABatchLeaves() {
    // given
    Batch batch = stages.batch("server", List.of(stages.json("{}", null)));
    stage.add(batch);
    assertFalse(stage.advance(false));
    catalog = Stages.catalog(2, Stages.PLAIN);

    // when
    stage.advance(true);

    // then
    assertEquals(List.of(batch), admitted);
    assertEquals(2, batch.catalog().version());
  }

  @Test
  void shouldAdmitOnlyBatchesThatHoldMemoryWithoutRoom() {
    // given
    Batch holding = stages.holding("{}");
    stage.add(stages.batch(catalog, "{}"));
    stage.add(holding);

    // when
    List<Boolean> worked = List.of(stage.advance(false), stage.advance(false));

    // then
    assertEquals(List.of(true, false), worked);
    assertEquals(List.of(holding), admitted);
  }

  @Test
  void shouldRefuseEverythingUntilTheCatalogIsLoaded() {
    // given
    readiness = Readiness.NOT_LOADED;
    stage.add(stages.batch("server", List.of(stages.json("{}", null), stages.json("{}", "known"))));

    // when
    stage.advance(true);

    // then
    assertEquals(List.of("1: 503", "2: 503"), stages.replies);
    assertEquals(List.of(), admitted);
    assertEquals(0, stages.outbox.expected());
  }

  @Test
  void shouldRefuseOnlyUnknownWorkflowsWhileTheNodeIsBehind() {
    // given
    readiness = Readiness.BEHIND;
    List<InboundMessage> possible = List.of(stages.json("{}", null), stages.json("{}", "known"));
    stage.add(
        stages.batch(
            "server", List.of(possible.get(0), stages.json("{}", "new"), possible.get(1))));

    // when
    stage.advance(true);

    // then
    assertEquals(List.of("3: 503"), stages.replies);
    assertEquals(possible, admitted.getFirst().open().messages());
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_RULES", "NO_FOLDER"})
  void shouldAdmitOnlyStartsOfKnownWorkflowsWithoutRules(Readiness state) {
    // given
    readiness = state;
    InboundMessage start = stages.json("{}", "known");
    stage.add(
        stages.batch(
            "server", List.of(start, stages.json("{}", null), stages.json("{}", "other"))));

    // when
    stage.advance(true);

    // then
    assertEquals(List.of("2: 503", "3: 503"), stages.replies);
    assertEquals(List.of(start), admitted.getFirst().open().messages());
    assertEquals(1, stages.outbox.expected());
  }

  @ParameterizedTest
  @CsvSource({"READY, 2", "BEHIND, 1"})
  void shouldAdmitOnlyStartsWhileTheCatalogHasNoRules(Readiness state, int starts) {
    // given
    readiness = state;
    catalog = Stages.catalog(2, "const LIMIT = 1");
    List<InboundMessage> messages =
        List.of(stages.json("{}", "known"), stages.json("{}", "other"), stages.json("{}", null));
    stage.add(stages.batch("server", messages));

    // when
    stage.advance(true);

    // then
    assertEquals(messages.subList(0, starts), admitted.getFirst().open().messages());
    assertEquals("3: 503", stages.replies.getLast());
  }

  @Test
  void shouldGiveUpOnlyOldBatchesThatHoldNoMemory() {
    // given
    Batch batch = stages.batch(catalog, "{}");
    stage.add(stages.holding("{}"));
    stage.add(batch);
    long arrival = batch.open().receivedAt();

    // when
    List<List<Batch>> removed = List.of(stage.removeOlder(arrival), stage.removeOlder(arrival + 1));

    // then
    assertEquals(List.of(List.of(), List.of(batch)), removed);
    assertFalse(stage.isEmpty());
  }
}
