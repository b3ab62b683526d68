package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.FieldChanges;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same intended effect keeps its key. Another one, or one that was undone, gets a new key. */
final class IdempotencyKeysTest {

  private static final String HOTEL =
      """
      workflow hotel {
        task book: shop.call undo { task cancel: shop.call }
        task pay: shop.call after book
        on failure { compensate }
      }
      """;

  private static final String PAYMENTS =
      """
      workflow main {
        task people: shop.call
        foreach each: who in people.result.items { task pay: shop.call { who: who.name } }
        task report: shop.call after each
      }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {"workflow stay: hotel", "foreach each: n in [1] { workflow stay: hotel }"})
  void shouldBeCompensatedIfAChildHasUndoneAllEffects(String step) {
    // given
    TestWorld world = new TestWorld("workflow main { " + step + " }\n" + HOTEL);
    world.failing.put("pay", "declined");

    // when
    world.start("{}");

    // then
    assertEquals("compensated declined", world.status());
    assertEquals(List.of("book", "cancel"), world.effects);
  }

  @Test
  void shouldBeCompensatedIfOnlyTheFailedElementWasUndone() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: who in input.items {
                task book: shop.call undo { task cancel: shop.call }
                task pay: shop.call after book
              }
              on failure { compensate }
            }
            """);
    world.failing.put("pay", "declined");

    // when
    world.start("{'items':[1,2]}");

    // then
    assertEquals("compensated declined", world.status());
  }

  @ParameterizedTest
  @CsvSource(
      value = {"none", "stay"},
      nullValues = "none")
  void shouldGiveUndoneTasksAndThoseBehindThemNewKeysInEachRetry(String from) {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { task letter: shop.call  workflow stay: hotel after letter }\n"
                + HOTEL);
    world.failing.put("pay", "timeout");
    world.start("{}");
    String failed = world.status() + ": " + world.error();

    // when
    world.retry(from);
    world.repairAndRetry(from);

    // then
    assertEquals(
        "failed timeout: workflow 'hotel': pay failed; tasks of 'stay' were undone, and other tasks"
            + " were not",
        failed);
    assertEquals("completed", world.status());
    assertEquals(
        List.of("letter", "book", "pay", "cancel", "book", "pay", "cancel", "book", "pay"),
        world.effects);
  }

  @Test
  void shouldGiveNewElementsNewKeysAndKeepThoseOfKnownOnes() {
    // given
    TestWorld world = new TestWorld(PAYMENTS);
    world.reads.put("people", "{'items':[{'name':'ann','at':1},{'name':'bob'},{'name':'cy'}]}");
    world.failing.put("report", "down");
    world.start("{}");

    // when
    world.reads.put("people", "{'items':[{'name':'dan'},{'name':'ann','at':2},{'name':'ann'}]}");
    world.retry("people");
    world.reads.put("people", "{'items':[{'name':'cy'},{'name':'eve'},{'name':'dan'}]}");
    world.repairAndRetry("people");

    // then
    assertEquals(
        List.of("pay ann", "pay bob", "pay cy", "pay dan", "pay ann", "pay eve", "report"),
        world.effects);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "STEPS",
        "foreach each: n in [1] { STEPS }",
        "repeat once: until true with { every: 1s, max: 1 } { STEPS }",
        "workflow rest: order { quote: quote.result }"
      })
  void shouldGiveNewKeysOnlyToTasksWhoseInputHasChanged(String form) {
    // given
    String steps =
        """
        task ship: shop.call { to: quote.result.city }
        task pay: shop.call { amount: quote.result.amount } after ship
        task bill: shop.call { payment: pay.result.id }
        task report: shop.call after bill
        """;
    TestWorld world =
        new TestWorld(
            "workflow main { task quote: shop.call  %s }\nworkflow order { %s }"
                .formatted(
                    form.replace("STEPS", steps), steps.replace("quote.result", "input.quote")));
    world.reads.put("quote", "{'city':'Rome','amount':5}");
    world.failing.put("report", "down");
    world.start("{}");

    // when
    world.retry("quote");
    world.reads.put("quote", "{'city':'Rome','amount':7}");
    world.retry("quote");
    world.repairAndRetry("quote");

    // then
    assertEquals(
        List.of("ship Rome", "pay 5", "bill 2", "pay 7", "bill 4", "report"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "task pay: shop.call { to: x.name }  task note: shop.call { at: x.at } after pay",
        "workflow both: child { who: x }"
      })
  void shouldKeepTheKeysOfEqualRequestsOfAChangedElement(String steps) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task people: shop.call
              foreach each: x in people.result { %s }
              task report: shop.call after each
            }
            workflow child {
              task pay: shop.call { to: input.who.name }
              task note: shop.call { at: input.who.at } after pay
            }
            """
                .formatted(steps));
    world.reads.put("people", "[{'at':1,'name':'ann'},{'at':2,'name':'bob'}]");
    world.failing.put("report", "down");
    world.start("{}");
    world.effects.clear();

    // when
    world.reads.put("people", "[{'at':3,'name':'cy'},{'at':4,'name':'bob'},{'at':5,'name':'ann'}]");
    world.repairAndRetry("people");

    // then
    assertEquals(List.of("pay cy", "note 3", "note 4", "note 5", "report"), world.effects);
  }

  @Test
  void shouldKeepTheKeyOfARequestThatOnlyHasAnotherAccessToken() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task login: shop.call
              task pay: http.post { url: "u", headers: { token: login.result } }
            }
            """);
    world.reads.put("login", "1");
    world.failing.put("pay u 1", "timeout");
    world.start("{}");

    // when
    world.reads.put("login", "2");
    world.retry("login");

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("pay u 1"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"task charge: shop.call", "foreach each: n in [1] { task charge: shop.call }"})
  void shouldKeepKeysWhenStepsAreInsertedByMoves(String charge) {
    // given
    String first = "workflow main { task first: shop.call  %s " + charge + " }";
    TestWorld world = new TestWorld(first.formatted(""));
    world.failing.put("charge", "timeout");
    world.start("{}");

    // when
    world.move(first.formatted("").replace("{ task first", "{ task a: shop.call  task first"));
    world.retry(null);
    world.move(first.formatted("task b: shop.call  task a: shop.call"));
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("a", "b", "charge", "first"), world.effects.stream().sorted().toList());
  }

  @Test
  void shouldKeepTheKeysOfAnInstanceFromBeforeTheUpgrade() {
    // given
    TestWorld world = new TestWorld(PAYMENTS, EngineFeature.KEYS_FOLLOW_DATA.level() - 1);
    world.reads.put("people", "{'items':[{'name':'ann'},{'name':'bob'}]}");
    world.failing.put("pay bob", "timeout");
    world.start("{}");
    Map<String, String> before = Map.copyOf(world.keys);

    // when
    world.run(new Command.RaiseLevel(EngineFeature.LEVEL_MAX));
    world.retry(null);
    world.retry("people");

    // then
    assertEquals(world.instance() + ":each:1:pay", before.get("pay bob"));
    assertEquals(before, world.keys);
  }

  @Test
  void shouldGiveTasksOfAScheduleTheSameKeysInEachCopyOfTheCluster() {
    // when
    String key = scheduledKey(0, 60_000);

    // then
    assertEquals("nightly@1970-01-01T00:01:00Z:write", key);
    assertEquals(key, scheduledKey(5, 60_000));
    assertNotEquals(key, scheduledKey(0, 120_000));
  }

  @ParameterizedTest
  @CsvSource({"10, false", "11, true"})
  void shouldGiveLaterRoundsNewKeysIfACompensationFollowsAnUndoOn(int level, boolean renewed) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task open: shop.call
              workflow stay: nights after open
              task close: shop.call after stay
            }
            workflow nights {
              wait go: signal("go") with { timeout: 500ms }
              repeat r: until r.round == 2 with { every: 1s, max: 2 } {
                wait w: signal("off") with { timeout: 1s, optional: true, undo_on: ["off"] } while {
                  task book: shop.call if r.round == 1 undo { task cancel: shop.call }
                }
                task mail: shop.call { round: r.round } after w
              }
              on failure { compensate }
            }
            """,
            level);
    world.failing.put("close", "refused");
    world.start("{}");
    passRounds(world);
    String first = world.keys.get("mail 2");
    world.retry("stay");
    world.run(new Command.SendSignal(world.instance(), "off", TestWorld.json("{}"), "ann"));
    // The wait for "go" fails between the rounds.
    world.advance(600);

    // when
    world.repairAndRetry(null);
    passRounds(world);

    // then
    assertEquals("completed", world.status());
    assertEquals(2, world.requests.stream().filter("mail 2"::equals).count());
    assertEquals(1, world.effects.stream().filter("cancel"::equals).count());
    assertEquals(renewed, !Objects.equals(first, world.keys.get("mail 2")));
  }

  @ParameterizedTest
  @CsvSource({"11, 1, 1", "12, 1, 1 2 3", "12, 2, 2 3", "12, 3, 3"})
  void shouldGiveNewKeysFromTheRoundOnWhoseFailedUndoIsRepeated(
      int level, int undone, String renewed) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              steps {
                foreach each: n in [1] {
                  repeat r: until r.round == 3 with { every: 1s, max: 3 } {
                    workflow stay: night { round: r.round }
                  }
                }
                task mail: shop.call
                task close: shop.call
              }
            }
            workflow night {
              task book: shop.call { round: input.round }
                undo { task cancel: shop.call { round: input.round } }
              task pay: shop.call { round: input.round } after book
              on failure { compensate }
            }
            """,
            level);
    world.failing.put("close", "refused");
    world.start("{}");
    passTime(world);
    Map<String, String> before = Map.copyOf(world.keys);
    world.failing.put("pay " + undone, "refused");
    world.failing.put("cancel " + undone, "refused");
    world.retry("each");
    passTime(world);
    assertEquals("failed compensation_failed", world.status());

    // when
    world.repairAndRetry(null);
    world.retry(null);
    passTime(world);

    // then
    assertEquals("completed", world.status());
    assertEquals(
        List.of("cancel " + undone),
        world.effects.stream().filter(it -> it.startsWith("cancel")).toList());
    assertEquals(
        renewed,
        Stream.of("1", "2", "3")
            .filter(it -> !Objects.equals(before.get("book " + it), world.keys.get("book " + it)))
            .collect(Collectors.joining(" ")));
  }

  private static void passRounds(TestWorld world) {
    world.run(new Command.SendSignal(world.instance(), "go", TestWorld.json("{}"), "ann"));
    passTime(world);
  }

  private static void passTime(TestWorld world) {
    for (int second = 0; second < 4; second++) {
      world.advance(1000);
    }
  }

  private static String scheduledKey(long delay, long planned) {
    TestWorld world = new TestWorld("workflow main { task write: shop.call }");
    byte[] nothing = TestWorld.json("{}");
    Command.Run run = new Command.Run("", "main", 1, nothing, Options.NONE, TaggedFields.NONE);
    TaggedFields fields =
        TaggedFields.NONE.with(
            TaggedFields.Field.PLANNED_TIME, new PlannedTime("nightly", planned).toText());
    world.advance(delay);
    world.run(
        new Command.AcceptMessage(
            "schedule",
            "m",
            0,
            null,
            null,
            planned,
            1,
            List.of(),
            nothing,
            FieldChanges.NONE,
            List.of(run),
            List.of(),
            fields));
    return world.keys.get("write");
  }
}
