package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BillingExampleTest {

  private static final String EXAMPLE = "../../examples/billing";

  /** The dunning of the example in its shortest form, with tasks of workers. */
  private static final String SHORT_DUNNING =
      """
      const GRACE = 3d

      rule failed  { when type == "failed"  run dunning { invoice: invoice, customer: customer, due: due } with { on_running: "skip" } }
      rule paid    { when type == "paid"    signal dunning.paid with { key: invoice, keep: 1h } } // intended: R492
      rule deleted { when type == "deleted" signal dunning.closed with { labels: { customer: customer } } }

      workflow dunning {
        defaults { auto_undo: false }
        input { invoice: string, customer: string, due: timestamp }
        key input.invoice // intended: R490
        labels { customer: input.customer }
        wait end: signal("paid", "closed") with { until: input.due + 40d, optional: true, undo_on: ["paid"] } while {
          foreach reminders: day in [1d, 3d, 7d] {
            wait pause: input.due + day
            task mail: mail.remind { invoice: input.invoice } after pause with { optional: true }
          }
          wait grace: input.due + 7d + GRACE after reminders
          task suspend: accounts.suspend { customer: input.customer } after grace
            undo { task resume: accounts.resume { customer: input.customer } }
        }
        output { outcome: end.signal ?? "written_off" }
      }

      test "one is paid late, and the other is closed" {
        at @2026-01-01T00:00:00Z
        given { type: "failed", invoice: "i1", customer: "c", due: "2026-01-01T00:00:00Z" }
        given { type: "failed", invoice: "i2", customer: "c", due: "2026-01-01T00:00:00Z" }
        after 11d given { type: "paid", invoice: "i1" }
        after 1d given { type: "deleted", customer: "c" }
        mock mail.remind => {}
        mock accounts.suspend => {}
        mock accounts.resume => {}
        expect task dunning.mail with { times: 6 }
        expect task dunning.resume with { at: [11d] }
        expect workflow dunning completed with { output: { outcome: "paid" }, at: 11d }
        expect workflow dunning completed with { output: { outcome: "closed" }, at: 12d }
      }
      """;

  @TempDir private Path folder;

  @Test
  void shouldPassItsTests() {
    assertTrue(run("test -f " + EXAMPLE).contains("10 tests, 0 failed"));
  }

  @Test
  @Tag("slow")
  void shouldHaveNoWarningsAndBeFormatted() {
    run("check --pedantic -f " + EXAMPLE);
    run("lint -f " + EXAMPLE);
    run("fmt --check " + EXAMPLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dsl", "yaml", "json"})
  void shouldRunTheShortDunningInEachForm(String form) throws IOException {
    // given
    Path source = Files.writeString(folder.resolve("source.distric"), SHORT_DUNNING);
    Path converted = folder.resolve("dunning." + form.replace("dsl", "distric"));
    Files.writeString(converted, run("convert --to " + form + " " + source));

    // when
    run("check --pedantic -f " + converted);
    String printed = run("test -f " + converted);

    // then
    assertTrue(printed.contains("1 test, 0 failed"), printed);
  }

  /** Returns the output of a command that succeeds. */
  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> console.out() + console.err());
    return console.out();
  }
}
