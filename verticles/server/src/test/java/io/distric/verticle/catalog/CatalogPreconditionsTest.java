package io.distric.verticle.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.catalog.CatalogServer.Reply;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional requests, dry runs and warnings of catalog routes. */
@Tag("slow")
class CatalogPreconditionsTest {

  private static final String JSON = "application/json";

  private final CatalogServer server = new CatalogServer(Map.of());

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldRefuseAnOldIfMatchAfterARuleWasDeletedAndCreatedAgain() {
    // given
    Reply first = server.send("POST", "/rules", JSON, rule("a", 1));
    server.send("DELETE", "/rules/a", "", "");
    Reply second = server.send("POST", "/rules", JSON, rule("a", 2));

    // when
    Reply put =
        server.send("PUT", "/rules/a", JSON, rule("a", 3), "If-Match", first.header("ETag"));

    // then
    assertEquals("\"1\"", first.header("ETag"));
    assertEquals("\"2\"", second.header("ETag"));
    assertEquals(412, put.status(), put.response().body());
    assertEquals(2, server.get("/rules/a").json().getInteger("priority"));
  }

  @ParameterizedTest
  @CsvSource({
    "/catalog, '{\"rules\":[]}'",
    "/catalog/rollback, '{\"to\":1}'",
  })
  void shouldCompareIfMatchWithTheCatalogVersion(String path, String body) {
    // given
    server.send("POST", "/rules", JSON, rule("a", 1));
    server.send("POST", "/rules", JSON, rule("b", 1));

    // then
    assertEquals(412, server.send("POST", path, JSON, body, "If-Match", "\"1\"").status());
    assertEquals(412, server.send("POST", path + "?if_version=1", JSON, body).status());
    assertEquals(400, server.send("POST", path, JSON, body, "If-Match", "x").status());
    String both = path + "?if_version=1";
    assertEquals(400, server.send("POST", both, JSON, body, "If-Match", "\"2\"").status());
    assertEquals(200, server.send("GET", "/rules/b", "", "").status());
    assertEquals(200, server.send("POST", path, JSON, body, "If-Match", "\"2\"").status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "{'rollback': 1}",
        "{'reason': ' ', 'rollback': 1}",
        "{'reason': null, 'rollback': 1}",
        "{'reason': 'a', 'rollback': null}",
        "{'reason': 'a', 'disable': null}",
        "{'reason': 'a', 'disable': [null]}",
        "{'reason': 'a', 'disable': ['a'], 'rollback': 1}"
      })
  void shouldRefuseAnIncompleteEmergency(String body) {
    Reply answer = server.send("POST", "/catalog/emergency", JSON, body.replace('\'', '"'));
    assertEquals(400, answer.status(), answer.response().body());
  }

  @Test
  void shouldNotReplaceAnItemWithIfNoneMatch() {
    // given
    String[] ifMissing = {"If-None-Match", "*"};

    // when
    Reply created = server.send("PUT", "/rules/a", JSON, rule("a", 1), ifMissing);
    Reply again = server.send("PUT", "/rules/a", JSON, rule("a", 2), ifMissing);

    // then
    assertEquals(201, created.status());
    assertEquals(412, again.status());
    assertEquals(409, server.send("POST", "/rules", JSON, rule("a", 2)).status());
  }

  @Test
  void shouldShowTheNewStateInADryRun() {
    // given
    server.send("POST", "/rules", JSON, rule("a", 1));
    server.send("POST", "/rules", JSON, rule("c", 1));

    // when
    Reply post = server.send("POST", "/rules?dry_run=true", JSON, rule("b", 7));
    Reply put = server.send("PUT", "/rules/a?dry_run=true", JSON, rule("a", 8));
    Reply same = server.send("PUT", "/rules/a?dry_run=true", JSON, rule("a", 1));
    Reply delete = server.send("DELETE", "/rules/a?dry_run=true", "", "");
    Reply rollback = server.send("POST", "/catalog/rollback?dry_run=true", JSON, "{\"to\":1}");

    // then
    for (Reply reply : new Reply[] {post, put, same, delete, rollback}) {
      assertEquals(200, reply.status(), reply.response().body());
      assertTrue(reply.json().getBoolean("dry_run"), reply.response().body());
      assertEquals(2, reply.json().getInteger("catalog_version"));
      assertEquals("", reply.header("ETag"));
    }
    assertEquals(7, post.json().getInteger("priority"));
    assertEquals("created", change(post).getString("change"));
    assertEquals(8, put.json().getInteger("priority"));
    assertEquals(2, put.json().getInteger("version"));
    assertTrue(same.json().getJsonArray("changes").isEmpty());
    assertEquals("deleted", change(delete).getString("change"));
    assertEquals("c", change(rollback).getString("id"));
    assertEquals(404, server.get("/rules/b").status());
    assertEquals(1, server.get("/rules/a").json().getInteger("priority"));
    assertEquals(
        412, server.send("DELETE", "/rules/a?dry_run=true", "", "", "If-Match", "\"9\"").status());
  }

  @Test
  void shouldWarnAboutARuleThatStartsAnUnknownWorkflow() {
    // given
    String rule = "{\"id\":\"a\",\"actions\":[{\"workflow\":\"none\"}]}";

    // when
    Reply created = server.send("POST", "/rules", JSON, rule);
    Reply again = server.send("PUT", "/rules/a", JSON, created.response().body());

    // then
    assertEquals(201, created.status(), created.response().body());
    JsonObject warning = created.json().getJsonArray("diagnostics").getJsonObject(0);
    assertEquals("R309", warning.getString("code"));
    assertEquals("warning", warning.getString("severity"));
    assertEquals(200, again.status(), again.response().body());
    assertFalse(server.get("/rules/a").json().containsKey("diagnostics"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".", ".."})
  void shouldRefuseIdsThatUrlsCannotContain(String id) {
    // when
    Reply reply = server.send("POST", "/rules", JSON, rule(id, 1));
    Reply bundle = server.send("POST", "/catalog", JSON, "{\"rules\":[" + rule(id, 1) + "]}");

    // then
    assertEquals(422, reply.status());
    assertEquals(422, bundle.status());
    assertTrue(reply.json().getString("detail").contains("R506"), reply.response().body());
  }

  private static String rule(String id, int priority) {
    return "{\"id\":\"%s\",\"priority\":%d,\"actions\":[{\"stop\":true}]}".formatted(id, priority);
  }

  private static JsonObject change(Reply reply) {
    return reply.json().getJsonArray("changes").getJsonObject(0);
  }
}
