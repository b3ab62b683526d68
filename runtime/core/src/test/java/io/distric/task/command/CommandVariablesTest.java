package io.distric.task.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.task.command.CommandVariables.UnfitException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CommandVariablesTest {

  @Test
  void shouldRefuseATextThatTheLocaleOfTheWorkerWouldChange() throws UnfitException {
    // given
    Map<String, Object> input = Map.of("city", "Köln");

    // when
    UnfitException refusal =
        assertThrows(UnfitException.class, () -> CommandVariables.ofInput(input, US_ASCII));

    // then
    assertTrue(
        String.valueOf(refusal.getMessage()).contains("LC_ALL=C.UTF-8"), refusal::getMessage);
    assertEquals(Map.of("DISTRIC_INPUT_CITY", "Köln"), CommandVariables.ofInput(input, UTF_8));
  }
}
