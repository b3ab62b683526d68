package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.workflow.decide.MoveRig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The business key in the effects of a move. */
final class MovedKeysTest {
  private static final String MAIN = "workflow main { %s  wait w: signal(\"paid\") }";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          key input.cart | key input.number | key keeps the key 'c', where a new instance would get the key 'n'
          key input.cart | ""               | key keeps the key 'c', where a new instance would get no key
          ""             | key input.cart   | key keeps no key, where a new instance would get the key 'c'
          key input.cart | key input.same   | ""
          """)
  void shouldReportAKeyThatTheNewVersionWouldChange(String before, String after, String expected) {
    // given
    MoveRig rig = new MoveRig(MAIN.formatted(before), "{'cart':'c','number':'n','same':'c'}");

    // when
    String effects = rig.move(MAIN.formatted(after));

    // then
    assertEquals(expected, effects);
  }
}
