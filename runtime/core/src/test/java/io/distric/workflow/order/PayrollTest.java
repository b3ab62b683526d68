package io.distric.workflow.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A workflow with {@code on refusal}, {@code keep_going} and {@code other_input} together. */
final class PayrollTest {

  private static final String PAYROLL =
      """
      workflow main {
        input { month: string  people: list<{ id: string, iban: string, amount: decimal }> }
        key input.month with { once: 60d, other_input: "fail" }
        steps {
          foreach each: person in input.people with { keep_going: 20 } {
            task pay: bank.transfer { to: person.iban, amount: person.amount } on refusal {
              task tell: hr.tell { person: person.id, why: pay.error.code }
              continue
            }
          }
        }
      }
      """;

  private static final String INPUT =
      """
      {'month':'may','people':[{'id':'ann','iban':'A','amount':1},{'id':'bob','iban':'B','amount':2},
      {'id':'cy','iban':'C','amount':3},{'id':'di','iban':'D','amount':4}]}
      """;

  private final TestWorld world = new TestWorld(PAYROLL);

  @Test
  void shouldPayTheOthersAndLeaveOneDeadLetter() {
    // when
    startWithARefusalAndADoubt();

    // then
    assertEquals(List.of("tell ann closed", "pay C 3", "pay D 4"), world.effects);
    assertEquals("failed http_504", world.status());
    assertTrue(world.error().startsWith("1 of 4 elements of 'each' failed: 1 ("), world.error());
  }

  @Test
  void shouldPayOnlyTheMissingPersonAtARetry() {
    // given
    startWithARefusalAndADoubt();
    String key = world.keys.get("pay B 2");
    world.requests.clear();

    // when
    world.repairAndRetry(null);

    // then
    assertEquals(List.of("pay B 2"), world.requests);
    assertEquals(key, world.keys.get("pay B 2"));
    assertEquals("completed", world.status());
  }

  private void startWithARefusalAndADoubt() {
    world.failing.put("pay A 1", "closed");
    world.failing.put("pay B 2", "http_504");
    world.start(INPUT);
  }
}
