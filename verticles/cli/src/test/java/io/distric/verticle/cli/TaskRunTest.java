package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.session.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TaskRunTest {

  @ParameterizedTest
  @CsvSource({
    "'', --all",
    "--all --on a=b, --all",
    "--on web, LABEL=VALUE",
    "--on a=b --on a=c, once"
  })
  void shouldRefuseAnUnclearChoiceOfHosts(String options, String advice) {
    // given
    Console console = new Console();

    // when
    int code = console.run(("task run host.uptime " + options).strip());

    // then
    assertEquals(ExitCode.USAGE, code);
    assertTrue(console.err().lines().findFirst().orElseThrow().contains(advice), console::err);
  }

  @Test
  void shouldNameTheKeyForARepetitionIfTheOutcomeIsUnknown() {
    try (StubNode node = new StubNode()) {
      // given
      node.answers("POST /api/v1/host-runs", "half an answer");
      Console console = new Console();

      // when
      int code = console.run("task run host.uptime --all --url " + node.url());

      // then
      assertEquals(ExitCode.UNAVAILABLE, code);
      assertEquals(1, node.seen.size());
      assertTrue(console.err().contains("repeat it only with --idempotency-key "), console::err);
    }
  }
}
