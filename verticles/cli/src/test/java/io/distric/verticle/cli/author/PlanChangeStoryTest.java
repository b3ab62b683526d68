package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks and tests a workflow with a charge, a lookup that only reads, and an approval. */
final class PlanChangeStoryTest {

  private static final String WORKFLOW =
      """
      workflow change {
        input { id: string }
        key input.id with { once: 30d }
        steps {
          task charge: bank.charge undo { task refund: bank.refund }
          task look: crm.plan with { read_only: true }
          wait sign: approval("signed") with { roles: ["a"], payload: { ok: "boolean" }, timeout: 1d }
          if not sign.result.ok { fail no: "no" }
          task set: crm.set
        }
      }
      """;

  private final Console console = new Console();

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read_only: true } | read_only: true, optional: true } if look.status == "failed" { fail lost: "lost" } | 0 | ''
          read_only: true | read_only: 1 | 1 | true or false
          bank.charge | bank.charge with { read_only: true } | 1 | has an undo, so it cannot be read_only
          bank.refund | bank.refund with { read_only: true } | 1 | read_only
          steps { | defaults { read_only: true } steps { | 1 | read_only
          if not sign.result.ok { fail no: "no" } | '' | 1 | error R527
          if not sign.result.ok { fail no: "no" } | if sign.result.ok { task tell: crm.note } else { fail no: "no" } | 0 | ''
          """)
  void shouldCheck(String old, String changed, int exitCode, String output) throws IOException {
    expect("check --pedantic", WORKFLOW.replace(old, changed), exitCode, output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mock crm.plan => error "timeout" expect task change.look with { effects: 0 } | 0 | 0 failed
          after 2d given signal change.signed { ok: true } with { refused: true } | 0 | 0 failed
          after 2d given signal change.signed { ok: true } with { key: "a", refused: true } | 0 | 0 failed
          after 2d given signal change.signed { ok: true } with { key: "b", refused: true } | 1 | found no open instance
          after 2d given signal change.signed { ok: true } | 1 | ended as compensated. To expect this
          after 2d given retry change mock signed => error "timeout" | 1 | no failed instance of workflow 'change'; one has ended as compensated
          """)
  void shouldRefundAfterTheTimeOutAndTakeNoLateRequest(String clauses, int exitCode, String output)
      throws IOException {
    String story =
        """
        test "nobody signs" {
          given workflow change { id: "a" }
          %s
          mock bank.charge => {}
          mock bank.refund => {}
          mock crm.plan => {}
          expect task change.refund with { after: 23h }
          expect workflow change compensated
        }
        """
            .formatted(clauses);
    expect("test", WORKFLOW + story, exitCode, output);
  }

  private void expect(String command, String text, int exitCode, String output) throws IOException {
    int found = console.run(command + " -f " + Files.writeString(dir.resolve("a.distric"), text));
    String printed = console.out() + console.err();
    assertEquals(exitCode, found, printed);
    assertTrue(printed.contains(output), printed);
  }
}
