package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SuccessorsTest {

  @Test
  void shouldNotTakeAnIdThatBeginsWithANumberForARound() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task `20270104120000 hold`: x.y undo { task back: x.y }
              task pay: x.y after `20270104120000 hold`
              on failure { compensate  task tell: x.y }
            }
            """);
    world.failing.put("pay", "declined");

    // when
    world.start("{}");

    // then
    assertEquals("compensated declined", world.status());
    assertEquals(List.of("20270104120000 hold", "pay", "back", "tell"), world.requests);
  }
}
