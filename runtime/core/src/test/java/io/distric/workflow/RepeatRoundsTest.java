package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.text;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.equal;
import static io.distric.workflow.TaskSketch.number;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that each round of a {@code repeat} can read its number and the last results. */
final class RepeatRoundsTest {

  @Test
  void shouldPassTheNumberAndTheLastResultsToEachRound() {
    // given
    Step page =
        task("page")
            .param("round", path("pages.round"))
            .param("after", path("pages.result.page.next"))
            .build();
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(pages(3, page))
                .output("rounds", path("pages.round"))
                .output("last", path("pages.result.page.next")));

    // when
    Assignment first = only(rig.start("f", "{}"));
    rig.complete(first, "{\"next\":\"b\"}");
    Assignment second = only(rig.advance(1000));
    rig.engine = rig.restored();
    rig.complete(second, "{\"next\":\"c\"}");
    Assignment third = only(rig.advance(1000));
    InstanceRecord record = rig.complete(third, "{\"next\":\"d\"}").finished().getLast();

    // then
    assertEquals("{\"round\":1}", text(first.input()));
    assertEquals("{\"round\":2,\"after\":\"b\"}", text(second.input()));
    assertEquals("{\"round\":3,\"after\":\"c\"}", text(third.input()));
    String output = text(Objects.requireNonNull(record.output()));
    assertEquals("{\"rounds\":3,\"last\":\"d\"}", output);
  }

  @Test
  void shouldUndoEachRoundWithItsOwnNumber() {
    // given
    Step.Repeat loop = pages(2, task("page").undo("drop", path("pages.round")).build());
    EngineRig rig =
        new EngineRig(
            flow("f").step(loop).step(task("end").after("pages").build()).onFailure(true));
    rig.complete(only(rig.start("f", "{}")), "{}");
    Applied ended = rig.complete(only(rig.advance(1000)), "{}");

    // when
    Assignment last = only(rig.fail(only(ended), "broken", false));
    Assignment first = only(rig.complete(last, "{}"));

    // then
    assertEquals("{\"of\":2}", text(last.input()));
    assertEquals("{\"of\":1}", text(first.input()));
  }

  /** A loop with a number of rounds. */
  private static Step.Repeat pages(int rounds, Step body) {
    Expr until = equal(path("pages.round"), number(rounds));
    return new Step.Repeat(
        "pages",
        until,
        Optional.of(Duration.ofSeconds(1)),
        Optional.empty(),
        10,
        List.of(),
        Optional.empty(),
        List.of(body),
        List.of(),
        false,
        Optional.empty(),
        Span.NONE);
  }
}
