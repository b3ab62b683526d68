package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for authors, on a workflow with {@code steps}. */
final class WrittenStepsTest {

  private static final String ORDER =
      """
      message Placed match type == "placed" { id: string  amount: decimal }
      message Shipped match type == "shipped" { id: string }

      rule placed { on Placed  when amount > 0  run order { id: id, amount: amount } }
      rule shipped { on Shipped  signal order.shipped with { key: id, keep: 1h } }

      workflow order {
        input { id: string  amount: decimal }
        key input.id with { once: 30d }
        allow { start: [] }
        steps {
          if input.amount > 5000 {
            wait review: approval("reviewed") with {
              roles: ["finance"], show: { amount: input.amount }, payload: { ok: "boolean" }, timeout: 1d
            }
            if not review.result.ok {
              finish refused: { outcome: "refused" }
            }
          }
          task charge: bank.charge { order: input.id, amount: input.amount } undo {
            task refund: bank.refund { order: input.id }
          }
          wait shipping: signal("shipped") with { timeout: 3d } on timeout {
            task remind: shop.remind { order: input.id } with { optional: true }
            wait late: signal("shipped") with { timeout: 4d }
          }
        }
      }
      """;

  private final Console console = new Console();
  @TempDir Path folder;

  @Test
  void shouldFindNothingInAnOrderWithoutFurtherPrecautions() throws IOException {
    int code = console.run("check --pedantic -f " + order());

    assertEquals(0, code, console.err());
    assertTrue(console.out().contains("0 errors, 0 warnings"), console.out());
  }

  @Test
  void shouldExplainTheBlocksAsTheyWereWritten() throws IOException {
    int code = console.run("explain --workflow order -f " + order());

    assertEquals(0, code, console.err());
    assertEquals(
        """
        if input.amount > 5000:
          review runs
          if not review.result.ok:
            refused runs
        charge runs
        shipping runs
          point of no return: after its signal, only a 'fail' or a cancellation undoes charge
        on timeout:
          remind runs
          late runs
            point of no return: after its signal, only a 'fail' or a cancellation undoes charge
        """,
        console.out().replaceAll(" +(only|also) if .*\\n", ""));
  }

  private Path order() throws IOException {
    return Files.writeString(folder.resolve("order.distric"), ORDER);
  }
}
