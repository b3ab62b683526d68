package io.distric.workflow.decide.pauses;

import static io.distric.workflow.decide.MoveRig.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The dry run of a move lists the effects that a pause delays. */
final class PausedMovesTest {

  private static final String WAITS =
      "workflow main { wait w: signal(\"s\") with { timeout: %s } }";

  @ParameterizedTest
  @EnumSource(names = {"INSTANCE", "WORKFLOW", "TASK_TYPE"})
  void shouldListATaskThatStartsAtTheResume(Pause.Kind kind) {
    // given
    MoveRig rig = new MoveRig("workflow main { wait w: 1d }", "{}");
    Pause.Target target = pause(rig, kind);

    // when
    String effects = rig.move("workflow main { wait w: 1d  task a: mail }");
    List<String> during = List.copyOf(rig.world.effects);
    rig.apply(new Command.ResumeWork(target));

    // then
    assertEquals("start a", effects);
    assertEquals(List.of(), during);
    assertEquals(List.of("a"), rig.world.effects);
  }

  @ParameterizedTest
  @EnumSource(names = {"INSTANCE", "WORKFLOW"})
  void shouldListTheEndThatFollowsTheResume(Pause.Kind kind) {
    // given
    String flow = "workflow main { foreach each: n in [1] { wait w: %s } }";
    MoveRig rig = new MoveRig(flow.formatted("5h"), "{}");
    rig.world.advance(2 * HOUR);
    Pause.Target target = pause(rig, kind);

    // when
    String effects = rig.move(flow.formatted("1h"));
    rig.apply(new Command.ResumeWork(target));

    // then
    assertEquals(
        "fire each[0].w pause 5h>1h; complete each; complete each[0].w; end completed", effects);
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldNotFireATimeOutThatThePauseExtends() {
    MoveRig rig = new MoveRig(WAITS.formatted("9h"), "{}");
    pause(rig, Pause.Kind.WORKFLOW);
    rig.world.advance(3 * HOUR);

    assertEquals("timer w time-out 9h>2h", rig.move(WAITS.formatted("2h")));
  }

  @Test
  void shouldNotListATaskThatWasReadyBeforeTheMove() {
    String flow = "workflow main { wait w: 1h  task a: mail after w %s }";
    MoveRig rig = new MoveRig(flow.formatted(""), "{}");
    pause(rig, Pause.Kind.TASK_TYPE);
    rig.world.advance(HOUR);

    assertEquals("start b", rig.move(flow.formatted("task b: mail after w")));
  }

  private static Pause.Target pause(MoveRig rig, Pause.Kind kind) {
    Pause.Target target =
        kind == Pause.Kind.INSTANCE
            ? Pause.Target.of(rig.world.instance())
            : new Pause.Target(kind, kind == Pause.Kind.WORKFLOW ? "main" : "mail");
    rig.apply(new Command.PauseWork(target, "", "otto"));
    return target;
  }
}
