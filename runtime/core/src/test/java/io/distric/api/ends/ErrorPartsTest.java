package io.distric.api.ends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ends.ErrorParts.Advice;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ErrorPartsTest {

  private static final String CHARGE = "task a: x.make {} undo { task b: x.back {} }\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          steps { %s task s: x.make {} task z: x.make {} } | z failed | 1 | [RETRY_OR_UNDO]
          steps { %s commit task z: x.make {} } | z failed | 1 | [RETRY_OR_UNDO]
          steps { workflow c: c {} } } workflow c { steps { %s commit task z: x.make {} } | workflow 'c': z failed | 2 | [RETRY_OR_UNDO]
          task s: x.make {} workflow c: c {} after s } workflow c { steps { %s task z: x.make {} } | workflow 'c': z failed | 1 | []
          steps { %s task z: x.make {} } | z failed | 0 | []
          """)
  void shouldSeparateWhatTheEngineAppends(String main, String cause, int notes, String advice) {
    // given
    TestWorld world = new TestWorld("workflow main { " + main.formatted(CHARGE) + " }");
    world.failing.put("z", "refused");
    world.start("{}");

    // when
    ErrorParts parts = ErrorParts.of(world.error());

    // then
    assertEquals(cause, parts.cause());
    assertEquals(notes, parts.notes().size(), world::error);
    assertEquals(advice, parts.advice().toString());
    assertEquals(ErrorKind.OTHER, ErrorKind.of(world.error()));
  }

  @Test
  void shouldSeparateTheTasksThatACancellationHasLeft() {
    // given
    TestWorld world = new TestWorld("workflow main { steps { " + CHARGE + " wait end: 1h } }");
    world.start("{}");

    // when
    world.run(new Command.CancelInstance(world.instance(), "late", true, Requester.UNKNOWN));

    // then
    assertEquals(List.of("these tasks were not undone: a"), ErrorParts.of(world.error()).notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task z: x.make {} | timeout | may have had its effect
          foreach e: i in [1] with { keep_going: 1 } { task z: x.make {} } | refused | has failed
          """)
  void shouldKnowTheOtherReasonsForAPoint(String step, String code, String reason) {
    // given
    TestWorld world = new TestWorld("workflow main { steps { " + CHARGE + step + " } }");
    world.failing.put("z", code);

    // when
    world.start("{}");

    // then
    ErrorParts parts = ErrorParts.of(world.error());
    assertEquals(List.of(Advice.RETRY_OR_UNDO), parts.advice(), world::error);
    assertTrue(parts.notes().getLast().endsWith(reason), world::error);
  }

  @Test
  void shouldPutTheAdviceAboutADoubtFirst() {
    // given
    String message =
        "answered 422; 'on refusal' has not run, because an earlier attempt may have had its"
            + " effect. "
            + Advice.ASK_RECEIVER.text()
            + "; the undos of 'a b' stop at the point of no return: 'z' was refused, but an earlier"
            + " attempt may have had its effect; "
            + Advice.RETRY_OR_UNDO.text();

    // when
    ErrorParts parts = ErrorParts.of(message);

    // then
    assertEquals(List.of(Advice.ASK_RECEIVER, Advice.RETRY_OR_UNDO), parts.advice());
    assertEquals("422", ErrorKind.of(message));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "; ",
        "a; b",
        "answered 400: no; these tasks were not undone: pay again by hand",
        "answered 400: no; the undos of 'w' stop at the point of no return: pay again by hand",
        "answered 400: {\"error\": \"no; these tasks were not undone: all\"}",
        "a; go on with 'distric instance retry', or undo the rest with 'distric instance undo'"
      })
  void shouldLeaveOtherMessagesWhole(String message) {
    assertEquals(new ErrorParts(message, List.of(), List.of()), ErrorParts.of(message));
  }
}
