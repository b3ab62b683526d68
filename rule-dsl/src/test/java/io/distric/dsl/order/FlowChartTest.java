package io.distric.dsl.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FlowChartTest {

  @Test
  void shouldJoinOnlyTheBranchesThatGoOn() {
    assertEquals(
        """
        [] if input.a > 1
        [if input.a > 1] yes
        [yes] stop
        [if input.a > 1] no
        [no] if input.b
        [if input.b] yes
        [yes] note
        [if input.b] no
        [note, no] commit
        """,
        chart(
            """
            steps {
              if input.a > 1 { fail stop: "no" } else if input.b { task note: core.noop }
              commit
            }
            """));
  }

  @Test
  void shouldLeadAContinueBehindItsWait() {
    assertEquals(
        """
        [] paid
        [paid] in time
        [paid] on timeout
        [on timeout] if input.trusted
        [if input.trusted] yes
        [if input.trusted] no
        [no] unpaid
        [in time, yes] end
        """,
        chart(
            """
            steps {
              wait paid: signal("paid") with { timeout: 1d } on timeout {
                if input.trusted { continue }
                fail unpaid: "no"
              }
            }
            """));
  }

  @Test
  void shouldKeepLoopsAndTheFailureBlockApart() {
    assertEquals(
        """
        [] parallel
        [parallel] a
        [a] b
        [parallel] each
        [] c in each
        [b, each] all have ended
        [] on failure
        [on failure] alarm
        """,
        chart(
            """
            steps {
              parallel {
                steps { task a: core.noop  task b: core.noop }
                foreach each: x in input.all { task c: core.noop }
              }
            }
            on failure { task alarm: core.noop }
            """));
  }

  @Test
  void shouldHaveNoNodesForTheGraphForm() {
    assertEquals("", chart("task a: core.noop"));
  }

  /** Returns a line for each node, with the labels of the nodes before it. */
  private static String chart(String body) {
    ReadResult read =
        new SourceReader().read(new SourceText("a.distric", "workflow w {" + body + "}"));
    assertEquals(List.of(), read.diagnostics());
    List<ChartNode> nodes = FlowChart.of(read.model().workflows().getFirst());
    return nodes.stream()
        .map(
            node ->
                node.after().stream().map(it -> nodes.get(it).label()).toList()
                    + " "
                    + node.label()
                    + (node.parent() == null ? "" : " in " + node.parent())
                    + "\n")
        .collect(Collectors.joining());
  }
}
