package io.distric.dsl.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FlowChartTest {

  @Test
  void shouldShowWhichOperatorsBindFirst() {
    for (String condition :
        List.of(
            "(input.a ?? 1) == 1",
            "input.a or (input.b and not (input.c ?? true))",
            "(input.a or input.b) and (input.c ?? 0) in 1..2",
            "(input.a ?? input.b) is not missing",
            "input.a ?? true")) {
      String chart = chart("steps { if " + condition + " { task note: core.noop } }");
      assertEquals("[] if " + condition, chart.lines().findFirst().orElseThrow());
    }
  }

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
        [note, no] commit: point of no return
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
  void shouldNameTheLimitOfALoopThatKeepsGoing() {
    List<ChartNode> nodes =
        nodes("steps { foreach f: p in input.all with { keep_going: 20 } { task t: core.noop } }");

    assertTrue(
        nodes.getFirst().toString().contains("for each p in input.all, until 20 have failed"),
        nodes::toString);
  }

  @Test
  void shouldLeadAContinueBehindItsWait() {
    assertEquals(
        """
        [] paid
        [paid] in time
        [paid] time-out after 1d
        [time-out after 1d] if input.trusted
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
  void shouldLeadAroundAStepWithAConditionInTheGraphForm() {
    assertEquals(
        """
        [] score
        [score] if score.result.high
        [if score.result.high] no
        [if score.result.high] yes
        [yes] fraud
        [no] charge
        [charge] undo
        [undo] refund
        [charge] end
        """,
        chart(
            """
            task charge: core.noop after fraud, score undo { task refund: core.noop }
            task score: core.noop
            fail fraud: "fraud" if score.result.high
            """));
  }

  @Test
  void shouldJoinOnlyTheCasesThatGoOnInTheGraphForm() {
    assertEquals(
        """
        [] way
        [way] case 1
        [way] case 2
        [way] else
        [case 1] note
        [note] stop
        [case 2] pack
        [else, pack] last
        """,
        chart(
            """
            switch way: input.a {
              case 1 { task note: core.noop  fail stop: "no" after note }
              case 2 { task pack: core.noop }
            }
            task last: core.noop after way
            """));
  }

  @Test
  void shouldGoOnOnlyAfterTheTimeoutOfAnOptionalWait() {
    assertEquals(
        """
        [] a
        [a] time-out after 1d: fails
        [a] b
        [b] in time
        [b] time-out at input.due
        [in time, time-out at input.due] end
        """,
        chart(
            """
            wait a: signal("a") with { timeout: 1d }
            wait b: signal("b") after a with { until: input.due, optional: true }
            """));
  }

  @Test
  void shouldShowThatALastWaitWithStepsCanEndInTime() {
    // given
    String wait = "wait a: signal(\"a\") with { timeout: 1d } while { task remind: core.noop }";
    String expected =
        """
        [] a
        [] remind in a[while]
        [a] time-out after 1d: fails
        [a] end
        """;

    // then
    assertEquals(expected, chart(wait));
    assertEquals(expected, chart("steps { " + wait + " }"));
  }

  @Test
  void shouldHaveNoNodesForStepsThatWaitForEachOther() {
    assertEquals("", chart("task a: core.noop after b  task b: core.noop after a"));
  }

  @Test
  void shouldShowTheTimeoutOfATask() {
    String chart = "[] a\n[a] time-out after %s: the attempt fails\n[a] end\n";
    assertEquals(chart.formatted("10s"), chart("task a: core.noop with { timeout: 10s }"));
    assertEquals(
        chart.formatted("input.limit"),
        chart("steps { task a: core.noop with { timeout: input.limit } }"));
  }

  @Test
  void shouldLeadARefusalThroughItsBlock() {
    assertEquals(
        """
        [] first
        [first] done
        [first] refused
        [refused] second
        [done, second] ship
        """,
        chart("steps { task first: x.y on refusal { task second: x.y continue } task ship: x.y }"));
  }

  @Test
  void shouldMarkOnlyTheTasksThatKeepAnEarlierEffect() {
    String steps =
        """
        steps {
          task greet: x.y
          task charge: x.y undo { task refund: x.z }
          task look: x.y with { read_only: true }
          task mail: x.y with { optional: true }
          task ship: x.y
        }
        """;

    List<String> points =
        nodes(steps).stream()
            .filter(it -> String.valueOf(it.detail()).endsWith("\npoint of no return"))
            .map(ChartNode::label)
            .toList();

    assertEquals(List.of("ship"), points);
  }

  private static List<ChartNode> nodes(String body) {
    ReadResult read =
        new SourceReader().read(new SourceText("a.distric", "workflow w {" + body + "}"));
    assertEquals(List.of(), read.diagnostics());
    return FlowChart.of(read.model().workflows().getFirst());
  }

  /** Returns a line for each node, with the labels of the nodes before it. */
  private static String chart(String body) {
    List<ChartNode> nodes = nodes(body);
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
