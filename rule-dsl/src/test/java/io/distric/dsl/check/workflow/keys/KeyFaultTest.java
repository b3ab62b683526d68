package io.distric.dsl.check.workflow.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a workflow, its caller, a wrong part of either, and its correction. */
final class KeyFaultTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R490 | %s steps { WAIT } | '' | key input.id | ONCE
          R490 | key input.id %s | '' | steps { WAIT } | with { once: 1d } WAIT
          R490 | %s WAIT | '' | key input.id | ONCE
          R490 | WAIT | RUN with { key: id %s } } | '' | , on_running: "wait"
          R490 | steps { WAIT } | RUN with { key: id %s } } | '' | , on_running: "wait"
          R491 | key input.id with { once: 1d %s } WAIT | '' | , on_running: "skip" | ''
          R491 | key input.id with { %s, other_input: "fail" } WAIT | '' | on_running: "skip" | once: 1d
          R491 | %s WAIT | RUN with { on_running: "wait" } } | ONCE | SKIP
          R491 | %s WAIT | RUN with { cooldown: 1h } } | ONCE | SKIP
          R491 | ONCE WAIT | RUN with { %s } } | key: id, batch: { quiet: 1m } | delay: 1m
          R491 | SKIP WAIT | RUN with { parallel: 2 %s } } | '' | , on_running: "skip"
          R491 | %s WAIT | SEND, start: { id: id } } } | ONCE | SKIP
          R491 | ONCE WAIT | schedule s "0 3 * * *" run w { id: schedule } %s | with { overlap: "skip" } | ''
          R491 | ONCE WAIT | workflow p { workflow c: w { id: input.id } %s } | '' | with { detached: true }
          R491 | %s WAIT | workflow p { workflow c: w { id: input.id } with { detached: true, on_running: "fail" } } | ONCE | SKIP
          R492 | %s steps { WAIT } | SEND, keep: 1h } } | SKIP | ONCE
          R492 | SKIP steps { WAIT %s } | SEND, keep: 1h } } | '' | with { where: a.result.id == input.id }
          R492 | SKIP steps { %s } | SEND } } | ASK } | WAIT
          R492 | SKIP ASK %s } | SEND } } | '' | , where: a.result.id == input.id
          R492 | %s ASK } | SEND } } | SKIP | ONCE
          R492 | %s wait a: signal("ok") with { roles: ["bank"], payload: { id: "string" } } | SEND } } | SKIP | ONCE
          R492 | %s WAIT | SEND, keep: 1h } } | SKIP | ONCE
          """)
  void shouldReportAKeyThatIsTakenForAnInstance(
      String code, String workflow, String caller, String wrong, String right) {
    String text = "workflow w { " + workflow + " }\n" + caller;

    List<String> found = codes(text.replace("%s", wrong));

    assertEquals(List.of(code), found.stream().filter(it -> it.matches("R49.")).toList());
    assertEquals(List.of(), codes(text.replace("%s", right)));
  }

  private static List<String> codes(String sketch) {
    String text =
        ("message M match type == \"m\" { id: string }\n" + sketch)
            .replace("ONCE", "key input.id with { once: 30d }")
            .replace("SKIP", "key input.id with { on_running: \"skip\" }")
            .replace("WAIT", "wait a: signal(\"ok\")")
            .replace(
                "ASK",
                "wait a: approval(\"ok\") with { roles: [\"finance\"], payload: { id: \"string\" }")
            .replace("RUN", "rule r { on M  run w { id: id }")
            .replace("SEND", "rule s { on M  signal w.ok { id: id } with { key: id");
    var read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return Checker.check(read.model(), Sources.of("a.distric")).stream()
        .map(Diagnostic::code)
        .toList();
  }
}
