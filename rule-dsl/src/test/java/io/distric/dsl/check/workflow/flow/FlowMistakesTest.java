package io.distric.dsl.check.workflow.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.source.Diagnostic;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlowMistakesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          output { n: %s }                                       | input.a ?? 0 + input.b | (input.a ?? 0) + input.b
          output { n: input.a ?? %s }                            | 1 * input.b - 2        | input.b - 2
          output { n: input.a %s input.b ?? 0 }                  | +                      | *
          LOOP task b: core.echo { n: %s - AMOUNT } after p }    | r.result.b.n ?? input.n | (r.result.b.n ?? input.n)
          LOOP task b: core.echo { %s: r.result.b.n ?? input.n + 1 } after p } | n | n: 1, m
          CARRY r.n - %s PAID }                                  | AMOUNT ?? 0            | (AMOUNT ?? 0)
          CARRY r.n - AMOUNT ?? %s PAID }                        | input.n                | r.n
          CARRY %s - AMOUNT PAID }                               | r.n ?? input.n         | (r.n ?? input.n)
          CARRY %s ?? input.n * 2 PAID }                         | r.n                    | AMOUNT
          """)
  void shouldFindAFallbackThatTakesACalculation(String steps, String wrong, String right) {
    assertEquals(List.of("R802"), codes(steps.formatted(wrong)));
    assertEquals(List.of(), codes(steps.formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R803 | HOLD task s: x.y after hold finish no: {} after s if %s UNDO | s.result.gone | input.gone
          R803 | HOLD task s: x.y after hold finish no: {} after s if %s UNDO | s.result.gone | hold.result.gone
          R803 | HOLD task s: x.y after hold task t: %s after s finish no: {} after t if s.result.gone UNDO | x.y | shop.free
          R803 | HOLD with { optional: true, strict_effects: false } task s: x.y after hold finish no: {} after s if s.result.gone and hold.status == %s UNDO | "completed" | "failed"
          R803 | workflow k: holds task s: x.y after k %s after s if s.result.gone UNDO | finish no: {} | fail no: "no"
          R803 | HOLD %s { task s: x.y finish no: {} after s if s.result.gone } UNDO | foreach f: x in input.xs after hold | repeat r: until r.round > 3 after hold with { every: 1s, max: 9 }
          R804 | foreach f: x in input.xs { %s } | finish no: {} if x == 0 task t: x.y after no | task t: x.y finish no: {} after t if t.result.found
          R805 | workflow k: holds with { detached: %s } task t: x.y after k if k.status == "completed" | true | false
          R805 | workflow k: holds with { detached: true, optional: true } output { v: k.%s } | error.code | result
          R805 | workflow k: keyed { id: 1 } with { detached: true, optional: true, on_running: %s } output { v: k.status } | "skip" | "fail"
          R835 | CARRY r.n + 1 PAID task t: %s after p finish no: {} after t if t.result.last task s: x.y after no } | x.y | core.echo { last: p.result.last }
          R835 | CARRY r.n + 1 PAID task t: x.y after p %s } | finish no: {} after t if t.result.last task s: x.y after no | task s: x.y after t finish no: {} after s if t.result.last
          R836 | CARRY r.n + (%s ? 1 : 0) wait e: signal("a", "b") with { undo_on: ["b"] } while { HOLD } } | hold.status == "completed" | hold.effect_stands
          R836 | wait e: signal("a", "b") with { undo_on: ["b"] } while { HOLD } output { v: hold.status == "completed" and %s } | input.x | e.signal == "a"
          """)
  void shouldTellASlipFromItsCorrection(String code, String steps, String wrong, String right) {
    assertEquals(List.of(code), codes(steps.formatted(wrong)));
    assertEquals(List.of(), codes(steps.formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workflow k: c                                  | task t: x.y { ref: "o-${instance.id}" }               | R808
          workflow k: c                                  | task t: x.y with { idempotency_key: instance.id }     | R808
          workflow k: c                                  | task t: x.y { ref: instance.id } with { idempotency_key: input.id } | ''
          workflow k: c                                  | task t: core.echo { ref: instance.id }                | ''
          workflow k: c with { detached: true }          | task t: x.y { ref: instance.id }                      | ''
          PAID workflow k: c after p with { detached: true } | wait due: now() + 30d                             | R809
          LOOP workflow k: c after p }                   | output { day: today() }                               | R809
          PAID workflow k: middle after p                | task t: x.y { at: now() }                             | R809
          PAID workflow k: c after p                     | wait d: 1d task t: x.y { at: now() } after d          | R449
          PAID workflow k: c after p                     | task t: x.y { age: clock() - now() }                  | ''
          PAID task t: x.y { from: now(), to: clock() } after p | task t: x.y                                    | ''
          workflow k: c PAID                             | wait due: now() + 30d                                 | ''
          """)
  void shouldFollowTheStartOfAWorkflow(String starter, String steps, String expected) {
    String others =
        "workflow middle { workflow k: c with { detached: true } }\nworkflow c { " + steps + " }";

    assertEquals(expected, found(starter, others));
  }

  @Test
  void shouldNotJudgeATaskByItsName() {
    assertEquals(List.of(), codes("HOLD task t: bank.pay after hold task s: x.y after t UNDO"));
  }

  @Test
  void shouldNotAdviseToReverseTheBookingsOfAnAccount() {
    String account =
        "wait e: signal(\"end\") while { CARRY r.n + 1 PAID task t: bank.pay after p %s } }";

    assertEquals(List.of(), codes(account.formatted("")));
    assertEquals(List.of(), codes(account.formatted("FREE")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          with { undo_on: ["end"] } | PAID       | ''   | R860
          ''                        | PAID       | UNDO | R860
          ''                        | PAID       | ''   | ''
          with { undo_on: ["end"] } | wait p: 1d | UNDO | ''
          """)
  void shouldFindAPeriodThatReversesItsBookings(
      String options, String wait, String end, String expected) {
    String steps =
        """
        repeat months: until months.round > 3 with { max: 9 } {
          carry total: 0 then months.total + (r.n ?? 0)
          wait e: signal("end") %s while { CARRY r.n + 1 %s task t: bank.pay after p FREE } }
        } %s
        """
            .formatted(options, wait, end);

    assertEquals(expected, found(steps, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                   | key input.id CARRY r.n + 1 PAID } | R861
          , on_running: "skip" | key input.id CARRY r.n + 1 PAID } | ''
          ''                   | CARRY r.n + input.id PAID }       | ''
          ''                   | key input.id PAID                 | ''
          """)
  void shouldFindASecondAccountForAKey(String option, String started, String expected) {
    String start = "workflow k: c { id: 1 } with { detached: true %s }".formatted(option);

    assertEquals(expected, found(start, "workflow c { " + started + " }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cart.items, i => i.fee                           | R863
          cart.items, i => 2 * (i.price + i.fee)           | R863
          map(cart.items, i => i.fee)                      | R863
          map(cart.items, i => i.fee ?? 0)                 | ''
          cart.items[*].fee                                | ''
          cart.items, i => i.price + (i.fee ?? 0)          | ''
          cart.items, i => i.fee is present ? i.fee : 0    | ''
          filter(cart.items, i => i.fee > 0), i => i.fee   | ''
          """)
  void shouldFindASumOfAnOptionalField(String arguments, String expected) {
    String rule =
        """
        schema Order { cart: { items: list<{ price: decimal, fee?: decimal }> } }
        rule large { on Order when sum(%s) > 200 run w }
        """
            .formatted(arguments);

    assertEquals(expected, found("task t: x.y", rule));
  }

  @Test
  void shouldAcceptASlipThatIsMarkedAsIntended() {
    String steps =
        """
        foreach f: x in input.xs {
          // intended: %s
          finish no: {} if x == 0
          task t: x.y after no
        }
        """;

    assertEquals(List.of("R804"), codes(steps.formatted("R803")));
    assertEquals(List.of(), codes(steps.formatted("R804")));
  }

  @Test
  void shouldNotCountARefusedTaskAsAnEffectOfTheRound() {
    // given
    String text =
        """
        workflow w {
          steps {
            repeat r: until r.round > 3 with { max: 9, every: 1d } {
              carry n: 1 then r.n + 1
              %s
              task charge: x.charge on refusal {
                if r.n == 3 { finish lapsed: {} }
                task tell: x.tell
                continue
              }
            }
          }
        }
        """;

    // when
    List<String> alone = cutRounds(text.formatted(""));
    List<String> behindAnEffect = cutRounds(text.formatted("task book: x.book"));

    // then
    assertEquals(List.of(), alone);
    assertEquals(List.of("'book' has had its effect"), behindAnEffect);
  }

  private static List<String> cutRounds(String text) {
    return Checker.check(FlowWarningsTest.read("a.distric", text), Sources.of("a.distric")).stream()
        .filter(it -> it.code().equals("R835"))
        .map(it -> it.message().replaceAll(".*although ([^;]*).*", "$1"))
        .toList();
  }

  private static List<String> codes(String steps) {
    String others =
        """
        workflow holds { HOLD UNDO }
        workflow keyed { key input.id  task t: x.y }
        """;
    return Checker.check(model(steps, others), Sources.of("a.distric")).stream()
        .map(Diagnostic::code)
        .toList();
  }

  private static String found(String steps, String others) {
    return Checker.check(model(steps, others), Sources.of("a.distric")).stream()
        .map(Diagnostic::code)
        .collect(Collectors.joining(" "));
  }

  private static Model model(String steps, String others) {
    String text =
        ("workflow w { defaults { auto_undo: false } " + steps + " }\n" + others)
            .replace("key input.id", "key input.id // intended: R490\n")
            .replace(
                "HOLD with { optional: true }", "task hold: shop.hold with { optional: true } FREE")
            .replace("HOLD", "task hold: shop.hold FREE")
            .replace("FREE", "undo { task free: shop.free }")
            .replace("UNDO", "on failure { compensate }")
            .replace("LOOP", "repeat r: until r.round > 3 with { max: 9 } { PAID")
            .replace("CARRY", "repeat r: until r.round > 3 with { max: 9 } { carry n: 9 then")
            .replace("PAID", "wait p: signal(\"paid\")")
            .replace("AMOUNT", "p.result.amount");
    return FlowWarningsTest.read("a.distric", text);
  }
}
