package io.distric.workflow.decide.ending;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.command.Command;
import io.distric.workflow.TestWorld;

/**
 * In these workflows, {@code [a]} is a task without an undo, and {@code [a/b]} one with the undo b.
 */
final class ShortWorkflows {

  private ShortWorkflows() {}

  static TestWorld world(String steps, String others, String... failing) {
    TestWorld world = TestWorld.upgraded(text(steps, others));
    for (String step : failing) {
      world.failing.put(step, "refused");
    }
    return world;
  }

  static String ending(TestWorld world) {
    EndReason reason = EndReason.of(world.end().fields());
    return world.end().status().word()
        + (reason == null ? "" : " " + reason.toText())
        + Trouble.of(world.end().fields()).stream()
            .map(it -> ", " + it.kind().word() + " " + it.step())
            .reduce("", String::concat);
  }

  static void signal(TestWorld world, String name) {
    world.run(new Command.SendSignal(world.instance(), name, TestWorld.json("{}"), "ann"));
  }

  static void assertEffects(String expected, TestWorld world) {
    assertEquals(expected, String.join(" ", world.effects));
  }

  static String text(String steps, String others) {
    return ("workflow main { steps { " + steps + " } } " + others)
        .replaceAll("\\[(\\w+)/(\\w+)]", "task $1: shop.call {} undo { task $2: shop.call {} }")
        .replaceAll("\\[([a-z]+)]", "task $1: shop.call {}");
  }
}
