package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills windows and resets keys with the command line. */
final class WindowFillsTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" { type: string, card: string, amount: int }
      window per_card { on Payment  key card  over 1d  sum spent: amount }
      rule hide { on Payment  priority 2  remove pin }
      rule seen { on Payment  reply { spent: per_card.spent } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldFillFromAFileReplaceTheFillAndResetAKey() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "ingest.validation", "strict")) {
      // given
      apply(node, RULES);
      node.send(payment("4111-secret", 1).encode());
      assertTrue(run(node, 0, "window list").matches("(?s).*per_card +no +20.*"));
      List<String> lines = new ArrayList<>();
      for (int i = 0; i < 5000; i++) {
        lines.add(past("c" + i % 100, 1, 1));
      }
      lines.addAll(
          List.of(past("4111-secret", 10, 2), past("4111-secret", 100, 30), past("c1", "x", 1)));
      lines.add(past("4111-secret", 1000, -1));
      String fill = "window fill per_card --time-field at -m " + dir.resolve("past.jsonl");
      Files.write(dir.resolve("past.jsonl"), lines);

      // when
      run(node, 0, fill);
      String second = run(node, 0, fill);

      // then
      assertTrue(second.contains("with 5002 messages"), second);
      assertTrue(second.contains("1 of 5004 messages, which are from the time since"), second);
      assertTrue(second.contains("1 of 5004 messages violate their schema"), second);
      assertEquals("count: 2\nspent: 11\n", run(node, 0, "window show per_card 4111-secret"));
      assertTrue(node.send(payment("c1", 1).encode()).body().contains("\"spent\":51"));
      Files.writeString(dir.resolve("past.jsonl"), past("c1", 1, 1) + "\n{}\n");
      assertTrue(run(node, 2, fill).contains("line 2"));
      assertTrue(run(node, 0, "window reset per_card 4111").contains("had no messages"));
      assertTrue(run(node, 0, "window reset per_card 4111-secret").contains("forgotten 2 mess"));
      assertEquals(
          "{\"forgotten\":0,\"window\":\"per_card\"}\n",
          run(node, 0, "window reset per_card 4111-secret -o json"));
      assertEquals("count: 0\nspent: 0\n", run(node, 0, "window show per_card 4111-secret"));
      assertEquals("count: 51\nspent: 51\n", run(node, 0, "window show per_card c1"));
      String audit = node.get("/api/v1/audit").body();
      assertTrue(audit.contains("done: reset a key of window per_card"), audit);
      assertTrue(audit.contains("done: fill window per_card with messages since 20"), audit);
      assertFalse(audit.contains("4111-secret"), audit);
    }
  }

  @Test
  void shouldReportViolationsAndKeepAGoodFillIfTheNextOneIsUseless() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "ingest.validation", "flag")) {
      // given
      apply(node, RULES + "// intended: R320\nwindow pans { on Payment  key pan  over 1d }");
      Path file = dir.resolve("past.jsonl");
      String fill = "window fill per_card --time-field at -m " + file;
      Files.write(file, List.of(past("a", 10, 2), past("a", "10", 1)));
      assertTrue(run(node, 0, fill).contains("1 of 2 messages violate their schema"));
      String windows = run(node, 0, "window list");

      // when
      String noKey = run(node, 5, fill.replace("per_card", "pans"));
      Files.write(file, List.of(past("a", "10", 30), past("a", "10", 1)));
      String invalid = run(node, 5, fill);
      Files.write(file, List.of(past("a", 10, 30).replace("payment", "refund")));
      String otherType = run(node, 5, fill);

      // then
      assertTrue(noKey.contains("2 of 2 messages, which have no key"), noKey);
      assertTrue(invalid.contains("unchanged, because all messages violate"), invalid);
      assertTrue(otherType.contains("unchanged, because no message of"), otherType);
      assertTrue(run(node, 0, "window show per_card a").startsWith("count: 2\nspent: 10\n"));
      assertEquals(windows, run(node, 0, "window list"));
    }
  }

  @Test
  void shouldReportStoredViolationsButNotFieldsThatRulesRemoved() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "ingest.validation", "flag")) {
      // given
      String rules = RULES.replace("amount: int", "amount: int, pin: int");
      apply(node, rules);
      node.send(payment("a", 1).put("pin", 7).encode());
      node.send(payment("a", "10").put("pin", 7).encode());
      apply(node, rules + "window weekly { on Payment  key card  over 7d }");

      // when
      String output = run(node, 0, "window fill weekly --since 8d");

      // then
      assertTrue(output.contains("1 of 2 messages violate their schema"), output);
    }
  }

  @Test
  void shouldFillFromStoredMessagesUnlessTheyLackAField() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "")) {
      // given
      apply(node, RULES);
      node.send(payment("a", 1).put("pin", 7).encode());
      node.send(payment("a", 10).encode());
      apply(
          node,
          RULES
              + "window weekly { on Payment  key card  over 7d  sum spent: amount }\n"
              + "// intended: R320\nwindow pins { on Payment  key pin  over 7d }");
      node.send(payment("a", 100).encode());

      // when
      String output = run(node, 0, "window fill weekly --since 8d");

      // then
      assertTrue(output.contains("with 2 messages"), output);
      assertFalse(output.contains("uncount"), output);
      assertEquals("count: 3\nspent: 111\n", run(node, 0, "window show weekly a"));
      assertTrue(run(node, 1, "window fill pins --since 8d").contains("original value of /pin"));
      assertTrue(run(node, 4, "window fill weakly --since 8d").contains("mean weekly"));
    }
  }

  @Test
  void shouldNotCountALateMessageTwiceInAWindowWithItsOwnTime() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "")) {
      // given
      apply(
          node,
          """
          window usual { key card  over 30d  time at  late 5h  stddev spread: amount }
          rule high { priority 1  when amount > 99  reply { n: usual.count_before }  uncount usual }
          """);
      String late = past("a", 30, 2);
      node.send(late);
      Path file = dir.resolve("past.jsonl");
      Files.write(file, List.of(late, past("a", 10, 48), past("a", 20, 3)));

      // when
      String output = run(node, 0, "window fill usual --time-field at -m " + file);

      // then
      assertTrue(output.contains("with 2 messages"), output);
      assertTrue(output.contains("a rule uncounts window 'usual'"), output);
      String lateTime = new JsonObject(late).getString("at");
      Instant afterGap = Instant.ofEpochMilli(Instant.parse(lateTime).toEpochMilli() + 1);
      assertTrue(output.contains("it is complete since " + afterGap), output);
      assertTrue(node.send(past("a", 100, 0)).body().contains("\"n\":3"));
      String values = run(node, 0, "window show usual a");
      assertTrue(
          values.startsWith("count: 3\nspread: 10\ndistric: note: the window is complete"), values);
    }
  }

  @Test
  void shouldRefuseAPeriodWhoseMessagesAreNotKept() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "journal.retention", "1s")) {
      // given
      apply(node, RULES);
      for (int i = 0; i < 20; i++) {
        node.send(payment("a", i).encode());
      }
      LocalCluster.await(
          "messages are deleted", () -> run(node, 0, "message export").contains("were deleted"));
      run(node, 1, "message export --since 1h");

      // when
      String output = run(node, 2, "window fill per_card --since 1h");

      // then
      assertTrue(output.contains("do not reach back"), output);
    }
  }

  @Test
  void shouldGiveAWindowTheSendersOfPastAndNewMessages() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "")) {
      // given
      String send =
          "rule go { when go is present  run w }  workflow w { task t: message.send { message: {"
              + " type: \"payment\", card: \"a\", amount: 1 } } }\n";
      String own = "window own { on Payment  key card  where from_workflow()  over 1d }\n";
      apply(node, RULES + send + own);
      node.result("{\"go\": 1}");
      node.send(payment("a", 1).encode());
      Path file = Files.write(dir.resolve("past.jsonl"), List.of(past("a", 1, 1), past("a", 1, 2)));
      String fill = "window fill own --time-field at -m " + file;

      // when
      Console unknown = new Console();
      unknown.run(fill + " --url " + node.node().url());
      run(node, 0, fill + " --from-workflow");
      apply(node, RULES + send + own + own.replace("own", "later"));
      LocalCluster.await(
          "the stored message counts",
          () ->
              new Console().run("window fill later --since 1h --url " + node.node().url()) == 0
                  && run(node, 0, "window show later a").startsWith("count: 1\n"));

      // then
      assertTrue(unknown.err().contains("has no sender, but window 'own' asks"), unknown::err);
      assertTrue(run(node, 0, "window show own a").startsWith("count: 3\n"));
    }
  }

  private void apply(LocalNode node, String rules) throws Exception {
    run(node, 0, "apply -f " + Files.writeString(dir.resolve("applied.distric"), rules));
  }

  private static JsonObject payment(String card, Object amount) {
    return JsonObject.of("type", "payment", "card", card, "amount", amount);
  }

  private static String past(String card, Object amount, int hoursAgo) {
    Instant at = Instant.now().minus(Duration.ofHours(hoursAgo));
    return payment(card, amount).put("at", at.toString()).encode();
  }

  private static String run(LocalNode at, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + at.node().url());
    assertEquals(code, exit, console::err);
    return console.out() + console.err();
  }
}
