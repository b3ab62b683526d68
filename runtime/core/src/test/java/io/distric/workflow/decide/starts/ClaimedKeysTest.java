package io.distric.workflow.decide.starts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.Pause;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.CatalogValues;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied.KeyQuestion;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts with {@code once} in one of several partitions. The test takes the part of the leader. */
final class ClaimedKeysTest {

  private static final String ORDER =
      "workflow order { key input.id with { once: 1h }  steps { task pay: bank.pay } }\n";
  private static final String STEP = "workflow o: order { id: \"a\" } with { detached: true }";
  private static final long KEY = new SoughtKey("order", "a", "a", null).hash();
  private static final KeyClaim CLAIM = new KeyClaim(1, 1, Set.of(KEY));

  private TestWorld world = world("steps { " + STEP + "  task next: t.next { id: o.result } }", 13);

  @Test
  void shouldRefuseAStartWhoseClaimWasRemovedOrReplaced() {
    Command start =
        UsedKey.mark(
            EngineRig.message("m", "order", "{\"id\":\"a\"}", Options.NONE), 0, CLAIM.toMark());

    for (Command other : List.of(KeyClaim.RELEASE, new KeyClaim(2, 1, Set.of(KEY)).toCommand())) {
      world.run(other);
      assertEquals(Outcome.Reason.OVERLOADED, EngineRig.refusal(world.run(start)));
    }

    world.run(CLAIM.toCommand());
    world.run(start);
    assertEquals(List.of("pay"), world.requests);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps { %s }",
        "steps { foreach each: n in [1] { %s } }",
        "steps { parallel { %s  task beside: t.beside } }",
        "steps { task no: t.no }  on failure { %s }"
      })
  void shouldStartADetachedWorkflowOnlyWithTheAnswerOfTheLeader(String body) {
    // given
    world = world(body.formatted(STEP), 13);
    world.failing.put("no", "declined");
    world.start("{}");
    KeyQuestion question = repeatedQuestion();
    assertEquals(0, payments());

    // when
    world.run(CLAIM.toCommand());
    world.run(answer(question, KEY, CLAIM.toMark()));
    world.run(answer(question, KEY, CLAIM.toMark()));

    // then
    assertEquals(1, payments());
    assertEquals(0, world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldCompleteADetachedStepWithTheInstanceOfAnotherPartition() {
    // given
    world.start("{}");
    UUID first = new UUID(1, 2);

    // when
    world.run(answer(repeatedQuestion(), KEY, new UsedKey("order", "a", 0, first, 0).toMark()));

    // then: the other input is listed, as within one partition
    assertEquals(List.of("next " + first), world.requests);
    assertEquals(1, world.rig.engine.deadRequests().all().size());
  }

  @Test
  void shouldAskAgainAfterAnAnswerForAnotherKeyStepOrClaim() {
    // given
    world.start("{}");
    KeyQuestion question = repeatedQuestion();
    world.run(CLAIM.toCommand());

    // when
    world.run(answer(question, KEY + 1, CLAIM.toMark()));
    world.run(answer(question, KEY, new KeyClaim(2, 1, Set.of(KEY)).toMark()));
    for (int ordinal : List.of(question.ordinal() + 1, 99)) {
      world.run(new Command.ResumeDetached(question.instance(), ordinal, KEY, CLAIM.toMark()));
    }

    // then
    assertEquals(List.of(), world.requests);
    assertEquals(question, repeatedQuestion());
  }

  @Test
  void shouldStartNothingForAPausedOrCancelledInstance() {
    // given
    world.start("{}");
    Command answer = answer(repeatedQuestion(), KEY, CLAIM.toMark());
    Pause.Target instance = Pause.Target.of(world.instance());
    world.run(CLAIM.toCommand());

    // when
    world.run(new Command.PauseWork(instance, "repair", "ann"));
    world.run(answer);
    world.run(new Command.ResumeWork(instance));
    var _ = repeatedQuestion();
    world.run(new Command.CancelInstance(world.instance(), "test"));
    world.run(answer);

    // then
    assertEquals(List.of(), world.requests);
  }

  @Test
  void shouldNotAskForAKeyThatThisPartitionHasUsed() {
    world.run(EngineRig.message("m", "order", "{\"id\":\"a\"}", Options.NONE));

    world.start("{}");

    assertEquals("completed", world.status());
    assertEquals(1, payments());
  }

  @Test
  void shouldFailADetachedStepAtAnOlderLevel() {
    world = world(STEP, 12);

    world.start("{}");

    assertEquals("failed wrong_partition", world.status());
  }

  @ParameterizedTest
  @CsvSource({"12, false", "13, true"})
  void shouldNeedAPartitionKeyOnlyAtAnOlderLevel(int level, boolean starts) {
    world = world(STEP, level);
    var sent = EngineRig.message("m", "order", "{\"id\":\"a\"}", Options.NONE);
    Command.Run run = sent.runs().getFirst().with(Field.WITHOUT_PARTITION_KEY, "");

    Outcome outcome =
        world.run(EngineRig.message("c", "m", List.of(run), List.of())).outcomes().getFirst();

    assertEquals(starts, outcome instanceof Outcome.Accepted, outcome::toString);
  }

  @Test
  void shouldNotLetADeadSignalStartAVersionFromBeforeOnce() {
    // given
    String text = "workflow main { key input.id with { %s }  steps { task pay: bank.pay } }";
    SignalRig rig = new SignalRig(text.formatted("on_running: \"skip\""));
    rig.send(SignalRig.signal("go", "a", "{}", 0).starting(SignalRig.run("a")));
    var engine = rig.world.rig.engine;
    UUID letter = List.copyOf(engine.deadRequests().all().keySet()).getFirst();
    var model = new SourceReader().read(new SourceText("a.distric", text.formatted("once: 1h")));
    CatalogValues.changes(CatalogValues.of(model.model()), engine.values()).forEach(rig.world::run);

    // when
    Outcome outcome = rig.world.run(new Command.DeliverDeadLetter(letter)).outcomes().getFirst();

    // then
    assertTrue(outcome.toString().contains("'main' has once"), outcome::toString);
  }

  private static TestWorld world(String body, int level) {
    TestWorld world = new TestWorld(ORDER + "workflow main { " + body + " }", level);
    world.run(KeyLimit.perPartition());
    return world;
  }

  /** A new leader learns of a waiting step in this way. */
  private KeyQuestion repeatedQuestion() {
    world.rig.now += 10_000;
    List<KeyQuestion> questions = world.run(new Command.Advance()).keyQuestions();
    assertEquals(1, questions.size());
    return questions.getFirst();
  }

  private static Command answer(KeyQuestion question, long key, String mark) {
    return new Command.ResumeDetached(question.instance(), question.ordinal(), key, mark);
  }

  private long payments() {
    return world.requests.stream().filter("pay"::equals).count();
  }
}
