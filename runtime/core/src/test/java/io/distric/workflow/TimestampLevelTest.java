package io.distric.workflow;

import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.workflow.outcome.Applied;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a date without a time is a valid timestamp only from engine level 3 on. */
class TimestampLevelTest {

  static IntStream levels() {
    return IntStream.rangeClosed(1, PartitionEngine.LEVEL_MAX);
  }

  @ParameterizedTest
  @MethodSource("levels")
  void shouldEvaluateConditionsOfOldEntriesAsBefore(int level) {
    // given
    Expr date = new Expr.Literal(new Value.Time(Instant.parse("2024-09-06T00:00:00Z")), Span.NONE);
    Expr isDue = new Expr.Binary(Expr.BinaryOperator.GREATER, path("input.due"), date, Span.NONE);
    EngineRig rig = new EngineRig(flow("f", task("remind").when(isDue)));
    rig.engine = new PartitionEngine(0, rig.language());
    Command raise = new Command.RaiseLevel(level);
    rig.engine.apply(0, new Entry(0, 0, List.of(), List.of(), List.of(raise)));

    // when
    Applied started = rig.start("f", "{\"due\": \"2024-10-05\"}");

    // then
    boolean runs = EngineFeature.SHORT_TIMESTAMPS.isIn(level);
    assertEquals(runs ? 1 : 0, started.assignments().size());
  }
}
