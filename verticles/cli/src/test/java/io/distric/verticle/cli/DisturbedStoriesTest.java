package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the clauses with which a story describes failures, and those that count effects. */
final class DisturbedStoriesTest {

  private static final String RULES =
      """
      const LIMIT = 100
      table cards key card live
      rule placed { when type == "placed"  run order { id: id, amount: amount } }
      rule shipped { when type == "shipped"  signal order.shipped with { key: id } }
      rule use { when type == "use" and cards[card] is missing  reply { ok: true }  run mark { card: card } }
      workflow mark { task save: table.put { table: "cards", key: input.card, row: {} } }
      workflow order {
        key input.id // intended: R490
        task charge: bank.charge { amount: input.amount } undo { task refund: bank.refund }
        wait shipping: signal("shipped") after charge
        on failure { compensate }
      }
      workflow each {
        defaults { strict_effects: false }
        foreach all: n in [1, 2] { task book: bank.charge { n: n } undo { task back: bank.refund } }
        on failure { compensate }
      }
      // intended: R378
      workflow keyed { task pay: bank.charge with { idempotency_key: "k" } }
      """;

  private static final String PASSING =
      """
      PLACED  mock order.charge => error "http_504" with { effect: true }  expect task order.charge with { effects: 0 }  expect workflow order compensated
      PLACED  mock order.charge => error "http_504"  expect task order.charge with { effects: 0 }
      PLACED  mock order.charge => error "timeout"  always order.refund.effect_stands and not order.charge.effect_stands
      PLACED  mock order.charge => {} with { call: 1, lost: true, takes: 1m }  expect task order.charge with { effects: 1 }  expect task order.shipping with { after: 1m }
      PLACED  PLACED  mock order.charge => error "no" with { call: 2 }  always order.failed == 1 and order.open == 1
      repeat 2 after 1h PLACED with { id: "m" }  always order.started == 1
      repeat 2 after 25h PLACED with { id: "m" }  always order.started == 2
      PLACED with { id: "m" }  PLACED with { id: "m", sender: "ann" }  always order.charge.runs == 2
      repeat 2 given { type: "use", card: 1 }  always length(replies) == 1
      repeat 2 given { type: "use", card: 1 } with { together: true }  always length(replies) == 2
      PLACED  after 1h given cancel order with { key: "o" }  expect workflow order cancelled  expect task order.charge with { effects: 0 }
      PLACED  given cancel order with { together: true }  expect no task order.shipping  expect task order.refund
      PLACED  after 1h given retry order  given { type: "shipped", id: "o" }  mock order.charge => error "no" with { call: 1 }  expect workflow order completed
      given workflow each  mock each.book => error "http_504" with { call: 2, effect: true }  always each.book.effects == [{ n: 2 }]
      repeat 2 given workflow keyed  expect task keyed.pay with { times: 2, effects: 1 }
      PLACED  always sum(order.charge.effects, it => it.amount) <= LIMIT  accept repeated order.charge "why"
      given { always: 1, accept: 2 }  expect always < accept  expect no match  always order.started == 0
      """;

  private final Console console = new Console();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"distric", "yaml", "json"})
  void shouldPlayEachClauseInEachFormat(String format) throws IOException {
    // given
    Path source = write(PASSING.lines().toList());
    assertEquals(
        0,
        console.run("convert --to " + format.replace("distric", "dsl") + " " + source),
        console::err);
    Path converted = Files.writeString(folder.resolve("converted." + format), console.out());

    // when
    int code = console.run("test -f " + converted);

    // then
    assertEquals(0, code, () -> console.out() + console.err());
    assertTrue(console.out().contains("17 tests, 0 failed"), console::out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PLACED  always not order.charge.effect_stands | order.charge.effect_stands is true
          PLACED  expect task order.charge with { effects: 2 } | expected 2 effects of task 'order.charge' to stand, found 1
          PLACED  given retry order | the retry found no failed instance of workflow 'order'
          PLACED  given cancel order with { key: "x" } | the cancellation found no open instance
          always order.chrage.effect_stands | 'always' cannot read 'order.chrage.effect_stands'
          accept twice order "why" | there is no check 'twice'
          accept race ordre "why" | there is no rule, workflow or task 'ordre'
          accept race order " " | 'accept' has no reason
          mock shipped => {} with { call: 1 } | need the mock of one task
          after 1s PLACED with { together: true } | cannot have a pause
          given restart order | expected '{'
          expect task order.shipping with { effects: 0 } | step 'shipping' is no task
          """)
  void shouldSayWhatIsWrong(String clauses, String sentence) throws IOException {
    // when
    int code = console.run("test -f " + write(List.of(clauses)));

    // then
    String printed = console.out() + console.err();
    assertEquals(1, code, printed);
    assertTrue(printed.contains(sentence), printed);
  }

  private Path write(List<String> tests) throws IOException {
    StringBuilder text = new StringBuilder(RULES);
    for (int i = 0; i < tests.size(); i++) {
      String clauses =
          tests.get(i).replace("PLACED", "given { type: \"placed\", id: \"o\", amount: 80 }");
      text.append(
          "test \"%d\" {\n  %s\n  mock bank.charge => {}\n  mock bank.refund => {}\n}\n"
              .formatted(i + 1, clauses));
    }
    return Files.writeString(folder.resolve("source.distric"), text);
  }
}
