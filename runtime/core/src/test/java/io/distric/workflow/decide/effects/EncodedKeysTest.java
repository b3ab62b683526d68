package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.KeyText;
import io.distric.command.Starter;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the idempotency keys of HTTP tasks that have characters outside printable ASCII. */
final class EncodedKeysTest {
  private static final String PAY =
      """
      task pay: http.post { url: "https://bank.test" } with { idempotency_key: "Müller" }
      """;
  private static final String REQUEST = "pay https://bank.test";

  @ParameterizedTest
  @CsvSource({
    "50% of ~a, 50% of ~a",
    "Müller, M%C3%BCller",
    "Möller, M%C3%B6ller",
    "王 5%, %E7%8E%8B 5%25",
    "'a\tb', a%09b"
  })
  void shouldEncodeOnlyKeysOutsidePrintableAscii(String key, String sent) {
    assertEquals(sent, KeyText.forHeader(key));
  }

  @ParameterizedTest
  @CsvSource({"11, Müller", "12, M%C3%BCller"})
  void shouldKeepTheFormOfTheFirstStartInRetriesAndRestarts(int level, String sent) {
    // given
    TestWorld world = new TestWorld("workflow main { " + PAY + " }", level);
    world.failing.put(REQUEST, "http_402");
    world.start("{}");
    String first = world.keys.remove(REQUEST);
    world.run(new Command.RaiseLevel(12));

    // when
    world.retry(null);
    String retried = world.keys.remove(REQUEST);
    var fields = Starter.ofRetry(world.end().fields(), "ann");
    Command.Run run = new Command.Run("", "main", 1, TestWorld.json("{}"), Options.NONE, fields);
    world.run(EngineRig.message("ann", "again", List.of(run), List.of()));

    // then
    assertEquals(List.of(sent, sent, sent), List.of(first, retried, world.keys.get(REQUEST)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          11 | workflow sub: part {}                         | Müller
          12 | workflow sub: part {}                         | M%C3%BCller
          11 | workflow sub: part {} with { detached: true } | M%C3%BCller
          """)
  void shouldGiveAChildTheFormOfItsParentUnlessItIsDetached(int level, String step, String sent) {
    // given
    String main = "workflow main { steps {\n wait rest: 1h\n" + step + " } }\n";
    TestWorld world = new TestWorld(main + "workflow part { " + PAY + " }", level);
    world.start("{}");
    world.run(new Command.RaiseLevel(12));

    // when
    world.advance(3_600_000);

    // then
    assertEquals(sent, world.keys.get(REQUEST));
  }

  @Test
  void shouldLeaveTheKeysOfOtherTasks() {
    // given
    TestWorld world = new TestWorld("workflow main { " + PAY.replace("http.", "bank.") + " }");

    // when
    world.start("{}");

    // then
    assertEquals("Müller", world.keys.get(REQUEST));
  }
}
