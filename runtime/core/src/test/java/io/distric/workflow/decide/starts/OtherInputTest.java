package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static io.distric.workflow.decide.StartRig.effects;
import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rig also compares each entry with a restored engine, and with one that uses a disk. */
final class OtherInputTest {

  private static final String FIRST = "{'id':'a','n':10}";
  private static final String OTHER = "{'id':'a','n':900}";
  private static final String RULES =
      """
      rule placed { when n is present  run main { id: id, n: n } }
      rule again { when twice is present  run main { id: id, n: twice } }
      """;
  private static final String MAIN =
      """
      workflow main {
        key input.id with { once: 1h, other_input: "fail" }
        steps { task pay: bank.pay { n: input.n }  wait rest: 1m }
        on failure { task tell: bank.tell }
      }
      """;

  private final StartRig rig = new StartRig(RULES + MAIN);

  @Test
  void shouldKeepTheRequestAndRunNoStep() {
    rig.send(FIRST);

    Outcome.Accepted receipt = rig.send(OTHER);

    InstanceRecord letter = rig.open(instance(receipt));
    assertEquals("failed", effects(receipt));
    assertEquals("input_differs", letter.error().code());
    assertTrue(EngineRig.text(letter.input()).contains("900"));
    assertEquals("skipped", effects(rig.send(FIRST)));
    rig.assertRequests("pay 10");
  }

  @Test
  void shouldAddOneDeadLetterForEachInput() {
    rig.send(FIRST);

    List<UUID> both = rig.send("{'id':'a','n':900,'twice':900}").instances();

    assertEquals(both.getFirst(), both.getLast());
    assertEquals(both.getFirst(), instance(rig.send(OTHER)));
    assertNotEquals(both.getFirst(), instance(rig.send("{'id':'a','n':901}")));
  }

  @Test
  void shouldFailTheSecondRunOfOneMessage() {
    assertEquals("started failed", effects(rig.send("{'id':'a','n':900,'twice':10}")));
    rig.assertRequests("pay 10");
  }

  @Test
  void shouldTakeNoKeyAndRefuseARetryAfterTheKeyHasExpired() {
    rig.send(FIRST);
    UUID letter = instance(rig.send(OTHER));
    rig.world.advance(MINUTE);
    rig.world.advance(60 * MINUTE);

    Applied retry = rig.world.run(new Command.RetryInstance(letter, Retry.from(null)));

    String why = assertInstanceOf(Outcome.Rejection.class, retry.outcomes().getFirst()).message();
    assertTrue(why.endsWith("discard it, or restart it with another key"), why);
    assertEquals("started", effects(rig.send("{'id':'a','n':11}")));
  }

  @Test
  void shouldRefuseARetryAfterAMoveToAVersionWithoutTheOption() {
    rig.send(FIRST);
    rig.world.start(OTHER);
    String next = MAIN.replace("once: 1h, other_input: \"fail\"", "on_running: \"wait\"");
    assertEquals(Outcome.Done.DONE, rig.world.move(next));

    Applied retry =
        rig.world.run(new Command.RetryInstance(rig.world.instance(), Retry.from(null)));

    assertInstanceOf(Outcome.Rejection.class, retry.outcomes().getFirst());
    rig.assertRequests("pay 10");
  }

  @ParameterizedTest
  @CsvSource({"'', default", "', other_input: \"skip\"', skip", "', other_input: \"fail\"', fail"})
  void shouldReportEachStartWithAnotherInput(String option, String reported) {
    StartRig other = new StartRig(RULES + MAIN.replace(", other_input: \"fail\"", option));
    other.send(FIRST);

    Applied equal = other.world.run(other.message(FIRST));
    Applied differs = other.world.run(other.message(OTHER));

    assertEquals(List.of(), equal.otherInputs());
    assertEquals(List.of(new Applied.OtherInput("main", "a", reported)), differs.otherInputs());
  }

  @ParameterizedTest
  @CsvSource({"fail, 10, completed", "fail, 900, failed input_differs", "skip, 900, completed"})
  void shouldFailADetachedStepWithAnotherInput(String option, int second, String status) {
    TestWorld world =
        new TestWorld(
            MAIN.replace("main", "order").replace("\"fail\"", '"' + option + '"')
                + """
                workflow main { steps { foreach each: n in input.all {
                  workflow o: order { id: "a", n: n } with { detached: true }
                } } }
                """);

    world.start("{'all':[10,%d]}".formatted(second));

    assertEquals(status, world.status());
    assertEquals(List.of("pay 10"), world.requests);
  }
}
