package io.distric.verticle.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.catalog.CatalogServer.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The findings of the linter in the answer to a change of the catalog. */
@Tag("slow")
final class CatalogLintTest {

  private static final String TEXT =
      """
      decision fee {
        when { amount: int }
        then { points: int }
        hit first
        row 0..10 => 1
        row 10..20 => 2
        row 21 => 3
      }
      rule small { when fee.points < 5  reply { ok: true } }
      test "t" { given { amount: 50 }  expect match small }
      """;

  private final CatalogServer server = new CatalogServer(Map.of());

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldWarnOfTestsGapsAndOverlaps() {
    // when
    Reply reply = send("?dry_run=true&lint=true");

    // then
    assertEquals(List.of("R712 in 1", "R713 in 6", "R514 in 10"), findings(reply));
  }

  @Test
  void shouldReportOnlyTheItemsOfAChange() {
    // given
    assertEquals(List.of("R712 in 1", "R713 in 6"), findings(send("")));
    String text =
        """
        const UNUSED = 1
        rule never { priority 9  when n > 5 and n < 3  emit "never" }
        rule all { priority 5  stop }
        workflow w {
          wait t: 1s if input.n == 1 and input.n == 2
        }
        """;

    // when
    Reply reply = server.send("POST", "/catalog", "text/x-distric", text);

    // then: the new rule hides the stored one
    assertEquals(List.of("R708 in 1", "R701 in 2", "R704 in 3", "R701 in 5"), findings(reply, 422));
  }

  @Test
  void shouldNotReportUnusedNamesIfItReadsOnlySomeRules() {
    // given
    StringBuilder rules =
        new StringBuilder("const MAX = 1\nrule uses { when m > MAX  emit \"m\" }\n");
    for (int i = 0; i < 2_000; i++) {
      rules.append("rule r%1$d { when n == %1$d  emit \"e\" }\n".formatted(i));
    }
    assertEquals(
        List.of(), findings(server.send("POST", "/catalog", "text/x-distric", "" + rules)));
    String text = "const MAX = 2\nrule never { when n > 5 and n < 3  emit \"n\" }";

    // when
    Reply reply = server.send("POST", "/catalog", "text/x-distric", text);

    // then
    assertEquals(List.of("R701 in 2"), findings(reply, 422));
  }

  @Test
  void shouldCountTheNamesThatSchedulesAndTasksUse() {
    String text =
        """
        const DAYS = 1
        table seen key id live
        workflow w { task t: table.put { table: "seen", key: "a" } }
        schedule s "0 3 * * *" run w { days: DAYS }
        """;
    List<String> found = findings(server.send("POST", "/catalog", "text/x-distric", text));
    assertEquals(List.of(), found.stream().filter(it -> it.startsWith("R7")).toList());
  }

  @Test
  void shouldAcceptTheLintParameterOnlyForDryRuns() {
    assertEquals(400, send("?lint=true").status());
    assertEquals(404, server.send("GET", "/rules/small", "", "").status());
  }

  private Reply send(String query) {
    return server.send("POST", "/catalog" + query, "text/x-distric", TEXT);
  }

  private static List<String> findings(Reply reply) {
    return findings(reply, 200);
  }

  private static List<String> findings(Reply reply, int status) {
    assertEquals(status, reply.status(), reply.response().body());
    return reply.json().getJsonArray("diagnostics", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .map(it -> it.getString("code") + " in " + it.getInteger("line"))
        .distinct()
        .toList();
  }
}
