package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance that misses its deadline always fails in the same way. */
final class DeadlineTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFailByTheDeadlineIfATaskTimesOutBeforeTheTimerFires(boolean optional) {
    // given
    EngineRig rig =
        new TestWorld(
                "workflow main { defaults { deadline: 2s }  task a: shop.call with { optional: %s } }"
                    .formatted(optional))
            .rig;
    Assignment task = EngineRig.only(rig.start("main", "{}"));

    // when
    rig.now += 2000;
    InstanceRecord end = EngineRig.finished(rig.fail(task, "timeout", true));

    // then
    assertTrue(task.deadline() > rig.now, "the engine stops the task before the worker does");
    assertEquals(
        "failed deadline", end.status().word() + " " + Objects.requireNonNull(end.error()).code());
  }

  @Test
  void shouldRunTheFailureStepsIfTheDeadlinePassesInTheQueue() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait busy: 5s
              task work: shop.call after busy
              on failure { task alert: shop.call { why: error.code } }
            }
            """);
    world.run(withKey("first", Options.NONE));
    UUID late =
        EngineRig.instance(
            world.run(withKey("late", BusinessKeyTest.deadline(Duration.ofSeconds(1)))));
    world.run(withKey("last", Options.NONE));

    // when
    world.advance(1000);
    world.advance(4000);
    world.advance(5000);

    // then
    assertEquals(List.of("alert deadline", "work", "work"), world.effects);
    assertEquals("failed", world.record(late).status().word());
  }

  private static Command withKey(String id, Options options) {
    TaggedFields fields =
        TaggedFields.NONE
            .with(TaggedFields.Field.BUSINESS_KEY, "k")
            .with(TaggedFields.Field.KEY_LIMIT, new KeyLimit(KeyLimit.OnRunning.WAIT, 1).toText());
    Command.Run run = new Command.Run("rule", "main", 1, TestWorld.json("{}"), options, fields);
    return EngineRig.message("client", id, List.of(run), List.of());
  }
}
