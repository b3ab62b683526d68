package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of rule authors for workflows with loops, waits and child workflows. */
final class NestedTrialsTest {

  private static final String RULES =
      """
      rule order { run order { items: items } }
      workflow order {
        input { items: list<{ sku: string }> }
        foreach each_item: item in input.items with { parallel: 8 } {
          task stock: shop.stock { sku: item.sku }
        }
        workflow paid: payment { count: length(input.items) } after each_item
        wait answer: signal("approved") after paid with { timeout: 4h, optional: true }
        switch verdict: answer.status after answer {
          case "completed" { task send: bank.send { by: answer.sender } }
          else             { task drop: bank.drop }
        }
        repeat settle: until poll.result.done after verdict with { every: 10s, max: 30 } {
          task poll: bank.status
        }
        output { first: each_item.result[0].stock.left, ok: answer.result.ok, done: poll.result.done }
      }
      workflow payment {
        input { count: int }
        task pay: bank.pay { count: input.count }
        wait receipt: signal("receipt") after pay
      }
      test "it" {
        given { items: [{ sku: "a" }, { sku: "b" }] }
      """;

  private static final String MOCKS =
      """
      mock shop.stock => { left: 7 }
      mock bank.status => { done: false }
      mock bank.status => { done: true }
      mock payment.pay => {}
      mock payment.receipt => {}
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  private String run(int exit, String clauses) throws IOException {
    Files.writeString(folder.resolve("rules.distric"), RULES + clauses + "\n}\n");
    assertEquals(exit, console.run("test -f " + folder), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  @Test
  void shouldSendTheSignalOfAMock() throws IOException {
    run(
        0,
        MOCKS
            + """
            mock approved => { ok: true }
            mock bank.send => {}
            expect workflow order completed with {
              output: { first: 7, ok: true, done: true },
              ran: ["each_item", "stock", "payment.pay", "answer", "send", "poll"], not_run: ["drop"] }
            """);
  }

  @Test
  void shouldLetASignalTimeOut() throws IOException {
    run(
        0,
        MOCKS
            + """
            mock order.answer => error "timeout"
            mock bank.drop => {}
            expect workflow order completed with { ran: ["drop"], not_run: ["send"] }
            """);
    String endless =
        run(
            1,
            """
            mock shop.stock => {}
            mock bank.pay => {}
            mock receipt => error "timeout"
            expect workflow order completed
            """);
    assertTrue(endless.contains("'receipt' cannot time out, because it has no timeout"), endless);
  }

  @Test
  void shouldNameTheMissingMockOfASignal() throws IOException {
    // when
    String output = run(1, MOCKS + "expect workflow order completed");

    // then
    assertTrue(
        output.contains(
            "'answer' waits for the signal 'approved', which has no mock; add mock approved"),
        output);
  }
}
