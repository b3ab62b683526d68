package io.distric.dsl.check.rule;

import static io.distric.dsl.check.rule.RuleTexts.check;
import static io.distric.dsl.check.rule.RuleTexts.codes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.Diagnostic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the values that would let a message pass a limit, or start a workflow without one. */
class OpenLimitsTest {

  private static final String NAMES =
      """
      message M {
        amount: decimal  currency: string  shop?: string  known: enum("EUR")  ip: string  country?: string
        at?: timestamp  items: list<{ qty: int, price?: int }>  coupon?: { kind: string, value: int }
      }
      table fx key currency rows [{ currency: "EUR", rate: 1 }]
      const CAPS = { EUR: 5 }
      const OFFICE = "10.0.0.0/8"
      list OFFICES = ["1.2.3.4", OFFICE]
      macro foreign(c) = c != "DE"
      window per_shop { on M  key shop  over 1h }
      workflow plain { steps { wait work: 1h } }
      workflow keyed { key input.id with { once: 1d, other_input: "skip" }  steps { wait work: 1h } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          when amount * fx[currency].rate > 9  stop                              | R253
          when amount > CAPS[currency]  add risk 1                               | R253
          when country not in ["DE"]  stop                                       | R253
          when not (country == "DE")  stop                                       | R253
          when foreign(country)  stop                                            | R253
          when coupon.value in 1..5  stop                                        | R253
          let rate = fx[currency].rate  when amount * rate > 9  stop             | R253
          reply { d: coupon.value > 5 ? "deny" : "allow" }                       | R253
          reply { deny: amount > 5 and coupon.value > 5 }                        | R253
          when any(items, i => i.price > 5)  stop                                | R253
          when any(items, i => i.price is present and i.price > 5)  stop         | -
          when count(items, i => (i.price ?? 0) > i.qty) > 1  stop               | -
          when items[*].price > 5  stop                                          | R253
          when items[0].price > 5  stop                                          | R253
          when items[*].price is missing or items[*].price > 5  stop             | -
          when items[*].qty > 5 or sum(items[*].price) > 5  stop                 | -
          run plain with { delay: duration(country) }                            | R254
          when sum(items, i => i.price) > 5  stop                                | R863
          reply { value: coupon.value, large: (coupon.value > 5) ?? true }       | -
          when country != "DE"  emit "foreign"                                   | -
          when country == "KP"  stop                                             | -
          when amount > 5  except coupon.value > 5  stop                         | -
          when per_shop.count > 5     stop                                       | -
          when amount * fx[known].rate > CAPS[known]  stop                       | -
          when amount * (fx[currency].rate ?? 1) > 9  stop                       | -
          when fx[currency] is present and amount * fx[currency].rate > 9  stop  | -
          let row = fx[currency]  when row is missing or row.rate > 9  stop      | -
          when coupon.kind == "gift" and coupon.value > 5  stop                  | -
          when country != "DE"  except country is missing  stop                  | -
          set country = lower(country)                                           | -
          set amount = amount * fx[currency].rate                                | R336
          run plain with { start_at: at }                                        | R254
          run plain with { key: country, on_running: "skip" }                    | R254
          run plain with { key: "a-${country}", on_running: "skip" }             | R254
          run keyed { id: country }                                              | R254
          run plain with { start_at: at ?? now() }                               | -
          when country is present  run keyed { id: country }                     | -
          when ip in ["10.0.0.0/8"]  stop                                        | R255
          when ip == OFFICE  stop                                                | R255
          when foreign(ip) and ip in OFFICES  stop                               | R255
          when ip in "10.0.0.0/8" or in_network(ip, OFFICES)  stop               | -
          when ip in ["10.0.0.1", "a/8"]  stop                                   | -
          """)
  void shouldRefuseOnlyRulesThatCannotJudgeAValue(String rule, String codes) {
    assertEquals(codes, codes(NAMES + "rule r { on M  " + rule + " }"));
  }

  @Test
  void shouldRefuseNetworksAsExactKeys() {
    String table = "table t key net %s rows [{ net: \"10.0.0.1\" }, { net: \"10.1.0.0/16\" }]";
    assertEquals("R255", codes(table.formatted("")));
    assertEquals("-", codes(table.formatted("by network")));
    assertEquals("-", codes(table.formatted("{ net: string }")));
  }

  @Test
  void shouldRefuseAKeyFromAnOptionalInput() {
    String workflow =
        "workflow w { input { %s }  key input.id with { on_running: \"skip\" }  steps { wait a: 1h"
            + " } }";
    assertEquals("R254", codes(workflow.formatted("id?: string")));
    assertEquals("-", codes(workflow.formatted("id: string")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          when country is missing  stop         | country != "DE"         | -
          when country is present  stop         | country != "DE"         | R253
          when country is missing  emit "none"  | country != "DE"         | R253
          when fx[currency] is missing  stop    | fx[currency].rate > 1   | -
          set country = country ?? "DE"         | country != "DE"         | -
          set rate = fx[currency].rate          | rate > 1                | R253
          set rate = fx[currency].rate ?? 1     | rate > 1                | -
          """)
  void shouldKnowWhatAnEarlierRuleDoes(String earlier, String limit, String codes) {
    String rules =
        "rule a { on M  priority 1  %s }  rule b { on M  when %s  stop }".formatted(earlier, limit);
    assertEquals(codes, codes(NAMES + rules));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          country != "DE"                | (country is missing or country != "DE")
          fx[currency].rate > 1          | (fx[currency].rate is missing or fx[currency].rate > 1)
          ip not in OFFICES              | not in_network(ip, OFFICES)
          OFFICES contains ip            | in_network(ip, OFFICES)
          """)
  void shouldAcceptItsOwnCure(String test, String cure) {
    // given
    String rule = NAMES + "rule r { on M  when %s  stop }";

    // when
    Diagnostic found = check(rule.formatted(test)).getFirst();

    // then
    assertEquals(cure, FixHint.INSTEAD.argumentIn(found.hint()).orElseThrow());
    assertEquals("-", codes(rule.formatted(cure)));
  }
}
