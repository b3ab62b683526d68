package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Effects and undos of nested instances count also after these instances have ended. */
final class DroppedRunsTest {

  private static final String TRIP =
      """
      workflow trip {
        task book: shop.call undo { task cancel: shop.call }
        task pay: shop.call after book
        on failure { compensate }
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "6, 'room, seat 1, car, return, unseat 1, pay'",
    "7, 'room, seat 1, car, return, unseat 1, seat 1, car, pay'"
  })
  void shouldRepeatOnlyTheUndoneEffectsOfAChildThatStartsAgain(int level, String effects) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              repeat tries: until other.status == "completed" with { every: 1s, max: 1 } {
                workflow other: child with { optional: true }
              }
            }
            workflow child {
              task room: shop.call undo { task leave: shop.call }
              foreach each: n in [1] after room {
                task seat: shop.call { n: n } undo { task unseat: shop.call { n: n } }
              }
              task car: shop.call after each undo { task return: shop.call }
              task pay: shop.call after car
              on failure { compensate }
            }
            """,
            level);
    world.failing.putAll(Map.of("pay", "declined", "leave", "down"));
    world.start("{}");

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(effects, String.join(", ", world.effects));
  }

  @ParameterizedTest
  @CsvSource({
    "6, 'task letter: shop.call', compensated",
    "7, 'task letter: shop.call', failed",
    "7, 'foreach inner: m in [1] { task letter: shop.call  wait longer: 1d }', failed",
    "7, '', compensated"
  })
  void shouldCountTheEffectsOfAnElementThatWasCancelledAtOnce(
      int level, String steps, String status) {
    // given
    String main =
        """
        workflow main {
          foreach each: n in [1] with { optional: true } { STEPS  wait long: 1d }
          workflow other: trip after each
        }
        """;
    TestWorld world = new TestWorld(main.replace("STEPS", steps) + TRIP, level);
    world.failing.put("pay", "declined");
    world.start("{}");
    UUID element = world.rig.engine.view().inOrder().get(1).header.id();

    // when
    world.run(new Command.CancelInstance(element, "stop", true, Requester.UNKNOWN));

    // then
    assertEquals(status + " declined", world.status());
  }

  @Test
  void shouldGiveNewKeysToABlockWhoseUndoEndedWithItsInstance() {
    // given: the last undo task waits for its next attempt
    TestWorld world =
        new TestWorld(
            """
            workflow main { workflow other: child }
            workflow child {
              task pay: shop.call
              on failure {
                wait end: signal("paid") with { undo_on: ["paid"] } while {
                  task warn: shop.call undo {
                    task calm: shop.call with { retry: { attempts: 2, on: ["down"] } }
                  }
                  task lock: shop.call after warn undo { task unlock: shop.call }
                }
              }
            }
            """,
            7);
    world.failing.putAll(Map.of("pay", "declined", "calm", "down"));
    world.start("{}");
    world.run(new Command.SendSignal(world.instance(), "paid", TestWorld.json("{}"), "ann"));
    UUID child = world.rig.engine.view().inOrder().get(1).header.id();
    world.run(new Command.CancelInstance(child, "stop", false, Requester.UNKNOWN));

    // when
    world.retry(null);

    // then
    assertEquals(List.of("warn", "lock", "unlock", "lock"), world.effects);
  }

  @Test
  void shouldNotRunOnFailureAgainWhenAWaitUndoesAFailedChild() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait end: signal("paid") with { undo_on: ["paid"] } while {
                workflow other: child with { optional: true }
              }
            }
            workflow child {
              task book: shop.call undo { task cancel: shop.call }
              task pay: shop.call after book
              on failure { task alarm: shop.call }
            }
            """);
    world.failing.put("pay", "declined");
    world.start("{}");

    // when
    world.run(new Command.SendSignal(world.instance(), "paid", TestWorld.json("{}"), "ann"));

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("book", "pay", "alarm", "cancel"), world.requests);
  }

  @ParameterizedTest
  @CsvSource({"6, compensated", "7, failed"})
  void shouldCountTheEffectsOfARepeatThatStartsAgain(int level, String status) {
    // given: the child starts 77 minutes after the parent
    String main =
        """
        workflow main {
          repeat tries: until letter.result.id == 0 with { every: 1s, max: 1 } {
            wait first: 1h
            task letter: shop.call after first
          }
          wait second: input.at
          workflow other: trip after second
        }
        """;
    TestWorld world = new TestWorld(main + TRIP, level);
    world.failing.put("pay", "declined");
    world.start("{'at':'2023-11-14T23:30:00Z'}");
    world.advance(3_600_000);

    // when
    world.retry(null);
    world.advance(1_800_000);

    // then
    assertEquals(List.of("letter", "book", "cancel"), world.effects);
    assertEquals(status + " declined", world.status());
  }
}
