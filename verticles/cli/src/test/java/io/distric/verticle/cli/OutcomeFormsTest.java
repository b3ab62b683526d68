package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The explorer and its table with {@code on refusal}, {@code other_input} and loops that go on. */
@Tag("slow")
final class OutcomeFormsTest {

  private static final String CARDS =
      """
      workflow order {
        steps {
          task hold: depot.hold undo { task free: depot.free }
          task first: bank.charge { card: 1 } undo { task back: bank.refund } on refusal {
            task second: bank.charge { card: 2 } undo { task back2: bank.refund }
            continue
          }
        }
      }
      test "an order" {
        given workflow order
        mock depot.hold => {}  mock depot.free => {}  mock bank.charge => {}  mock bank.refund => {}
        expect workflow order completed
        %s
      }
      """;

  private static final String PAYROLL =
      """
      message Due match type == "due" { month: string  bonus: int }
      rule due { on Due  run payroll { month: month, bonus: bonus } }
      workflow payroll {
        input { month: string  bonus: int }
        key input.month with { once: 60d, other_input: "fail" }
        steps {
          foreach each: person in [1, 2, 3] with { keep_going: 20 } {
            task pay: bank.pay { to: person } undo { task recall: bank.recall } on refusal {
              task tell: hr.tell { person: person }
              continue
            }
          }
        }
      }
      test "a month" {
        given %s
        mock bank.pay => {}  mock bank.recall => {}  mock hr.tell => {}
        expect workflow payroll completed
      }
      """;

  private static final String MESSAGE = "{ type: \"due\", month: \"may\", bonus: 1 }";

  private final Console console = new Console();

  @TempDir Path folder;

  @Test
  void shouldChargeTheSecondCardOnlyAfterAClearRefusal() throws IOException {
    // when
    List<JsonObject> rows = rows(CARDS.formatted(""));

    // then
    assertTrue(has(rows, "completed", "hold, second"), rows::toString);
    assertFalse(has(rows, "completed", "first, second"), rows::toString);
    // Each other failure undoes the hold, so only a refusal behind a doubt leaves it.
    assertTrue(has(rows, "failed", "undone: nothing"), rows::toString);
    assertTestsPass(rows, CARDS.formatted(""));
  }

  @Test
  void shouldExploreTheBlockOfAWorker() throws IOException {
    // when
    int code = run(CARDS.formatted("always order.second.runs == 0"), "--explore --disturbances 1");

    // then
    assertEquals(1, code, console::out);
    assertTrue(console.out().contains("order.second.runs is 1"), console::out);
  }

  @ParameterizedTest
  @ValueSource(strings = {MESSAGE, "workflow payroll { month: \"may\", bonus: 1 }"})
  void shouldShowTheDeadLetterOfAnotherInput(String start) throws IOException {
    // when
    List<JsonObject> rows = rows(PAYROLL.formatted(start));

    // then
    assertTrue(has(rows, "kept_request", ""), rows::toString);
    assertFalse(has(rows, "dropped_request", ""), rows::toString);
    assertTestsPass(rows, PAYROLL.formatted(start));
  }

  @Test
  void shouldShowAnotherInputAsIgnoredOnlyIfNoDeadLetterKeepsIt() throws IOException {
    // given
    String failing = PAYROLL.formatted(MESSAGE);

    // when
    List<JsonObject> byDefault = rows(failing.replace(", other_input: \"fail\"", ""));
    List<JsonObject> skipping = rows(failing.replace("\"fail\"", "\"skip\""));

    // then
    assertTrue(has(byDefault, "kept_request", ""), byDefault::toString);
    assertFalse(has(byDefault, "dropped_request", ""), byDefault::toString);
    assertTrue(has(skipping, "dropped_request", ""), skipping::toString);
    assertFalse(has(skipping, "kept_request", ""), skipping::toString);
  }

  @Test
  void shouldKeepTheOtherElementsOfALoopThatGoesOn() throws IOException {
    // given
    String text = PAYROLL.formatted(MESSAGE);

    // when
    List<JsonObject> rows = rows(text);

    // then
    assertTrue(has(rows, "completed", "pay (some), tell (some)"), rows::toString);
    assertTrue(has(rows, "failed", "undone: "), rows::toString);
    assertFalse(has(rows, "compensated", "in effect: pay"), rows::toString);
    assertFalse(has(rows, "cancelled", "in effect: pay"), rows::toString);
    assertEquals(0, run(text, "--explore --disturbances 1"), console::out);
  }

  private static boolean has(List<JsonObject> rows, String ending, String words) {
    return rows.stream()
        .anyMatch(
            it -> it.getString("ending").equals(ending) && it.getString("row").contains(words));
  }

  private void assertTestsPass(List<JsonObject> rows, String text) throws IOException {
    String tests = rows.stream().map(it -> it.getString("test")).collect(Collectors.joining());
    assertEquals(0, run(text + tests, ""), () -> console.out() + console.err());
  }

  private List<JsonObject> rows(String text) throws IOException {
    var _ = run(text, "-o json --outcomes " + folder.resolve("none.txt"));
    assertFalse(console.out().isEmpty(), console::err);
    return new JsonObject(console.out())
        .getJsonObject("outcomes").getJsonArray("rows").stream()
            .map(JsonObject.class::cast)
            .toList();
  }

  private int run(String text, String options) throws IOException {
    return console.run(
        "test -f " + Files.writeString(folder.resolve("app.distric"), text) + " " + options);
  }
}
